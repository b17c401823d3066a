package io.tidemark.internal.nodes.account;

import io.tidemark.Cluster;
import io.tidemark.evidence.Evidence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes and reads more bytes than its heap has, one record in each batch, and prints the findings of a failure. */
public final class ManyRecords {
    private static final int RECORDS = 20_000;

    private ManyRecords() {}

    public static void main(String[] arguments) {
        try (Cluster cluster = Cluster.builder()
                .topic("orders", topic -> topic.config("max.message.bytes", "20000"))
                .start()) {
            Producer<String, String> shop = cluster.clients()
                    .producer(String.class, String.class, Map.of("batch.size", "0", "buffer.memory", "1000000"));
            String value = "x".repeat(14_000);
            for (int i = 0; i < RECORDS; i++) {
                shop.send(new ProducerRecord<>("orders", "order-" + i, value), (written, failure) -> {});
            }
            shop.send(new ProducerRecord<>("orders", value + value), (written, failure) -> {});
            shop.flush();
            Consumer<String, String> app = cluster.clients()
                    .consumer(String.class, String.class, Map.of("max.partition.fetch.bytes", "40000"));
            app.assign(List.of(new TopicPartition("orders", 0)));
            for (int read = 0; read < RECORDS; ) {
                read += app.poll(Duration.ofSeconds(1)).count();
            }
            System.out.println(
                    Evidence.of(cluster, "test", new AssertionError()).findings());
        }
    }
}
