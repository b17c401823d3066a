package io.tidemark.samples;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** An application that writes a bill for each order, at least once. */
final class OrderBilling implements AutoCloseable {
    private final String bootstrapServers;
    private final boolean commitsFirst;
    private final Thread thread = new Thread(this::run, "order-billing");
    private volatile boolean isClosed;

    /** @param commitsFirst true to commit the offsets of orders before their bills are written, which is a bug */
    OrderBilling(String bootstrapServers, boolean commitsFirst) {
        this.bootstrapServers = bootstrapServers;
        this.commitsFirst = commitsFirst;
        thread.start();
    }

    private void run() {
        try (KafkaProducer<String, String> bills = new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrapServers, "client.id", "billing"),
                        new StringSerializer(),
                        new StringSerializer());
                KafkaConsumer<String, String> orders = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers", bootstrapServers,
                                "client.id", "billing",
                                "group.id", "billing",
                                "enable.auto.commit", "false",
                                "auto.offset.reset", "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            orders.subscribe(List.of("orders"));
            while (!isClosed) {
                try {
                    bill(orders, bills);
                } catch (CommitFailedException | RebalanceInProgressException e) {
                    // The group has rebalanced, and delivers the orders again.
                }
            }
        } catch (KafkaException e) {
            // The process ends, and is started again.
        }
    }

    private void bill(KafkaConsumer<String, String> orders, KafkaProducer<String, String> bills) {
        ConsumerRecords<String, String> polled = orders.poll(Duration.ofMillis(50));
        if (polled.isEmpty()) {
            return;
        }
        if (commitsFirst) {
            orders.commitSync();
        }
        for (ConsumerRecord<String, String> order : polled) {
            bills.send(new ProducerRecord<>("bills", "bill for " + order.value()));
        }
        bills.flush();
        if (!commitsFirst) {
            orders.commitSync();
        }
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        thread.join();
    }
}
