package io.tidemark.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The evidence of an application that commits three orders and does not write an invoice for each. */
class ConsumerBugIT {
    private static final String NO_OUTPUT = "Group billing committed, but no output came of it: ";

    @TempDir
    private Path folder;

    private final Cluster cluster = Cluster.builder()
            .brokers(3)
            .config("broker.session.timeout.ms", "9000")
            .topic("audit", topic -> topic.partitions(22))
            .topic("orders", topic -> {})
            .topic("invoices", topic -> {})
            .start();
    private final Producer<String, String> producer = cluster.clients().producer(String.class, String.class);

    @BeforeEach
    void commitThreeOfFourOrders() throws Exception {
        write("orders", "a", "<b>", "c", "d");
        commit("billing", 3);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void namesOnlyCommittedRecordsThatHaveNoOutput() throws Exception {
        write("audit", "another key");
        assertThat(evidence().findings())
                .contains(NO_OUTPUT + "orders-0 offset 0 (key a), ", "(key c). There is no record in invoices.");
        assertThat(Evidence.of(cluster, "test", new AssertionError("no row in the database"))
                        .findings())
                .doesNotContain(NO_OUTPUT);

        write("invoices", "a", "c");
        assertThat(evidence().findings())
                .contains(NO_OUTPUT + "orders-0 offset 1 (key <b>). There is no record with such a key in invoices.");
        assertThat(page()).contains("(key &lt;b&gt;)");

        write("invoices", "<b>");
        assertThat(evidence().findings()).doesNotContain(NO_OUTPUT);
    }

    @Test
    void judgesEachGroupByItsOwnOffsets() throws Exception {
        commit("shipping", 1);
        write("invoices", "c");

        assertThat(evidence().findings())
                .contains(NO_OUTPUT + "orders-0 offset 0 (key a), orders-0 offset 1 (key <b>). ")
                .contains("Group shipping committed, but no output came of it: orders-0 offset 0 (key a). ");
    }

    @Test
    void theTopicOfASchemaRegistryIsNoOutput() throws Exception {
        cluster.createTopic("_schemas", topic -> {});
        write("_schemas", "a");

        assertThat(Evidence.of(cluster, "test", new AssertionError("nothing in invoices, see _schemas"))
                        .findings())
                .contains("There is no record in invoices.");
    }

    @Test
    void showsTheFailedTopicFirstAndEachCauseOnce() throws IOException {
        cluster.awaitHealthy(Duration.ofSeconds(30));
        assertThat(page())
                .containsSubsequence(
                        ">invoices-0</text>", ">orders-0</text>", "<summary>22 healthy partitions", ">audit-0</text>")
                .containsSubsequence(
                        "ConsumerBugIT.showsTheFailedTopicFirst", "frames of JUnit</summary>", "at org.junit.");

        cluster.broker(2).kill();

        await("one finding for all partitions")
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(evidence().findings())
                                .containsOnlyOnce("under-replicated")
                                .contains(
                                        "24 partitions (invoices-0, orders-0, audit-0, audit-1 and 20 more) are under-replicated: broker 2 (killed) out of sync"));
        // .ci/pages checks this page in a browser.
        evidence().writeTo(Path.of("target", "evidence"));
    }

    private String page() throws IOException {
        return Files.readString(evidence().writeTo(folder));
    }

    private Evidence evidence() {
        return Evidence.of(cluster, "test", new AssertionError("Expecting 3 records in topic invoices."));
    }

    private void commit(String group, long offset) {
        cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", group))
                .commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(offset)));
    }

    private void write(String topic, String... keys) throws Exception {
        for (String key : keys) {
            producer.send(new ProducerRecord<>(topic, key, "value")).get();
        }
    }
}
