package io.tidemark.gallery.reported;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;

/** A listener that works and acknowledges in other threads, in a group with the default assignor. */
final class PooledListener implements AutoCloseable {
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final KafkaMessageListenerContainer<String, String> container;

    PooledListener(String servers, Forwarder work) {
        var properties = new ContainerProperties(Clients.INPUT);
        properties.setAckMode(ContainerProperties.AckMode.MANUAL);
        properties.setAsyncAcks(true);
        properties.setPollTimeout(200);
        properties.setMessageListener(
                (AcknowledgingMessageListener<String, String>) (record, ack) -> workers.execute(() -> {
                    work.forwardUntilDone(record);
                    ack.acknowledge();
                }));
        container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(Clients.consumer(servers)), properties);
        container.start();
    }

    @Override
    public void close() {
        container.stop();
        workers.shutdownNow();
    }
}
