package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.dropin.DropIn;
import io.tidemark.state.NodeState;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.redpanda.RedpandaContainer;

/** Unlike the other tests, these need the drop-in. */
@Timeout(180)
class NetworkFaultsCheck {
    private final DockerClient docker = DockerClientFactory.instance().client();
    private final Network network = Network.newNetwork();
    private final KafkaContainer kafka = new KafkaContainer("apache/kafka:4.1.0").withNetwork(network);
    private final String alias = kafka.getNetworkAliases().get(0) + ":9093";

    @AfterEach
    void leavesNoContainer() {
        try (network) {
            kafka.stop();
            assertEquals(List.of(), containers());
        }
    }

    @Test
    void applicationSeesTheFaultsOfTheBroker() throws Exception {
        try (var billing = Shop.billing(network, alias).dependsOn(kafka)) {
            billing.start();
            Cluster cluster = DropIn.clusterOf(kafka);
            Shop.orderAndAwaitTheBill(kafka.getBootstrapServers(), "tea");
            assertTrue(cluster.connectedClients().contains("reader-of-orders"));
            assertEquals(
                    List.of(0, 0),
                    containers().stream().map(each -> each.getPorts().length).toList());

            docker.pauseContainerCmd(kafka.getContainerId()).exec();
            assertEquals(NodeState.PAUSED, cluster.broker(1).state());
            docker.unpauseContainerCmd(kafka.getContainerId()).exec();
            Chaos.on(cluster).kill(1);
            probe(billing, "refused " + alias);
            Chaos.on(cluster).restart(1);
            Shop.orderAndAwaitTheBill(kafka.getBootstrapServers(), "coffee");

            kafka.stop();
            kafka.start();
            String ip = kafka.getContainerInfo()
                    .getNetworkSettings()
                    .getNetworks()
                    .values()
                    .iterator()
                    .next()
                    .getIpAddress();
            String added = DropIn.clusterOf(kafka).addBroker().address("BROKER");
            probe(
                    billing,
                    String.join(
                            " ", "open", alias, kafka.getContainerName().substring(1) + ":9092", ip + ":9093", added));
        }
    }

    @Test
    void applicationReachesRedpandaAndItsRegistryInANetworkThatIsGivenById() throws Exception {
        try (var redpanda = new RedpandaContainer("redpandadata/redpanda:v24.2.4")
                        .withNetworkMode(network.getId())
                        .withListener("redpanda:19092");
                var billing = Shop.billing(network, "redpanda:19092").dependsOn(redpanda)) {
            billing.start();

            Shop.orderAndAwaitTheBill(redpanda.getBootstrapServers(), "tea");
            probe(billing, "open redpanda:8081");
        }
    }

    @Test
    void missingRelayFailsOnlyAContainerThatNamesKafka() throws Exception {
        System.setProperty("tidemark.containers.image", "No Image");
        try (var unrelated = Shop.billing(network, "localhost:1").dependsOn(kafka);
                var billing = Shop.billing(network, alias).withEnv("KAFKA", alias)) {
            unrelated.start();

            Throwable failure = assertThrows(RuntimeException.class, billing::start);
            assertTrue(Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                    .anyMatch(cause -> cause.toString().contains("tidemark.containers.image")));
        } finally {
            System.clearProperty("tidemark.containers.image");
        }
    }

    private List<Container> containers() {
        return docker.listContainersCmd()
                .withShowAll(true)
                .withNetworkFilter(List.of(network.getId()))
                .exec();
    }

    private static void probe(GenericContainer<?> from, String arguments) throws Exception {
        var result = from.execInContainer(
                ("java -cp /billing/classes " + Probe.class.getName() + " " + arguments).split(" "));
        assertEquals(0, result.getExitCode(), result.getStderr());
    }
}
