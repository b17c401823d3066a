package io.tidemark.gallery.reported;

import java.util.Map;
import java.util.Set;
import org.springframework.kafka.core.DefaultShareConsumerFactory;
import org.springframework.kafka.listener.AcknowledgingShareConsumerAwareMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ShareConsumerRecordRecoverer;
import org.springframework.kafka.listener.ShareKafkaMessageListenerContainer;

/** A listener of a share group that acknowledges each record itself. */
final class ShareListener implements AutoCloseable {
    private final ShareKafkaMessageListenerContainer<String, String> container;
    private volatile boolean isClosed;

    ShareListener(String servers, Forwarder work) {
        Map<String, Object> config = Clients.consumer(servers);
        config.keySet()
                .removeAll(
                        Set.of("auto.offset.reset", "enable.auto.commit", "isolation.level", "heartbeat.interval.ms"));
        var properties = new ContainerProperties(Clients.INPUT);
        properties.setGroupId(Clients.GROUP);
        properties.setShareAckMode(ContainerProperties.ShareAckMode.MANUAL);
        properties.setMessageListener(
                (AcknowledgingShareConsumerAwareMessageListener<String, String>) (record, ack, _) -> {
                    work.forwardUntilDone(record, () -> isClosed);
                    ack.acknowledge();
                });
        container = new ShareKafkaMessageListenerContainer<>(
                new DefaultShareConsumerFactory<String, String>(config), properties);
        container.setBeanName("jobs");
        container.setShareConsumerRecordRecoverer(ShareConsumerRecordRecoverer.RELEASING);
        container.start();
    }

    @Override
    public void close() {
        isClosed = true;
        container.stop();
    }
}
