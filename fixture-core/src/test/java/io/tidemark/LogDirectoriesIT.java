package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.state.NodeState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brokers with two log directories. The tests of cordons also run with {@code -Dtidemark.backend=apache-kafka}. */
class LogDirectoriesIT {
    private final Cluster.Builder builder = Cluster.builder().config("log.dirs", "/data/fast,/data/slow");

    @Test
    void aBrokerOutlivesOneOfItsDirectories() throws Exception {
        try (Cluster cluster = builder.brokers(2)
                .topic("orders", topic -> topic.replicas(0, 1, 2).replicas(1, 1, 2))
                .start()) {
            ClusterNode broker = cluster.broker(1);
            int lost = Files.exists(broker.logDirectory().resolve("orders-0")) ? 0 : 1;
            int kept = 1 - lost;

            broker.disk().failLogDirectory(0);
            send(cluster, lost, "moved");
            send(cluster, kept, "stayed");

            assertThat(cluster.partition("orders", lost))
                    .eventually()
                    .hasLeader(2)
                    .hasIsr(2);
            assertThat(cluster.partition("orders", kept)).hasLeader(1).hasIsr(1, 2);
            assertThat(cluster.partition("orders", kept).recordsOn(1)).hasSize(1);
            assertThat(broker.state()).isEqualTo(NodeState.RUNNING);
            broker.disk().heal();
            broker.stop();
            broker.restart();
            assertThat(cluster.partition("orders", lost)).eventually().hasIsr(1, 2);
            assertThat(cluster.partition("orders", lost).recordsOn(1)).hasSize(1);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> broker.disk().failLogDirectory(2))
                    .withMessageContaining("has no log directory [2]");
        }
    }

    @Test
    void savedDataAndRecordingsHaveTheRecordsOfAllDirectories(@TempDir Path folder) throws Exception {
        Path saved = folder.resolve("saved");
        ClusterRecording recording;
        try (Cluster cluster =
                builder.topic("orders", topic -> topic.partitions(2)).start()) {
            send(cluster, 0, "book");
            send(cluster, 1, "pen");
            cluster.saveTo(saved);
            recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));
        }
        try (Cluster again = builder.from(saved).start();
                Cluster opened = recording.open(recording.length())) {
            for (Cluster cluster : List.of(again, opened)) {
                assertThat(cluster.partition("orders", 0).recordsOn(1)).hasSize(1);
                assertThat(cluster.partition("orders", 1).recordsOn(1)).hasSize(1);
            }
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().from(saved).start())
                .withMessageEndingWith("has 2: give log.dirs as many entries");
    }

    @Test
    void aCordonedDirectoryGetsNoReplicas() throws Exception {
        try (Cluster cluster = builder.config("cordoned.log.dirs", "/data/fast")
                .topic("orders", topic -> topic.partitions(3))
                .start()) {
            Admin admin = cluster.clients().admin();
            Map<String, LogDirDescription> described = Objects.requireNonNull(
                    admin.describeLogDirs(List.of(1)).allDescriptions().get().get(1));
            String fast = cluster.broker(1).logDirectory().toString();

            assertThat(cluster.broker(1).logDirectories())
                    .map(directory -> Objects.requireNonNull(described.get(directory.toString())))
                    .map(directory -> directory.isCordoned() + " "
                            + directory.replicaInfos().size())
                    .containsExactly("true 0", "false 3");
            assertThat(outcome(admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica("orders", 0, 1), fast))
                            .all()))
                    .isEqualTo("InvalidReplicaAssignmentException");
            assertThat(cordon(admin, 1, "/data/other")).isEqualTo("InvalidRequestException");
        }
    }

    @Test
    void aBrokerWhoseDirectoriesAreAllCordonedGetsNoReplicas() {
        try (Cluster cluster = builder.brokers(2)
                .topic("both", topic -> topic.replicas(0, 1, 2))
                .topic("second", topic -> topic.replicas(0, 2))
                .start()) {
            Admin admin = cluster.clients().admin();
            NewTopic onBoth = new NewTopic("new", 1, (short) 2);

            assertThat(cordon(admin, 1, "*")).isEqualTo("done");
            awaitOutcome(admin, onBoth, "InvalidReplicationFactorException");

            assertThat(validate(admin, new NewTopic("new", 1, (short) 1))).isEqualTo("done");
            assertThat(List.of(
                            validate(admin, new NewTopic("new", Map.of(0, List.of(1)))),
                            reassign(admin, "second", 1, 2),
                            reassign(admin, "both", 2, 1)))
                    .containsExactly(
                            "InvalidReplicaAssignmentException",
                            "InvalidReplicaAssignmentException",
                            "InvalidReplicaAssignmentException");
            assertThat(cordon(admin, 1, "")).isEqualTo("done");
            awaitOutcome(admin, onBoth, "done");
        }
    }

    @Test
    void cordonsNeedTheMetadataVersionOfKafka43() {
        try (Cluster cluster = builder.feature("metadata.version", 29)
                .config("cordoned.log.dirs", "*")
                .topic("orders")
                .start()) {
            assertThat(cordon(cluster.clients().admin(), 1, "")).isEqualTo("InvalidConfigurationException");
        }
        assertThatThrownBy(
                        () -> builder.config("cordoned.log.dirs", "/data/other").start())
                .hasMessageContaining("expected some of the entries of log.dirs");
    }

    private static void awaitOutcome(Admin admin, NewTopic topic, String expected) {
        await("the controller knows the cordons")
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(30))
                .until(() -> validate(admin, topic).equals(expected));
    }

    private static String validate(Admin admin, NewTopic topic) {
        return outcome(admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                .all());
    }

    private static String reassign(Admin admin, String topic, Integer... replicas) {
        return outcome(admin.alterPartitionReassignments(Map.of(
                        new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(List.of(replicas)))))
                .all());
    }

    private static String cordon(Admin admin, int broker, String directories) {
        return outcome(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("cordoned.log.dirs", directories), AlterConfigOp.OpType.SET))))
                .all());
    }

    /** Returns {@code done}, or the name of the exception. */
    private static String outcome(KafkaFuture<Void> request) {
        try {
            request.toCompletionStage().toCompletableFuture().join();
            return "done";
        } catch (CompletionException e) {
            return Objects.requireNonNull(e.getCause()).getClass().getSimpleName();
        }
    }

    private static void send(Cluster cluster, int partition, String value) throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("orders", partition, "key", value)).get();
    }
}
