package io.tidemark.gallery.reported;

import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.util.backoff.FixedBackOff;

/** A batch listener that names the record which has failed, so that it is retried from there without end. */
final class IndexedBatchListener implements AutoCloseable {
    private final KafkaMessageListenerContainer<String, String> container;

    IndexedBatchListener(String servers, Forwarder work) {
        var properties = new ContainerProperties(Clients.INPUT);
        properties.setPollTimeout(200);
        properties.setMessageListener((BatchMessageListener<String, String>) records -> {
            for (var record : records) {
                try {
                    work.forward(record);
                } catch (RuntimeException e) {
                    throw new BatchListenerFailedException("Cannot forward", e, record);
                }
            }
        });
        container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(Clients.cooperativeConsumer(servers)), properties);
        container.setCommonErrorHandler(
                new DefaultErrorHandler(new FixedBackOff(200, FixedBackOff.UNLIMITED_ATTEMPTS)));
        container.start();
    }

    @Override
    public void close() {
        container.stop();
    }
}
