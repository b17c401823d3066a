package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.errors.ClusterException;
import io.tidemark.requests.RequestFault;
import io.tidemark.state.NodeState;
import io.tidemark.state.TimelineEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class RestartWithConfigsIT {
    private static final String RELEASE = "tidemark.kafka.release";
    private static final String AUTO_CREATE = "auto.create.topics.enable";
    private static final String METADATA_VERSION = "metadata.version";
    private static final int LEVEL_OF_4_4 = 33;

    @Test
    void aNodeKeepsItsConfigsUntilTheReset() throws Exception {
        try (Cluster cluster =
                Cluster.builder().brokers(2).racks("a", "b").topic("orders").start()) {
            Map<String, String> changes =
                    Map.of(AUTO_CREATE, "false", "broker.rack", "c", "delete.topic.enable", "false");

            cluster.broker(2).restartWith(changes);
            cluster.controller().restartWith(Map.of("delete.topic.enable", "false"));
            cluster.broker(2).kill();
            cluster.heal();

            assertThat(cluster.broker(2).changedConfigs()).isEqualTo(changes);
            assertThat(config(cluster, 1, AUTO_CREATE)).isEqualTo("true");
            assertThat(config(cluster, 2, AUTO_CREATE)).isEqualTo("false");
            assertThat(config(cluster, 2, "broker.rack")).isEqualTo("c");

            cluster.broker(2).kill();
            cluster.broker(2).restartWith(Map.of("log.segment.bytes", "10000"));
            assertThat(config(cluster, 2, AUTO_CREATE)).isEqualTo("false");

            cluster.reset();

            assertThat(cluster.nodes()).allMatch(node -> node.changedConfigs().isEmpty());
            assertThat(config(cluster, 2, AUTO_CREATE)).isEqualTo("true");
            assertThat(config(cluster, 2, "broker.rack")).isEqualTo("b");
            assertThat(cluster.partition("orders", 0)).hasFullIsr();
        }
    }

    @Test
    void badConfigsAreRefusedBeforeANodeStops() {
        Map<Map<String, String>, String> refusals = Map.ofEntries(
                Map.entry(Map.of("num.partition", "3"), "did you mean [num.partitions]"),
                Map.entry(Map.of("num.partitions", "many"), "[many]"),
                Map.entry(Collections.singletonMap("num.partitions", null), "set the former value"),
                Map.entry(Map.of("KAFKA_NODE_ID", "3"), "names of server.properties"),
                Map.entry(Map.of("replica.fetch.wait.max.ms", "60000"), "replica.fetch.wait.max.ms"),
                Map.entry(Map.of("node.id", "7"), "cannot change with a restart"),
                Map.entry(Map.of("listeners", "PLAINTEXT://localhost:0"), "cannot change with a restart"),
                Map.entry(Map.of("log.dirs", "a,b"), "cannot change with a restart"),
                Map.entry(Map.of("metadata.log.dir", "a"), "cannot change with a restart"),
                Map.entry(Map.of("authorizer.class.name", ""), "cannot change with a restart"),
                Map.entry(Map.of("delegation.token.secret.key", "key"), "cannot change with a restart"),
                Map.entry(Map.of("sasl.mechanism.controller.protocol", "GSSAPI"), "the fixture sets it"),
                Map.entry(Map.of("cluster.features", "group.version=0"), "Admin.updateFeatures"),
                Map.entry(Map.of(RELEASE, "5.0"), "[5.0]"),
                Map.entry(Map.of(RELEASE, "3.9"), "metadata.version=33 (it supports 7-21)"));
        try (Cluster cluster = Cluster.builder().authorizer().start()) {
            refusals.forEach((configs, message) -> {
                assertThatIllegalArgumentException()
                        .as("%s", configs)
                        .isThrownBy(() -> cluster.broker(1).restartWith(configs))
                        .withMessageContaining(message);
                assertThatIllegalArgumentException()
                        .as("%s", configs)
                        .isThrownBy(() -> cluster.rollingRestart(configs))
                        .withMessageContaining(message);
            });

            assertThat(stopped(cluster)).isEmpty();
            assertThat(cluster.nodes()).allMatch(node -> node.changedConfigs().isEmpty());
        }
    }

    @Test
    void aNodeThatDoesNotStartHasItsFormerConfigsAgain() {
        try (Cluster cluster = Cluster.builder().start()) {
            assertThatThrownBy(() -> cluster.controller()
                            .restartWith(Map.of("create.topic.policy.class.name", "com.acme.Missing")))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining("com.acme.Missing");
            assertThat(cluster.controller().state()).isEqualTo(NodeState.STOPPED);
            assertThatIllegalStateException()
                    .isThrownBy(() -> cluster.rollingRestart(Map.of()))
                    .withMessageContaining("controller 1001 is [stopped]");

            cluster.heal();

            cluster.broker(1).pause();
            assertThatIllegalStateException()
                    .isThrownBy(() -> cluster.broker(1).restartWith(Map.of(AUTO_CREATE, "false")))
                    .withMessageContaining("resume it first");
            assertThat(cluster.nodes()).allMatch(node -> node.changedConfigs().isEmpty());
        }
    }

    @Test
    void theRefusalOfAStaticConfigNamesTheMethods() {
        try (Cluster cluster = Cluster.builder().start()) {
            Map<ConfigResource, Collection<AlterConfigOp>> change = Map.of(
                    new ConfigResource(ConfigResource.Type.BROKER, "1"),
                    List.of(new AlterConfigOp(new ConfigEntry(RELEASE, "4.4"), AlterConfigOp.OpType.SET)));

            assertThatThrownBy(() -> cluster.clients()
                            .admin()
                            .incrementalAlterConfigs(change)
                            .all()
                            .get())
                    .hasMessageContaining("ClusterNode.restartWith or Cluster.rollingRestart");
        }
    }

    @Test
    void eachNodeStaysDownForTheDowntime() {
        try (Cluster cluster = Cluster.builder().start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.rollingRestart(Map.of(), Duration.ofMillis(-1)))
                    .withMessageContaining("expected zero or more");
            long startNanos = System.nanoTime();

            cluster.rollingRestart(Map.of(), Duration.ofMillis(700));

            assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                    .isGreaterThanOrEqualTo(Duration.ofMillis(1_400));
            assertThat(cluster.nodes()).allMatch(node -> node.state() == NodeState.RUNNING);
        }
    }

    @Test
    void theEndOfTheClusterEndsADowntime() {
        FutureTask<Void> roll;
        try (Cluster cluster = Cluster.builder().start()) {
            roll = new FutureTask<>(() -> cluster.rollingRestart(Map.of(), Duration.ofHours(1)), null);
            new Thread(roll, "operator").start();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> cluster.node(1001).state() == NodeState.STOPPED);
        }

        assertThatThrownBy(roll::get).hasMessageContaining("closed");
    }

    @Test
    void aRollingRestartWaitsForABrokerThatIsNotInSync() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .topic("orders", topic -> topic.replicas(0, 2, 1))
                .start()) {
            RequestFault keptOut = cluster.requests()
                    .fromNodes(2)
                    .on(ApiKey.ALTER_PARTITION)
                    .answer(ErrorCode.OPERATION_NOT_ATTEMPTED);

            FutureTask<Void> roll = new FutureTask<>(() -> cluster.rollingRestart(Map.of()), null);
            new Thread(roll, "operator").start();

            await("several attempts to add broker 1 to the ISR")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> roll.isDone() || keptOut.triggerCount() >= 4);
            assertThat(stopped(cluster)).containsExactly("controller 1001", "broker 1");

            keptOut.heal();
            roll.get();
            assertThat(stopped(cluster)).containsExactly("controller 1001", "broker 1", "broker 2");
            assertThat(cluster.partition("orders", 0)).hasFullIsr();
        }
    }

    @Test
    void combinedNodesAreUpgradedOneAfterTheOther() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .controllers(3)
                .combined(true)
                .config(RELEASE, "3.9")
                .topic("orders")
                .start()) {
            cluster.rollingRestart(Map.of(RELEASE, "4.4"));

            assertThat(cluster.partition("orders", 0)).hasFullIsr();
            assertThat(stopped(cluster)).containsExactlyInAnyOrder("broker 1", "broker 2", "broker 3");
            raise(cluster, METADATA_VERSION, LEVEL_OF_4_4);
        }
    }

    @Test
    void featuresRiseOnlyWhenEveryNodeHasTheLaterRelease() throws Exception {
        try (Cluster cluster =
                Cluster.builder().controllers(3).config(RELEASE, "3.9").start()) {
            cluster.controllers().forEach(controller -> controller.restartWith(Map.of(RELEASE, "4.4")));
            assertRaiseIsRefusedBy(cluster, "Broker 1");

            cluster.broker(1).restartWith(Map.of(RELEASE, "4.4"));
            ClusterNode standby = cluster.controllers().stream()
                    .filter(controller -> !controller.equals(cluster.controller()))
                    .findFirst()
                    .orElseThrow();
            // The registration comes late, so that a restart that does not wait for it leaves the former one.
            cluster.requests().fromAnyone().on(ApiKey.CONTROLLER_REGISTRATION).delay(Duration.ofMillis(400));
            standby.restartWith(Map.of(RELEASE, "3.9"));
            assertRaiseIsRefusedBy(cluster, "Controller " + standby.id());

            standby.restartWith(Map.of(RELEASE, "4.4"));
            raise(cluster, METADATA_VERSION, LEVEL_OF_4_4);

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> standby.restartWith(Map.of(RELEASE, "4.3")))
                    .withMessageContaining("release 4.3 does not support the finalized metadata.version=33");
            assertThat(cluster.addBroker().changedConfigs()).isEqualTo(Map.of(RELEASE, "4.4"));
            assertThatThrownBy(cluster::reset)
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining("cannot be reset: release 3.9 does not support");
        }
    }

    @Test
    void aResetUndoesAnUpgradeWhoseFeaturesCanBeLowered() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .combined(true)
                .config(RELEASE, "3.9")
                .config("log.message.format.version", "3.0")
                .start()) {
            cluster.rollingRestart(Map.of(RELEASE, "4.4"));
            raise(cluster, "group.version", 1);
            assertThat(cluster.broker(1).serves(ApiKey.SHARE_FETCH.id())).isTrue();

            cluster.reset();

            assertThat(cluster.broker(1).serves(ApiKey.SHARE_FETCH.id())).isFalse();
            assertThat(level(cluster, "group.version")).isZero();
        }
    }

    @Test
    void savedDataAndRecordingsOfAnUpgradedClusterOpen(@TempDir Path folder) throws Exception {
        ClusterRecording recording;
        try (Cluster cluster =
                Cluster.builder().config(RELEASE, "3.9").topic("orders").start()) {
            send(cluster, "before");
            cluster.rollingRestart(Map.of(RELEASE, "4.4", "ssl.key.password", "hunter2-hunter2"));
            raise(cluster, METADATA_VERSION, LEVEL_OF_4_4);
            send(cluster, "after");

            assertThat(cluster.timeline().toString()).contains(RELEASE + "=4.4").doesNotContain("hunter2");
            assertThat(ClusterSecrets.of(cluster).hide("it is hunter2-hunter2")).doesNotContain("hunter2");
            cluster.saveTo(folder.resolve("saved"));
            recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));
        }

        try (Cluster saved = Cluster.builder().from(folder.resolve("saved")).start();
                Cluster opened = recording.open(recording.length())) {
            assertThat(saved.topic("orders")).eventually().hasValues("before", "after");
            assertThat(opened.topic("orders")).hasValues("before", "after");
            assertThat(level(opened, METADATA_VERSION)).isEqualTo(LEVEL_OF_4_4);
        }
    }

    private static List<String> stopped(Cluster cluster) {
        return cluster.timeline().stream()
                .filter(event -> event.text().equals("stopped"))
                .map(TimelineEvent::subject)
                .toList();
    }

    private static void send(Cluster cluster, String value) throws Exception {
        try (var producer = cluster.clients().producer(String.class, String.class)) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    private static String config(Cluster cluster, int broker, String name) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
        try (Admin admin = cluster.clients().admin()) {
            return Objects.requireNonNull(
                            admin.describeConfigs(List.of(resource)).all().get().get(resource))
                    .get(name)
                    .value();
        }
    }

    private static int level(Cluster cluster, String feature) throws Exception {
        try (Admin admin = cluster.clients().admin()) {
            var finalized = admin.describeFeatures()
                    .featureMetadata()
                    .get()
                    .finalizedFeatures()
                    .get(feature);
            return finalized == null ? 0 : finalized.maxVersionLevel();
        }
    }

    private static void raise(Cluster cluster, String feature, int level) throws Exception {
        try (Admin admin = cluster.clients().admin()) {
            admin.updateFeatures(
                            Map.of(feature, new FeatureUpdate((short) level, UpgradeType.UPGRADE)),
                            new UpdateFeaturesOptions())
                    .all()
                    .get();
        }
    }

    private static void assertRaiseIsRefusedBy(Cluster cluster, String node) {
        assertThatThrownBy(() -> raise(cluster, METADATA_VERSION, LEVEL_OF_4_4))
                .hasCauseInstanceOf(InvalidUpdateVersionException.class)
                .hasMessageContaining(node + " supports levels 7-21 only");
    }
}
