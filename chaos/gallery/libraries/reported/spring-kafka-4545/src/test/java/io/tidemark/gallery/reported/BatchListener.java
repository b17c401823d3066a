package io.tidemark.gallery.reported;

import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.CommonDelegatingErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.util.backoff.FixedBackOff;

/** A batch listener that retries without end, through a delegating error handler. */
final class BatchListener implements AutoCloseable {
    private final KafkaMessageListenerContainer<String, String> container;

    BatchListener(String servers, Forwarder work) {
        var properties = new ContainerProperties(Clients.INPUT);
        properties.setPollTimeout(200);
        properties.setMessageListener((BatchMessageListener<String, String>) records -> records.forEach(work::forward));
        container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(Clients.consumer(servers)), properties);
        container.setCommonErrorHandler(new CommonDelegatingErrorHandler(
                new DefaultErrorHandler(new FixedBackOff(200, FixedBackOff.UNLIMITED_ATTEMPTS))));
        container.start();
    }

    @Override
    public void close() {
        container.stop();
    }
}
