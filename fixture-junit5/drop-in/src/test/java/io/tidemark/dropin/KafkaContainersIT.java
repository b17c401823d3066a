package io.tidemark.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Bind;
import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

@Timeout(120)
class KafkaContainersIT {
    private static final String IMAGE = "apache/kafka:4.1.0";
    private static final String WAY_BACK = "-Dtidemark.drop-in=false";

    @BeforeEach
    void failInPlaceOfTheOriginal() {
        System.setProperty("tidemark.drop-in", "strict");
    }

    @AfterEach
    void restoreTheSetting() {
        System.clearProperty("tidemark.drop-in");
    }

    @Test
    void variablesFollowTheRulesOfTheImage() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                KafkaContainer container = new KafkaContainer(IMAGE)
                        .withEnv(Map.of(
                                "KAFKA_num_partitions", "3",
                                "KAFKA_MESSAGE.MAX.BYTES", "50\\\n  00 ",
                                "KAFKA_CFG_AUTO_CREATE_TOPICS_ENABLE", "false",
                                "KAFKA_CREATE_TOPICS", "orders:1:1",
                                "KAFKA_PORT", String.valueOf(taken.getLocalPort())))) {
            container.start();

            assertThat(Kafka.at(container.getBootstrapServers()).configOf(1))
                    .containsEntry("num.partitions", "3")
                    .containsEntry("message.max.bytes", "5000")
                    .containsEntry("auto.create.topics.enable", "true");
            assertThat(DropIn.clusterOf(container).topics()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "apache/kafka:3.9.1, true",
        "apache/kafka:latest, false",
        "confluentinc/cp-kafka:7.8.0, true",
        "confluentinc/cp-kafka:8.0.3, false"
    })
    void versionOfTheImageSelectsTheDefaults(String image, boolean acceptsAnyTime) throws Exception {
        try (GenericContainer<?> container =
                image.startsWith("apache") ? new KafkaContainer(image) : new ConfluentKafkaContainer(image)) {
            container.start();

            assertThat(Kafka.at("localhost:" + container.getFirstMappedPort()).configOf(1))
                    .containsEntry(
                            "log.message.timestamp.after.max.ms",
                            String.valueOf(acceptsAnyTime ? Long.MAX_VALUE : 3_600_000));
        }
    }

    @Test
    void clientsLogInAsTheJaasFileSays() throws Exception {
        String module = "org.apache.kafka.common.security.plain.PlainLoginModule required";
        String jaas = "KafkaServer {\n" + module + "\n// user_bob=\"old\"\nuser_ann=\"a};//b\";\n};\nClient {};";
        try (KafkaContainer container = new KafkaContainer(IMAGE)
                .withNetwork(Network.newNetwork())
                .withEnv("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:SASL_PLAINTEXT,BROKER:SASL_PLAINTEXT")
                .withEnv("KAFKA_SASL_ENABLED_MECHANISMS", "PLAIN")
                .withEnv("KAFKA_OPTS", "-Xmx1g -Djava.security.auth.login.config=/jaas.conf")
                .withCreateContainerCmdModifier(command -> command.withHostName("kafka"))
                .withCopyToContainer(Transferable.of(jaas.getBytes(StandardCharsets.UTF_16)), "/jaas.conf")) {
            container.start();

            Kafka kafka = Kafka.at(container.getBootstrapServers())
                    .with("security.protocol", "SASL_PLAINTEXT")
                    .with("sasl.mechanism", "PLAIN");
            assertThat(kafka.with("sasl.jaas.config", module + " username=ann password=\"a};//b\";")
                            .brokers())
                    .hasSize(1);
            assertThatThrownBy(kafka.with("sasl.jaas.config", module + " username=bob password=old;")::brokers)
                    .hasMessageContaining("Authentication");
        }
    }

    @Test
    void originalGetsTheContainerAsItWas() {
        restoreTheSetting();
        try (KafkaContainer container =
                new KafkaContainer(IMAGE).withListener("kafka:19092").withCommand("sleep 1")) {
            Map<String, String> before = Map.copyOf(container.getEnvMap());

            assertThatThrownBy(container::start).rootCause().hasMessageContaining("asked for a container engine");
            assertThat(container.getEnvMap()).isEqualTo(before);
            assertThat(container.getContainerInfo()).isNull();
        }
    }

    @Test
    void variablesBecomeConfigs() throws Exception {
        try (KafkaContainer container = new KafkaContainer(IMAGE)
                .withEnv(Map.of(
                        "KAFKA_NODE_ID", "7",
                        "KAFKA_CONTROLLER_QUORUM_VOTERS", "7@kafka:29093",
                        "KAFKA_LISTENERS", "PLAINTEXT://kafka:29092,CONTROLLER://kafka:29093",
                        "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://kafka:29092",
                        "KAFKA_NUM_PARTITIONS", "4",
                        "KAFKA_HEAP_OPTS", "-Xmx256m"))
                .withCreateContainerCmdModifier(command -> command.withHostName("kafka"))) {
            container.start();

            Kafka kafka = Kafka.at(container.getBootstrapServers());
            assertThat(kafka.brokers()).containsExactly("7@localhost");
            assertThat(kafka.configOf(7))
                    .containsEntry("num.partitions", "4")
                    .containsEntry("offsets.topic.num.partitions", "1");
            assertThat(container.getMappedPort(29092)).isEqualTo(container.getFirstMappedPort());
            assertThat(container.getDockerImageName()).isEqualTo(IMAGE);
            assertThat(DropIn.clusterOf(container).clusterId()).isEqualTo("4L6g3nShT-eMCtK--X86sw");
        }
    }

    @Test
    @SuppressWarnings("deprecation")
    void oldContainerWorksWithAndWithoutZooKeeper() throws Exception {
        DockerImageName image = DockerImageName.parse("confluentinc/cp-kafka:7.5.0");
        for (var container : List.of(
                new org.testcontainers.containers.KafkaContainer(image),
                new org.testcontainers.containers.KafkaContainer(image).withKraft())) {
            try (container) {
                container.start();

                assertThat(container.getBootstrapServers()).startsWith("PLAINTEXT://localhost:");
                assertThat(Kafka.at(container.getBootstrapServers()).brokers()).containsExactly("1@localhost");
                assertThatThrownBy(() -> container.getMappedPort(2181)).hasMessageContainingAll("2181", WAY_BACK);
            }
        }
    }

    @Test
    void clientsLogInAsTheVariablesSay() throws Exception {
        String module = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
        try (ConfluentKafkaContainer container = new ConfluentKafkaContainer("confluentinc/cp-kafka:7.8.0")
                .withEnv("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:SASL_PLAINTEXT,BROKER:SASL_PLAINTEXT")
                .withEnv("KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL", "PLAIN")
                .withEnv("KAFKA_LISTENER_NAME_BROKER_SASL_ENABLED_MECHANISMS", "PLAIN")
                .withEnv("KAFKA_LISTENER_NAME_PLAINTEXT_SASL_ENABLED_MECHANISMS", "PLAIN")
                .withEnv("KAFKA_LISTENER_NAME_PLAINTEXT_PLAIN_SASL_JAAS_CONFIG", module + "user_ann=\"secret\";")) {
            container.start();

            Kafka kafka = Kafka.at(container.getBootstrapServers())
                    .with("security.protocol", "SASL_PLAINTEXT")
                    .with("sasl.mechanism", "PLAIN");
            String login = module + "username=\"ann\" password=";
            assertThat(kafka.with("sasl.jaas.config", login + "\"secret\";").send("orders", "paid"))
                    .isZero();
            assertThatThrownBy(kafka.with("sasl.jaas.config", login + "\"wrong\";")::brokers)
                    .hasMessageContaining("Authentication");
        }
    }

    @Test
    void stoppedContainerStartsEmptyAtAFixedPort() throws Exception {
        try (KafkaContainer container = new KafkaContainer(IMAGE)) {
            container.start();
            Cluster first = DropIn.clusterOf(container);
            String address = container.getBootstrapServers();
            Kafka.at(address).send("orders", "lost");
            container.setPortBindings(List.of(container.getFirstMappedPort() + ":9092"));

            container.stop();
            assertThat(container.isRunning()).isFalse();
            assertThat(first.isClosed()).isTrue();
            container.start();

            assertThat(container.isRunning()).isTrue();
            assertThat(container.getBootstrapServers()).isEqualTo(address);
            assertThat(DropIn.clusterOf(container).topics()).isEmpty();
        }
    }

    @Test
    void subclassConfiguresAndLearnsOfStartAndStop() throws Exception {
        List<String> calls = new ArrayList<>();
        try (KafkaContainer container = new KafkaContainer(IMAGE) {
            @Override
            protected void configure() {
                withEnv("KAFKA_NODE_ID", "3");
            }

            @Override
            protected void containerIsStarted(InspectContainerResponse info) {
                calls.add("started " + getBootstrapServers().split(":")[0]);
            }

            @Override
            protected void containerIsStopped(InspectContainerResponse info) {
                calls.add("stopped");
            }
        }) {
            container.start();
            container.start();
            assertThat(Kafka.at(container.getBootstrapServers()).brokers()).containsExactly("3@localhost");
        }

        assertThat(calls).containsExactly("started localhost", "stopped");
    }

    @Test
    void containerWhoseSubclassFailsDoesNotRun() {
        List<Cluster> started = new ArrayList<>();
        try (KafkaContainer container = new KafkaContainer(IMAGE) {
            @Override
            protected void containerIsStarted(InspectContainerResponse info) {
                started.add(DropIn.clusterOf(this));
                getMappedPort(2181);
            }
        }) {
            assertThatThrownBy(container::start).hasMessageContaining("2181");
            assertThatThrownBy(container::start).hasMessageContaining("2181");

            assertThat(started).hasSize(2).allMatch(Cluster::isClosed);
        }
    }

    @Test
    void subclassWithItsOwnStartOrAddressIsRefused() {
        try (KafkaContainer preparing = new KafkaContainer(IMAGE) {
                    @Override
                    protected void doStart() {}
                };
                KafkaContainer behindProxy = new KafkaContainer(IMAGE) {
                    @Override
                    public String getBootstrapServers() {
                        return "localhost:1";
                    }
                }) {
            assertThatThrownBy(preparing::start).hasMessageContainingAll("doStart()", WAY_BACK);
            assertThatThrownBy(behindProxy::start).hasMessageContainingAll("[localhost:1]", WAY_BACK);
        }
    }

    @Test
    void containerEndsItsClusterWithTheBrokersThatATestHasAdded() {
        Cluster cluster;
        try (KafkaContainer container = new KafkaContainer(IMAGE)) {
            container.start();
            cluster = DropIn.clusterOf(container);
            cluster.addBroker();
        }

        assertThat(cluster.isClosed()).isTrue();
    }

    @Test
    void settingsThatNeedAnEngineAreRefused() {
        Map<String, Consumer<KafkaContainer>> settings = Map.of(
                "a command",
                container -> container.withCommand("sleep 1"),
                "files",
                container -> container.withCopyToContainer(Transferable.of(""), "/jaas.conf"),
                "a listener",
                container ->
                        container.withListener("0.0.0.0:19092", () -> "localhost:" + container.getMappedPort(19092)),
                "host.docker.internal",
                container -> container.withListener("host.docker.internal:19092"),
                "-javaagent",
                container -> container.withEnv("KAFKA_OPTS", "-javaagent:/exporter.jar"),
                "JMX",
                container -> container.withEnv("KAFKA_JMX_PORT", "9101").setPortBindings(List.of("9101:9101")),
                "KAFKA_OPTS",
                container -> container.withEnv("KAFKA_OPTS", "-Djava.security.auth.login.config=/j"),
                "other containers",
                container -> container.withEnv("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:1,2@b:1"),
                "/data",
                container -> container.withCreateContainerCmdModifier(
                        cmd -> cmd.getHostConfig().withBinds(Bind.parse("kafka:/data"))));
        settings.forEach((reason, setting) -> {
            try (KafkaContainer container = new KafkaContainer(IMAGE)) {
                setting.accept(container);

                assertThatThrownBy(container::start).hasMessageContainingAll(reason, WAY_BACK);
            }
        });
    }

    @Test
    void callsThatNeedAnEngineAreRefused() {
        try (KafkaContainer container = new KafkaContainer(IMAGE)) {
            assertThatThrownBy(() -> container.execInContainer("ls"))
                    .hasMessageContainingAll("execInContainer", WAY_BACK);
        }
    }

    @Test
    void listenersForOtherContainersNeedNoEngineUntilOneStarts() {
        Network network = Network.newNetwork();
        try (KafkaContainer container =
                        new KafkaContainer(IMAGE).withNetwork(network).withListener("kafka:19092");
                GenericContainer<?> other = new GenericContainer<>("registry").withNetwork(network)) {
            container.start();

            ClusterNode broker = DropIn.clusterOf(container).broker(1);
            assertThat(broker.address("TC-0")).isEqualTo("kafka:19092");
            assertThat(broker.address("BROKER"))
                    .isEqualTo(container.getContainerInfo().getConfig().getHostName() + ":9093");
            assertThatThrownBy(other::start).rootCause().hasMessageContaining("asked for a container engine");
        }
    }
}
