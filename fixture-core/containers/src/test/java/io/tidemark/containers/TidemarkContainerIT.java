package io.tidemark.containers;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports.Binding;
import io.tidemark.Cluster;
import io.tidemark.standalone.ClientWork;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.Network;

/** One node in one container, without JUnit support. */
@RequiresEngine
@Timeout(120)
class TidemarkContainerIT {
    @Test
    void clientsAndAssertionsUseIt() throws Exception {
        try (Network network = Network.newNetwork();
                TidemarkContainer kafka = new TidemarkContainer()
                        .withConfig("num.partitions", "3")
                        .withNetwork(network)
                        .withNetworkAliases("kafka")) {
            kafka.start();

            ClientWork.assertDoneAt(kafka.getBootstrapServers());
            send(kafka, "order-1");

            try (Cluster cluster = Cluster.builder()
                    .bootstrapServers(kafka.getBootstrapServers())
                    .start()) {
                assertThat(cluster.topic("orders")).hasPartitions(3).hasValues("order-1");
            }
            assertThat(kafka.getNetworkBootstrapServers()).isEqualTo("kafka:9093");
            assertThat(kafka.getLogs()).contains("NETWORK://kafka:9093");
            assertThat(kafka.getContainerInfo()
                            .getNetworkSettings()
                            .getPorts()
                            .getBindings()
                            .get(new ExposedPort(9092)))
                    .extracting(Binding::getHostIp)
                    .containsExactly(EngineHost.find().publishAddress());
        }
    }

    /** The build sets the variable TESTCONTAINERS_REUSE_ENABLE. */
    @Test
    void theNextTestReusesIt() throws Exception {
        TidemarkContainer first = new TidemarkContainer().withReuse(true);
        first.start();
        send(first, "order-1");

        try (TidemarkContainer next = new TidemarkContainer().withReuse(true)) {
            next.start();

            assertThat(next.getContainerId()).isEqualTo(first.getContainerId());
            assertThat(next.getBootstrapServers()).isEqualTo(first.getBootstrapServers());
            send(next, "order-2");
            assertThatIllegalStateException().isThrownBy(next::getNetworkBootstrapServers);
        }
    }

    private static void send(TidemarkContainer kafka, String order) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.getBootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", order)).get();
        }
    }
}
