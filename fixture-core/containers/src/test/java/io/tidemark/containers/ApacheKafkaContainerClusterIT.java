package io.tidemark.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.standalone.ClientWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

@Tag("backends")
@RequiresEngine
@RequiresKafkaImage
@Timeout(180)
class ApacheKafkaContainerClusterIT {
    @Test
    void clientsInsideAndOutsideReachApacheKafka() throws Exception {
        try (Network network = Network.newNetwork();
                TidemarkContainerCluster kafka = new TidemarkContainerCluster()
                        .withApacheKafka(ContainerOptions.APACHE_KAFKA.image())
                        .withNetwork(network, "kafka")) {
            kafka.start();
            ClientWork.assertDoneAt(kafka.getBootstrapServers());
            TidemarkContainerClusterIT.sendOrder(kafka.getBootstrapServers());
            try (GenericContainer<?> billing =
                    TidemarkContainerClusterIT.billing(network, kafka.getNetworkBootstrapServers())) {
                billing.start();

                assertThat(billing.getLogs()).contains("read: order-1");
            }
        }
    }
}
