package io.tidemark.gallery.reported;

import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.ApplicationContext;
import java.util.HashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A listener that commits after each record. */
final class CommittingListener implements AutoCloseable {
    private final ApplicationContext context;

    CommittingListener(String servers, Forwarder work) {
        var properties = new HashMap<String, Object>();
        properties.put("kafka.bootstrap.servers", servers);
        Clients.consumer(servers).forEach((name, value) -> properties.put("kafka.consumers.default." + name, value));
        context = ApplicationContext.builder(properties)
                .deduceEnvironment(false)
                .singletons(work)
                .start();
    }

    @Override
    public void close() {
        context.close();
    }

    @KafkaListener(groupId = Clients.GROUP, offsetStrategy = OffsetStrategy.SYNC_PER_RECORD)
    static class Orders {
        private final Forwarder work;

        Orders(Forwarder work) {
            this.work = work;
        }

        @Topic(Clients.INPUT)
        void receive(ConsumerRecord<String, String> order) {
            work.forwardUntilDone(order);
        }
    }
}
