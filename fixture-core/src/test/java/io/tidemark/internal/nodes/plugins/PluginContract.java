package io.tidemark.internal.nodes.plugins;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.clients.ShareConsumers;
import io.tidemark.settings.BackendType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Policies and assignors get the same input, and have the same effect, in Tidemark's nodes and in Apache Kafka. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PluginContract {
    private static final Duration SOON = Duration.ofSeconds(60);

    private Cluster cluster;
    private Admin admin;

    abstract BackendType backend();

    @BeforeAll
    void startCluster() {
        cluster = Cluster.builder()
                .backend(backend())
                .combined(true)
                .racks("north")
                .config("create.topic.policy.class.name", EchoPolicy.class.getName())
                .config("alter.config.policy.class.name", EchoPolicy.class.getName())
                .config("tidemark.plugin.refused.prefix", "tmp")
                .config(
                        "group.consumer.assignors",
                        FirstPartitionAssignor.class.getName()
                                + ",org.apache.kafka.coordinator.group.assignor.RangeAssignor")
                .config("group.share.assignors", FirstPartitionAssignor.class.getName())
                .topic(
                        "orders",
                        topic -> topic.partitions(2)
                                .config("segment.ms", "60000")
                                .config("flush.ms", "7"))
                .start();
        admin = cluster.clients().admin();
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @Test
    void topicPolicyDecidesOnEachTopicOfARequest() throws Exception {
        Map<String, KafkaFuture<Void>> results = admin.createTopics(List.of(
                        new NewTopic("tmp-counted", Optional.of(3), Optional.empty()).configs(Map.of("flush.ms", "5")),
                        new NewTopic("tmp-short", 1, (short) 1).configs(Map.of("retention.ms", "5")),
                        new NewTopic("tmp-placed", Map.of(0, List.of(1))),
                        new NewTopic("allowed", 1, (short) 1)))
                .values();

        assertRefused(results.get("tmp-counted"), "3 1 null {flush.ms=5}");
        assertRefused(results.get("tmp-short"), "TOPIC tmp-short {retention.ms=5}");
        assertRefused(results.get("tmp-placed"), "null null {0=[1]} {}");
        results.get("allowed").get();
        assertThat(cluster.topics()).doesNotContain("tmp-counted", "tmp-placed");
    }

    @Test
    void configPolicySeesOnlyWhatChanges() throws Exception {
        assertRefused(
                alter(
                        set("retention.ms", "5"),
                        set("segment.ms", "60000"),
                        new AlterConfigOp(new ConfigEntry("flush.ms", null), AlterConfigOp.OpType.DELETE)),
                "TOPIC orders {flush.ms=null, retention.ms=5}");
        alter(set("max.message.bytes", "5000")).get();
    }

    @Test
    void exceptionOfAPolicyFailsOnlyItsRequest() throws Exception {
        assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("crash", 1, (short) 1)))
                        .all()
                        .get())
                .hasCauseInstanceOf(UnknownServerException.class);

        admin.createTopics(List.of(new NewTopic("after-crash", 1, (short) 1)))
                .all()
                .get();
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "first, 1", "range, 2"})
    void consumerChoosesAnAssignorByItsName(String assignor, int partitions) {
        Map<String, String> settings = new HashMap<>(Map.of("group.protocol", "consumer", "client.rack", "north"));
        if (!assignor.isEmpty()) {
            settings.put("group.remote.assignor", assignor);
        }
        try (Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, settings)) {
            consumer.subscribe(List.of("orders"));
            await("an assignment").atMost(SOON).until(() -> {
                consumer.poll(Duration.ofMillis(10));
                return !consumer.assignment().isEmpty();
            });

            assertThat(consumer.assignment()).hasSize(partitions);
        }
    }

    @Test
    void shareGroupUsesTheAssignor() {
        try (ShareConsumer<?, ?> worker = worker("workers", "north")) {
            await("an assignment").atMost(SOON).until(() -> {
                worker.poll(Duration.ofMillis(10));
                return cluster.group("workers")
                        .snapshotIfPresent()
                        .filter(group -> !group.assigned().isEmpty())
                        .isPresent();
            });

            assertThat(cluster.group("workers").snapshot().assigned()).containsExactly("orders-0");
        }
    }

    @Test
    void exceptionOfAnAssignorFailsTheMember() {
        Map<String, String> settings = Map.of("group.protocol", "consumer", "client.rack", "south");
        try (Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, settings);
                ShareConsumer<?, ?> worker = worker("far-workers", "south")) {
            consumer.subscribe(List.of("orders"));

            awaitServerError(() -> consumer.poll(Duration.ofMillis(10)));
            awaitServerError(() -> worker.poll(Duration.ofMillis(10)));
        }
        assertThat(cluster).hasRunningNodes(1);
    }

    private static void awaitServerError(Runnable poll) {
        await("an error of the coordinator")
                .atMost(SOON)
                .until(() -> catchThrowable(poll::run) instanceof UnknownServerException);
    }

    private ShareConsumer<?, ?> worker(String groupId, String rack) {
        ShareConsumer<?, ?> worker = (ShareConsumer<?, ?>) ShareConsumers.create(
                cluster.clients(), String.class, String.class, Map.of("group.id", groupId, "client.rack", rack));
        worker.subscribe(List.of("orders"));
        return worker;
    }

    private KafkaFuture<Void> alter(AlterConfigOp... changes) {
        return admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), List.of(changes)))
                .all();
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private static void assertRefused(KafkaFuture<Void> result, String message) {
        assertThatThrownBy(result::get)
                .cause()
                .isInstanceOf(PolicyViolationException.class)
                .hasMessage(message);
    }
}
