package io.tidemark.gallery.reported;

import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.KafkaRecord;
import io.smallrye.reactive.messaging.kafka.KafkaRecordBatch;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Copies each batch and commits its offsets in one transaction. After a transaction that fails, it needs a restart. */
final class TransactionalProcessor implements AutoCloseable {
    private final SeContainer container;
    private final Orders orders;

    TransactionalProcessor(String servers, int number) {
        // MicroProfile has one config for each class loader, and each instance needs its own.
        Thread thread = Thread.currentThread();
        ClassLoader shared = thread.getContextClassLoader();
        ClassLoader own = new ClassLoader(shared) {};
        var config = new SmallRyeConfigBuilder()
                .withDefaultValues(channels(servers, number))
                .build();
        ConfigProviderResolver.instance().registerConfig(config, own);
        thread.setContextClassLoader(own);
        try {
            container = SeContainerInitializer.newInstance()
                    .addBeanClasses(Orders.class)
                    .initialize();
            orders = container.select(Orders.class).get();
        } finally {
            thread.setContextClassLoader(shared);
        }
    }

    private static Map<String, String> channels(String servers, int number) {
        Map<String, Object> input = Clients.consumer(servers);
        input.putAll(Map.of("topic", Clients.INPUT, "batch", true, "commit-strategy", "ignore", "poll-timeout", 200));
        input.put("client.id", "orders-" + number);
        Map<String, Object> output = Clients.producer(servers);
        output.putAll(Map.of("topic", Clients.OUTPUT, "transactional.id", Clients.GROUP + "-" + number));
        // By default the channel repeats a failed send for two minutes, although its transaction is lost.
        output.put("retries", 1);
        output.put("client.id", "copies-" + number);
        var properties = new HashMap<String, String>();
        Map.of("mp.messaging.incoming.orders.", input, "mp.messaging.outgoing.copies.", output)
                .forEach((prefix, channel) -> {
                    channel.putAll(Map.of("connector", "smallrye-kafka", "tracing-enabled", false));
                    channel.forEach((name, value) -> properties.put(prefix + name, value.toString()));
                });
        return properties;
    }

    /** Returns what a liveness check would report. */
    boolean hasFailed() {
        return container.isRunning() && orders.hasFailed();
    }

    @Override
    public void close() {
        container.close();
    }

    @ApplicationScoped
    public static class Orders {
        @Inject
        @Channel("copies")
        KafkaTransactions<String> transactions;

        private volatile boolean hasFailed;

        @Incoming("orders")
        public Uni<Void> copy(KafkaRecordBatch<String, String> batch) {
            return transactions
                    .withTransaction(batch, copies -> {
                        for (KafkaRecord<String, String> order : batch) {
                            copies.send(KafkaRecord.of(order.getKey(), order.getPayload()));
                        }
                        return Uni.createFrom().voidItem();
                    })
                    .onFailure()
                    .call(_ -> {
                        hasFailed = true;
                        // No later batch may begin before the restart.
                        return Uni.createFrom().nothing();
                    });
        }

        public boolean hasFailed() {
            return hasFailed;
        }
    }
}
