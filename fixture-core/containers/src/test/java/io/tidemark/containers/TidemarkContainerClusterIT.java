package io.tidemark.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tidemark.ClusterNode;
import io.tidemark.standalone.ClientWork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** A test that starts its containers itself. */
@Tag("slow")
@RequiresEngine
@Timeout(120)
class TidemarkContainerClusterIT {
    @Test
    void clientsInsideAndOutsideReachTheSameCluster() throws Exception {
        // docs: containers
        try (Network network = Network.newNetwork();
                TidemarkContainerCluster kafka =
                        new TidemarkContainerCluster().withBrokers(2).withNetwork(network, "kafka")) {
            kafka.start();
            sendOrder(kafka.getBootstrapServers()); // 127.0.0.1:26001,127.0.0.1:26002
            String inNetwork = kafka.getNetworkBootstrapServers(); // kafka-1:26003,kafka-2:26004
            try (GenericContainer<?> billing = billing(network, inNetwork)) {
                billing.start();

                assertThat(billing.getLogs()).contains("read: order-1");
            }
        }
        // docs: end
    }

    static void sendOrder(String bootstrapServers) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "order-1")).get();
        }
    }

    /** Returns a container that reads one record with kafka-clients and ends. */
    static GenericContainer<?> billing(Network network, String bootstrapServers) {
        GenericContainer<?> client =
                new GenericContainer<>(DockerImageName.parse(ContainerOptions.DEFAULT.image())).withNetwork(network);
        StringBuilder classPath = new StringBuilder();
        for (Class<?> type : new Class<?>[] {ReadOneRecord.class, KafkaProducer.class, Logger.class}) {
            String path = "/client/" + type.getSimpleName() + ".jar";
            client.withCopyFileToContainer(MountableFile.forHostPath(ReadOneRecord.locationOf(type)), path);
            classPath.append(path).append(':');
        }
        return client.withCommand(
                        "java", "-cp", classPath.toString(), ReadOneRecord.class.getName(), bootstrapServers, "orders")
                .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(Duration.ofSeconds(60)));
    }

    @Test
    void itsContainersCanBeChanged() {
        List<String> lines = new CopyOnWriteArrayList<>();
        List<String> names = new CopyOnWriteArrayList<>();
        try (TidemarkContainerCluster kafka = new TidemarkContainerCluster()
                .withLogConsumer(frame -> lines.add(frame.getUtf8StringWithoutLineEnding()))
                .withContainers(container -> names.add(container.getDockerImageName()))) {
            kafka.start();

            assertThat(lines).anyMatch(line -> line.startsWith("tidemark.control.port="));
            assertThat(names).hasSize(2).containsOnly(ContainerOptions.DEFAULT.image());
        }
    }

    @Test
    void showsTheClusterThatItRuns() throws Exception {
        try (TidemarkContainerCluster kafka =
                new TidemarkContainerCluster().withSettings(settings -> settings.topic("orders"))) {
            assertThatIllegalStateException()
                    .isThrownBy(kafka::getBootstrapServers)
                    .withMessageContaining("call start() first");
            kafka.start();
            kafka.start();

            assertThat(kafka.cluster().topics()).containsExactly("orders");
            assertThat(kafka.cluster().brokers()).extracting(ClusterNode::id).containsExactly(1);
            assertThatIllegalStateException()
                    .isThrownBy(kafka::getNetworkBootstrapServers)
                    .withMessageContaining("withNetwork");
            ClientWork.assertDoneAt(kafka.getBootstrapServers());
        }
    }
}
