package io.tidemark.gallery.reported;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.CommonMixedErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.util.backoff.FixedBackOff;

/** A batch listener that names the record that has failed. The rest of its batch is retried from memory, without a limit. */
final class RetainingListener implements AutoCloseable {
    private final Forwarder work;
    private final KafkaMessageListenerContainer<String, String> container;

    RetainingListener(String servers, Forwarder work) {
        this.work = work;
        var properties = new ContainerProperties(Clients.INPUT);
        properties.setPollTimeout(200);
        properties.setMessageListener((BatchMessageListener<String, String>) this::forward);
        container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(Clients.consumer(servers)), properties);
        container.setCommonErrorHandler(new CommonMixedErrorHandler(retrying(), retrying()));
        container.start();
    }

    private static DefaultErrorHandler retrying() {
        var handler = new DefaultErrorHandler(new FixedBackOff(200, FixedBackOff.UNLIMITED_ATTEMPTS));
        handler.setSeekAfterError(false);
        return handler;
    }

    private void forward(List<ConsumerRecord<String, String>> batch) {
        for (var record : batch) {
            try {
                work.forward(record);
            } catch (RuntimeException e) {
                throw new BatchListenerFailedException("Cannot forward a record", e, record);
            }
        }
    }

    @Override
    public void close() {
        container.stop();
    }
}
