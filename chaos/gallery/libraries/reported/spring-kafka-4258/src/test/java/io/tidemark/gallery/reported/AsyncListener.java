package io.tidemark.gallery.reported;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;

/** A listener that works and acknowledges in other threads, in a group with the default assignor. */
final class AsyncListener implements AutoCloseable {
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final KafkaMessageListenerContainer<String, String> container;

    AsyncListener(String servers, Forwarder work) {
        var properties = new ContainerProperties(Clients.INPUT);
        properties.setAckMode(ContainerProperties.AckMode.MANUAL);
        properties.setAsyncAcks(true);
        properties.setPollTimeout(200);
        properties.setMessageListener(
                (AcknowledgingMessageListener<String, String>) (record, ack) -> workers.submit(() -> {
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
