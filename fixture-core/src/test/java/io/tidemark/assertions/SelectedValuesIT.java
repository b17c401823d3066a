package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.TopicHandle;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code withKey}, and the assertions on exactly some typed values. */
@Timeout(120)
class SelectedValuesIT {
    private static Cluster cluster;
    private static TopicHandle bills;

    record Bill(int amount) {}

    @BeforeAll
    static void writeBills() {
        cluster = Cluster.builder().topic("bills", topic -> topic.partitions(2)).start();
        bills = cluster.topic("bills");
        try (var producer = cluster.clients().producer(String.class, String.class)) {
            var _ = producer.send(new ProducerRecord<>("bills", 0, "ann", "{\"amount\":1}"));
            var _ = producer.send(new ProducerRecord<>("bills", 0, "ann", "{\"amount\":2}"));
            var _ = producer.send(new ProducerRecord<>("bills", 1, "bob", "{\"amount\":1}"));
            var _ = producer.send(new ProducerRecord<>("bills", 1, "bob", null));
        }
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static RecordsAssert<String, Bill> billsOf(String key) {
        return assertThat(bills).withKey(key).records(String.class, Bill.class);
    }

    @Test
    void aKeySelectsItsRecords() {
        assertThat(bills).withKey("bob").hasRecords(2).hasValues("{\"amount\":1}", null);

        assertThatThrownBy(() -> assertThat(bills).withKey("an").hasRecords(1))
                .hasMessageContainingAll("with the key an", "4 records with other keys, such as ann and bob");
        assertThatThrownBy(() -> assertThat(bills).withKey("ann").withKey("bob"))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> assertThat(bills).withKey("ann").hasMonotonicHighWatermark())
                .hasMessageContaining("Remove withKey");
    }

    @Test
    void aKeyThatIsNoTextNeedsItsBytes() throws Exception {
        String name = cluster.createTopic(_ -> {});
        cluster.clients()
                .producer(Long.class, String.class)
                .send(new ProducerRecord<>(name, 42L, "paid"))
                .get();

        assertThat(cluster.topic(name))
                .withKey(ByteBuffer.allocate(8).putLong(42).array())
                .hasValues("paid");
        assertThatThrownBy(() -> assertThat(cluster.topic(name)).withKey("42").hasNoRecords())
                .hasMessageContaining("(long) 42, which is no text");
    }

    @Test
    void theProofOfProcessingIsNeitherNarrowedNorRepeated() {
        assertThatThrownBy(() -> assertThat(bills).withKey("ann").isProcessed())
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() ->
                        assertThat(bills).throughout(Duration.ofSeconds(1)).isProcessedBy("billing"))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void valuesInAnyOrderAreCounted() {
        RecordsAssert<String, Bill> all = assertThat(bills).records(String.class, Bill.class);

        all.hasValues(null, new Bill(2), new Bill(1), new Bill(1));
        assertThatThrownBy(() -> all.hasValues(null, new Bill(2), new Bill(2), new Bill(1)))
                .hasMessageContainingAll("missing: [Bill[amount=2]]", "unexpected: [Bill[amount=1]]");
    }

    @Test
    void anOrderNeedsOnePartition() {
        billsOf("ann").hasValuesInOrder(new Bill(1), new Bill(2));

        assertThatThrownBy(() -> billsOf("ann").hasValuesInOrder(new Bill(2), new Bill(1)))
                .hasMessageContaining("offset 0 has Bill[amount=1] instead of Bill[amount=2]");
        assertThatThrownBy(() -> billsOf("ann").hasValuesInOrder(new Bill(1)))
                .hasMessageContaining("unexpected: [Bill[amount=2]]");
        assertThatThrownBy(() -> assertThat(bills)
                        .records(String.class, Bill.class)
                        .hasValuesInOrder(new Bill(1), new Bill(2), new Bill(1), null))
                .hasMessageContaining("Kafka keeps no order between partitions");
    }

    @Test
    void bytesAreComparedByContentAndOtherObjectsNeedEquals() {
        assertThat(bills)
                .withKey("bob")
                .records(String.class, byte[].class)
                .hasValuesInOrder("{\"amount\":1}".getBytes(UTF_8), null);

        assertThatThrownBy(() ->
                        assertThat(bills).records(String.class, Object.class).hasValues(new Object()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("lacks equals()");
    }

    @Test
    void aWaitForNoValuesIsRefused() {
        assertThatThrownBy(() -> assertThat(bills)
                        .eventually()
                        .withKey("eve")
                        .records(String.class, Bill.class)
                        .hasValues())
                .isInstanceOf(IllegalStateException.class);
    }
}
