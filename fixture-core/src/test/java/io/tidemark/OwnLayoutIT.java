package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.network.BusyPorts;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.layout.EngineBridge;
import io.tidemark.settings.ClusterSpec;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters with the ids, addresses and properties of the user's own. */
class OwnLayoutIT {
    @Test
    void brokersCountUpFromTheFirstIdAndPort() throws Exception {
        int port = firstOfTwoFreePorts();
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .racks("a", "b")
                .config("broker.id", "0")
                .config("listeners", "PLAINTEXT://localhost:" + port)
                .topic("orders", topic -> topic.replicas(0, 0, 1))
                .start()) {
            assertThat(cluster.bootstrapServers()).isEqualTo("localhost:" + port + ",localhost:" + (port + 1));
            assertThat(cluster.clients().admin().describeCluster().nodes().get())
                    .map(node -> node.id() + " " + node.host() + ":" + node.port() + " " + node.rack())
                    .containsExactlyInAnyOrder("0 localhost:" + port + " a", "1 localhost:" + (port + 1) + " b");
            send(cluster, "orders", 1);

            cluster.broker(0).kill();
            assertThat(cluster.partition("orders", 0)).eventually().hasLeader(1);
            cluster.broker(0).restart();

            assertThat(cluster.partition("orders", 0)).eventually().hasIsr(0, 1);
        }
    }

    @Test
    void aFixedPortIsRefusedWhileAnotherClusterHasItAndIsFreeAfterwards() throws Exception {
        int port = firstOfTwoFreePorts();
        Cluster.Builder builder =
                Cluster.builder().config("port", Integer.toString(port)).topic("orders");
        try (Cluster first = builder.start()) {
            send(first, "orders", 1);

            assertThatThrownBy(builder::start)
                    .isInstanceOf(ClusterException.class)
                    .hasMessageStartingWith("Port [127.0.0.1:" + port + "] is not available");
        }
        try (Cluster second = builder.start()) {
            assertThat(second.bootstrapServers()).isEqualTo("127.0.0.1:" + port);
        }
    }

    @Test
    void aRestartNoticesAListenerOnAllAddresses() throws Exception {
        int port = firstOfTwoFreePorts();
        try (Cluster cluster = Cluster.builder()
                .config("port", Integer.toString(port))
                .topic("orders")
                .start()) {
            cluster.broker(1).kill();

            try (ServerSocket other = BusyPorts.retry(() -> new ServerSocket(port))) {
                assertThatThrownBy(cluster.broker(1)::restart)
                        .isInstanceOf(ClusterException.class)
                        .hasMessageContaining("127.0.0.1:" + other.getLocalPort());
            }

            cluster.broker(1).restart();
            send(cluster, "orders", 1);
        }
    }

    @Test
    void threeVotersGiveThreeBrokersUnlessTheirNumberIsSet() {
        Cluster.Builder builder = Cluster.builder()
                .config("controller.quorum.voters", "1@a.invalid:9093,2@b.invalid:9093,3@c.invalid:9093");
        try (Cluster cluster = builder.start()) {
            assertThat(cluster.brokers()).hasSize(3);
        }
        assertThat(ClusterSpec.of(builder.brokers(1)).brokers()).isEqualTo(1);
    }

    @Test
    void aContainerWithThreeVotersGivesAClusterThatSurvivesAKill() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .config("KAFKA_PROCESS_ROLES", "broker,controller")
                .config("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a.invalid:1,2@b.invalid:1,3@c.invalid:1")
                .config("KAFKA_LISTENERS", "PLAINTEXT://:1,HOST://:2")
                .config("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://a.invalid:1,HOST://localhost:0")
                .config("KAFKA_CREATE_TOPICS", "orders:1:3")
                .start()) {
            cluster.broker(1).kill();

            cluster.clients()
                    .producer(String.class, String.class, Map.of("bootstrap.servers", cluster.bootstrapServers("HOST")))
                    .send(new ProducerRecord<>("orders", "book"))
                    .get();
            assertThat(cluster.partition("orders", 0)).eventually().hasIsr(2, 3).hasHighWatermark(1);
        }
    }

    @Test
    void theUsersOfBitnamisImageCanLogIn() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .config("KAFKA_CFG_LISTENERS", "CLIENT://:0")
                .config("KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP", "CLIENT:SASL_PLAINTEXT")
                .config("KAFKA_CLIENT_USERS", "ann,bob")
                .config("KAFKA_CLIENT_PASSWORDS", "one,two")
                .topic("orders")
                .start()) {
            Map<String, String> settings = Map.of(
                    "bootstrap.servers",
                    cluster.bootstrapServers("CLIENT"),
                    "security.protocol",
                    "SASL_PLAINTEXT",
                    "sasl.mechanism",
                    "SCRAM-SHA-256",
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=bob password=two;");

            assertThat(cluster.clients()
                            .producer(String.class, String.class, settings)
                            .partitionsFor("orders"))
                    .hasSize(1);
        }
    }

    @Test
    void startsWithTheVariablesOfAComposeFile(@TempDir Path folder) throws Exception {
        int port = firstOfTwoFreePorts();
        Path data = folder.resolve("data");
        Path file = Files.writeString(folder.resolve("kafka.env"), """
                CLUSTER_ID: 4L6g3nShT-eMCtK--X86sw
                KAFKA_NODE_ID: 0
                KAFKA_PROCESS_ROLES: broker,controller
                KAFKA_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
                KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
                KAFKA_LISTENERS: HOST://0.0.0.0:%d,QUORUM://kafka:9093
                KAFKA_ADVERTISED_LISTENERS: HOST://localhost:%<d
                KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,QUORUM:PLAINTEXT
                KAFKA_INTER_BROKER_LISTENER_NAME: HOST
                KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
                KAFKA_NUM_PARTITIONS: 4
                """.formatted(port));
        try (Cluster cluster = Cluster.builder()
                .config("tidemark.config.file", file.toString())
                .config("log.dir", data.toString())
                .start()) {
            Producer<String, String> producer = cluster.clients()
                    .producer(String.class, String.class, Map.of("bootstrap.servers", "localhost:" + port));

            assertThat(producer.partitionsFor("orders"))
                    .map(partition -> partition.leader().id() + " at "
                            + partition.leader().port())
                    .hasSize(4)
                    .containsOnly("0 at " + port);
            assertThat(cluster.nodes()).hasSize(1);
            assertThat(cluster.clusterId()).isEqualTo("4L6g3nShT-eMCtK--X86sw");
            assertThat(data).doesNotExist();
        }
    }

    @Test
    void theDefaultListenerCanBeSecuredWithKafkasConfigs() throws Exception {
        String login = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .combined(true)
                .config("node.id", "0")
                .config("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT")
                .config("sasl.enabled.mechanisms", "PLAIN")
                .config("listener.name.plaintext.plain.sasl.jaas.config", login + "user_ann=\"secret\";")
                .topic("orders")
                .start()) {
            Map<String, String> settings = Map.of(
                    "security.protocol", "SASL_PLAINTEXT",
                    "sasl.mechanism", "PLAIN",
                    "sasl.jaas.config", login + "username=\"ann\" password=\"secret\";");

            cluster.clients()
                    .producer(String.class, String.class, settings)
                    .send(new ProducerRecord<>("orders", "book"))
                    .get();

            assertThat(cluster.partition("orders", 0)).hasIsr(0, 1).hasHighWatermark(1);
        }
    }

    @Test
    void listenersForContainersAreBoundOnlyToTheBridgeOfTheirEngine() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .advertisedListener("DOCKER://host.docker.internal:0")
                .advertisedListener("PROXY://host.docker.internal:1909{id}")
                .config("advertised.listeners", "PODMAN://host.containers.internal:0,OPEN://host.containers.internal:0")
                .config("listeners", "OPEN://0.0.0.0:0")
                .start()) {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
            Config configs = Objects.requireNonNull(cluster.clients()
                    .admin()
                    .describeConfigs(List.of(broker))
                    .all()
                    .get()
                    .get(broker));
            String port = cluster.broker(1).boundAddress("DOCKER").split(":", -1)[1];

            assertThat(cluster.bootstrapServers("DOCKER")).isEqualTo("host.docker.internal:" + port);
            assertThat(configs.get("listeners").value().replaceAll(":[0-9]+", ""))
                    .isEqualTo(
                            "DOCKER://%s,OPEN://0.0.0.0,PLAINTEXT://127.0.0.1,PODMAN://%s,PROXY://127.0.0.1",
                            EngineBridge.DOCKER.address().orElse("127.0.0.1"),
                            EngineBridge.PODMAN.address().orElse("127.0.0.1"));
        }
    }

    @Test
    void smallSegmentsAreTheDefaultOfTopicsWithoutTheirOwnSize() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .config("log.segment.bytes", "40000")
                .topic("small")
                .topic("large", topic -> topic.config("segment.bytes", "1048576"))
                .start()) {
            send(cluster, "small", 5);
            send(cluster, "large", 5);

            assertThat(cluster.partition("small", 0).segments(1).snapshot()).hasSize(3);
            assertThat(cluster.partition("large", 0).segments(1).snapshot()).hasSize(1);
        }
    }

    @Test
    void savedDataOfBrokerZeroStartsAgain(@TempDir Path saved) throws Exception {
        try (Cluster cluster =
                Cluster.builder().config("node.id", "0").topic("orders").start()) {
            send(cluster, "orders", 2);
            cluster.saveTo(saved);
        }
        try (Cluster cluster = Cluster.builder().from(saved).start()) {
            assertThat(cluster.partition("orders", 0)).eventually().hasLeader(0).hasHighWatermark(2);
        }
    }

    private static void send(Cluster cluster, String topic, int count) throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        for (int sent = 0; sent < count; sent++) {
            producer.send(new ProducerRecord<>(topic, "x".repeat(15_000))).get();
        }
    }

    /** Searches below the range from which clusters take their ports, so that none of them takes these. */
    private static int firstOfTwoFreePorts() throws IOException {
        int start = 12_000 + 2 * (int) (ProcessHandle.current().pid() % 3_000);
        for (int port = start; ; port += 2) {
            try (PortReservation first = PortReservation.reserve("127.0.0.1", port);
                    PortReservation second = PortReservation.reserve("127.0.0.1", port + 1)) {
                return Math.min(first.port(), second.port());
            } catch (IOException e) {
                if (port > start + 100) {
                    throw e;
                }
            }
        }
    }
}
