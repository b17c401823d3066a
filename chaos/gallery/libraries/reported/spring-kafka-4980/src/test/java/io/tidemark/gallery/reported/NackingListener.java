package io.tidemark.gallery.reported;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.BatchAcknowledgingMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.support.Acknowledgment;

/** A batch listener in a cooperative group. It nacks a record that fails, and gets it again after a sleep. */
final class NackingListener implements AutoCloseable {
    private static final Duration SLEEP = Duration.ofSeconds(2);

    private final Forwarder work;
    private final KafkaMessageListenerContainer<String, String> container;

    NackingListener(String servers, Forwarder work) {
        this.work = work;
        var properties = new ContainerProperties(Clients.INPUT);
        properties.setAckMode(ContainerProperties.AckMode.MANUAL);
        properties.setPollTimeout(200);
        properties.setMessageListener((BatchAcknowledgingMessageListener<String, String>) this::forward);
        container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(Clients.cooperativeConsumer(servers)), properties);
        container.start();
    }

    private void forward(List<ConsumerRecord<String, String>> batch, Acknowledgment ack) {
        for (int index = 0; index < batch.size(); index++) {
            try {
                work.forward(batch.get(index));
            } catch (RuntimeException _) {
                ack.nack(index, SLEEP);
                return;
            }
        }
        ack.acknowledge();
    }

    @Override
    public void close() {
        container.stop();
    }
}
