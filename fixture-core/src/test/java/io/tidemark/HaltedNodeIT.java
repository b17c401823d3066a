package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.errors.ClusterException;
import io.tidemark.settings.BackendType;
import io.tidemark.state.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the waiting calls of a cluster in which a node has halted. */
@Timeout(120)
class HaltedNodeIT {
    private static final Duration FOREVER = Duration.ofMinutes(3);

    @ParameterizedTest
    @EnumSource(names = {"IN_JVM", "PROCESSES"})
    void waitsFailWithTheReasonOfAHaltUnlessADiskFaultHasCausedIt(BackendType backend) throws IOException {
        try (Cluster cluster = Cluster.builder()
                .backend(backend)
                .brokers(1)
                .startTimeout(FOREVER)
                .topic("orders")
                .start()) {
            ClusterNode broker = cluster.broker(1);
            PartitionHandle orders = cluster.partition("orders", 0);
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
            producer.partitionsFor("orders");
            broker.disk().failWrites("orders", 0);
            var _ = producer.send(new ProducerRecord<>("orders", "value"));
            assertThat(orders).eventually().hasNoLeader();
            assertThat(broker.state()).isEqualTo(NodeState.FAILED);
            cluster.requireNoHalt();
            producer.close(Duration.ZERO);
            cluster.heal();

            broker.disk().slow(Duration.ofMillis(1));
            Path obstacle = Files.createFile(broker.logDirectory().resolve("blocked-0"));

            List<ThrowingCallable> waits = List.of(
                    () -> cluster.createTopic("blocked", topic -> {}),
                    () -> cluster.awaitHealthy(FOREVER),
                    () -> broker.awaitReady(FOREVER),
                    () -> orders.awaitIsr(FOREVER, 1, 2),
                    () -> assertThat(orders).eventually(FOREVER).hasHighWatermark(5),
                    () -> cluster.requests().hold().awaitTriggered(1_000, FOREVER));
            for (ThrowingCallable wait : waits) {
                assertThatThrownBy(wait)
                        .isInstanceOf(ClusterException.class)
                        .hasMessageContainingAll("broker 1 has halted by itself", obstacle.toString());
            }

            Files.delete(obstacle);
            cluster.heal();
            assertThat(cluster.partition("blocked", 0)).eventually().hasLeader(1);
        }
    }
}
