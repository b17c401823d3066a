package io.tidemark.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import io.tidemark.Cluster;
import io.tidemark.TestMistakes;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.dropin.internal.fixtures.StandIns;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.output.OutputFrame.OutputType;
import org.testcontainers.containers.output.ToStringConsumer;
import org.testcontainers.containers.output.WaitingConsumer;
import org.testcontainers.kafka.KafkaContainer;

/** The calls of a test that the original passes to its engine. */
@Timeout(120)
class ContainerCallsIT {
    private final KafkaContainer container = new KafkaContainer("apache/kafka:4.1.0");

    @AfterEach
    void stop() {
        container.stop();
    }

    @Test
    void modifiersSetTheNameAndThePort() throws Exception {
        int port;
        try (PortReservation free = PortReservation.reserve("127.0.0.1", 0)) {
            port = free.port();
        }
        container
                .withCreateContainerCmdModifier(command -> command.withName("orders")
                        .withHostConfig(new HostConfig().withPortBindings(PortBinding.parse(port + ":9092"))))
                .withCreateContainerCmdModifier(
                        command -> command.getHostConfig().withMemory(1L << 30))
                .start();

        assertThat(container.getContainerName()).isEqualTo("/orders");
        assertThat(Kafka.at("localhost:" + port).brokers()).containsExactly("1@localhost");
        assertThat(container
                        .getContainerInfo()
                        .getNetworkSettings()
                        .getPorts()
                        .getBindings()
                        .get(ExposedPort.tcp(9092)))
                .containsExactly(Ports.Binding.bindIpAndPort("127.0.0.1", port));
    }

    @Test
    void anExceptionOfALogConsumerIsAMistakeOfTheTest() {
        container
                .withLogConsumer(frame -> {
                    throw new IllegalStateException("no parser");
                })
                .start();
        TestMistakes mistakes =
                TestMistakes.of(StandIns.find(container).orElseThrow().cluster());

        AtomicReference<Throwable> failure = new AtomicReference<>();
        Wait.upTo(Duration.ofSeconds(60), "the first line").until(() -> {
            failure.set(catchThrowable(mistakes::requireNoneOutsideOfTests));
            return failure.get() != null;
        });

        assertThat(failure.get())
                .hasMessageContaining("log consumer has thrown")
                .hasRootCauseMessage("no parser");
    }

    @Test
    void consumersGetEachLineOfTheLogOnce() throws Exception {
        ToStringConsumer early = new ToStringConsumer();
        WaitingConsumer late = new WaitingConsumer();
        container.withLogConsumer(early).start();
        container.followOutput(late);

        Cluster cluster = DropIn.clusterOf(container);
        Map<String, Object> settings = Kafka.at(container.getBootstrapServers())
                .with("transactional.id", "orders")
                .settings();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", "open")).get();
            cluster.clock().advance(Duration.ofHours(1));

            late.waitUntil(frame -> frame.getUtf8String().contains("orders"), 30, TimeUnit.SECONDS);
            producer.close(Duration.ZERO);
        }
        String log = container.getLogs();
        assertThat(log).contains("Kafka Server started", "orders");
        assertThat(container.getLogs(OutputType.STDERR)).isEmpty();
        container.stop();
        assertThat(early.toUtf8String()).startsWith(log);
        late.waitUntilEnd(60, TimeUnit.SECONDS);
    }

    @Test
    void commandsOfTheDockerClientActOnTheBroker() throws Exception {
        container.start();
        DockerClient docker = container.getDockerClient();
        String id = container.getContainerId();
        Kafka kafka = Kafka.at(container.getBootstrapServers());
        kafka.send("orders", "kept");

        docker.pauseContainerCmd(id).exec();
        assertThat(DropIn.clusterOf(container).broker(1).state()).isEqualTo(NodeState.PAUSED);
        assertThat(docker.inspectContainerCmd(id).exec().getState().getPaused()).isTrue();
        docker.unpauseContainerCmd(id).exec();
        assertThat(container.getCurrentContainerInfo().getState().getStatus()).isEqualTo("running");
        docker.killContainerCmd(id).withSignal("SIGKILL").exec();
        assertThat(container.isRunning()).isFalse();
        docker.restartContainerCmd(id).exec();

        assertThat(kafka.read("orders")).containsExactly("kept");
        assertThatThrownBy(() -> docker.execCreateCmd(id)).hasMessageContaining("-Dtidemark.drop-in=false");
    }

    @Test
    void exposedPortOfJmxIsMappedAndClosed() {
        container
                .withEnv("KAFKA_JMX_PORT", "5555")
                .withEnv("KAFKA_OPTS", "-Dcom.sun.management.jmxremote")
                .addExposedPort(5555);
        container.start();

        assertThatThrownBy(() -> new Socket("127.0.0.1", container.getMappedPort(5555)).close())
                .isInstanceOf(ConnectException.class);
    }
}
