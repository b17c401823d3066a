package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An assertion that misses a record, or finds one twice, says what has happened to it. */
class RecordStoriesIT {
    private final Cluster cluster = Cluster.builder()
            .brokers(2)
            .topic(
                    "orders",
                    topic -> topic.replicas(0, 1, 2)
                            .config("max.message.bytes", "1000")
                            .config("min.insync.replicas", "1"))
            .topic("bills")
            .start();
    private final TopicAssert orders = assertThat(cluster.topic("orders"));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void truncatedRecord() {
        Producer<String, String> shop = shop("acks", "1");
        send(shop, "order-1");
        orders.eventually().hasValues("order-1");
        cluster.links().stallReplication(2);
        send(shop, "order-2");
        assertThatThrownBy(() -> orders.containsValues("order-2"))
                .hasMessageContaining("order-2 is at offset 1 of orders-0, but not yet on all replicas");

        cluster.broker(1).kill();
        send(shop, "order-3");

        assertThatThrownBy(() -> orders.hasValues("order-1", "order-2", "order-3"))
                .hasMessageContaining(
                        "order-2 was acknowledged to [shop] with acks=1 while only broker 1 had it, and was truncated from orders-0 after broker 1 was killed. Set acks=all")
                .hasMessageNotContainingAny("order-1 was", "order-3 was");
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    void refusedRecord(int length) {
        send(shop("acks", "all"), "x".repeat(length));

        assertThatThrownBy(() -> orders.hasRecords(1))
                .hasMessageContaining("by [shop], and refused with MESSAGE_TOO_LARGE");
        assertThatThrownBy(() -> orders.hasValues("x".repeat(length)))
                .hasMessageContaining("MESSAGE_TOO_LARGE")
                .hasMessageNotContaining("never sent");
    }

    @Test
    void retryAndSecondSendAreToldApart() {
        Producer<String, String> shop = shop("enable.idempotence", "false");
        cluster.requests().on("PRODUCE").once().loseAnswer();
        send(shop, "order-1", "order-2", "order-2");

        assertThatThrownBy(orders::hasNoDuplicateValues)
                .message()
                .containsPattern(
                        "order-1 was written twice.* got no answer for the first, and retried without idempotence")
                .containsPattern("order-2 was written twice.* its own send");
        assertThatThrownBy(() -> orders.hasRecords(5)).hasMessageNotContaining("no answer");
    }

    @Test
    void recordOfATransaction() {
        Producer<String, String> shop = shop("transactional.id", "checkout");
        shop.initTransactions();
        shop.beginTransaction();
        send(shop, "order-1");
        assertThatThrownBy(() -> orders.readCommitted().hasValues("order-1"))
                .hasMessageContaining("an open transaction hides it");

        shop.abortTransaction();
        assertThatThrownBy(() -> orders.readCommitted().hasValues("order-1"))
                .hasMessageContaining("its transaction checkout was aborted by [shop]");

        shop.beginTransaction();
        send(shop, "order-1");
        shop.commitTransaction();
        assertThatThrownBy(orders.readUncommitted()::hasNoDuplicateValues)
                .hasMessageContaining("order-1 at orders-0 offset 0 belongs to an aborted transaction");
    }

    @Test
    void recordThatWentElsewhere() {
        send(shop("compression.type", "gzip"), "order-1");

        assertThatThrownBy(() -> assertThat(cluster.topic("bills")).hasValues("order-1"))
                .hasMessageContaining("order-1 was never sent to bills by a client. [shop] sent it to orders-0");
    }

    private Producer<String, String> shop(String setting, String value) {
        return cluster.clients().producer(String.class, String.class, Map.of("client.id", "shop", setting, value));
    }

    private static void send(Producer<String, String> producer, String... values) {
        for (String value : values) {
            producer.send(new ProducerRecord<>("orders", value), (written, failure) -> {});
            producer.flush();
        }
    }
}
