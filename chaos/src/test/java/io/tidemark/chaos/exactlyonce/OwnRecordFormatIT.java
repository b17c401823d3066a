package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Application.Body;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests input and output in an application's own format, with JSON values, meaningful keys and headers. */
@Timeout(300)
class OwnRecordFormatIT {
    private static final Pattern ORDER = Pattern.compile("\\{\"order\":(\\d+),\"customer\":\"([^\"]+)\"}");

    private record Order(long number, String customer) {}

    private static final Serializer<Order> TO_JSON = (topic, order) -> "{\"order\":%d,\"customer\":\"%s\"}"
            .formatted(order.number(), order.customer())
            .getBytes(UTF_8);
    private static final Deserializer<Order> FROM_JSON = (topic, json) -> {
        Matcher order = ORDER.matcher(new String(json, UTF_8));
        if (!order.matches()) {
            throw new IllegalArgumentException("Not an order: " + new String(json, UTF_8));
        }
        return new Order(Long.parseLong(order.group(1)), order.group(2));
    };

    @Test
    void applicationThatReadsJsonWithKeysAndHeadersHolds() throws Exception {
        try (Cluster cluster = newCluster()) {
            ExactlyOnceVerdict verdict = check(cluster, "orders")
                    .outputNumber(
                            bill -> Long.parseLong(new String(
                                    bill.headers().lastHeader("order").value(), UTF_8)),
                            new StringDeserializer(),
                            new StringDeserializer())
                    .pipeline(1, instance -> new Application(instance, bills()))
                    .verdict();

            assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
            assertThat(cluster.topic("bills").readCommittedRecords().get(0).keyText())
                    .startsWith("customer-");
        }
    }

    @Test
    void recordForAnotherTopicIsRefused() {
        try (Cluster cluster = newCluster()) {
            assertThatThrownBy(() -> check(cluster, "others")
                            .pipeline(1, instance -> new Application(instance, bills()))
                            .verdict())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("for topic [others]", "the input topic is [orders]");
        }
    }

    private static Cluster newCluster() {
        return Cluster.builder()
                .config("group.min.session.timeout.ms", "500")
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills")
                .start();
    }

    private static ExactlyOnce check(Cluster cluster, String topic) {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .records(40)
                .kills(2)
                .withoutDisturbances()
                .inputRecord(
                        number -> {
                            Order order = new Order(number, "customer-" + number % 3);
                            ProducerRecord<String, Order> record = new ProducerRecord<>(topic, order.customer(), order);
                            record.headers().add("type", "order".getBytes(UTF_8));
                            return record;
                        },
                        new StringSerializer(),
                        TO_JSON);
    }

    /** Fails on a value that is not an order, and on a record without the expected header. */
    private static Body bills() {
        return started -> {
            Consumer<String, String> consumer = started.consumer(Map.of());
            Producer<String, String> producer = started.transactional();
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    records.forEach(
                            record -> producer.send(bill(started.instance().output(), record)));
                    producer.sendOffsetsToTransaction(started.after(records), consumer.groupMetadata());
                    producer.commitTransaction();
                }
            }
        };
    }

    private static ProducerRecord<String, String> bill(String topic, ConsumerRecord<String, String> record) {
        Order order = FROM_JSON.deserialize("orders", record.value().getBytes(UTF_8));
        assertThat(record.headers().lastHeader("type").value()).asString(UTF_8).isEqualTo("order");
        ProducerRecord<String, String> bill = new ProducerRecord<>(topic, record.key(), order.customer() + " pays");
        bill.headers().add("order", Long.toString(order.number()).getBytes(UTF_8));
        return bill;
    }
}
