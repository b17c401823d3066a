package io.tidemark.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

/** An application in a container, and brokers in the JVM of the test. */
@Tag("slow")
@RequiresEngine
@Timeout(120)
class BrokersOnHostContainerIT {
    @Test
    void aContainerReadsFromTheBrokerThatLeads() throws Exception {
        try (Network network = Network.newNetwork();
                Cluster cluster = Cluster.builder()
                        .brokers(2)
                        .advertisedListener("DOCKER://host.docker.internal:0")
                        .topic("orders", topic -> topic.replicas(0, 2))
                        .start();
                GenericContainer<?> billing = TidemarkContainerClusterIT.billing(
                        network, cluster.broker(1).address("DOCKER"))) {
            TidemarkContainerClusterIT.sendOrder(cluster.bootstrapServers());

            billing.withExtraHost("host.docker.internal", "host-gateway").start();

            assertThat(billing.getLogs()).contains("read: order-1");
        }
    }
}
