package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.settings.BackendType;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Limits that a test sets for its clients do not stop replication. */
@Timeout(60)
class ReplicationLinksIT {
    private static Cluster.Builder builder() {
        return Cluster.builder().backend(BackendType.IN_JVM).brokers(3).topic("orders");
    }

    @Test
    void followersInTheJvmOfTheirLeaderUseNoneOfItsConnections() throws Exception {
        // A producer opens up to two connections to a broker, so none is left for the followers.
        try (Cluster cluster =
                builder().config("listener.name.plaintext.max.connections", "2").start()) {
            write(cluster, 1);

            assertThat(cluster.partition("orders", 0)).hasIsr(1, 2, 3).hasHighWatermark(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFollowerCatchesUpWithAResponseAboveTheLimitForRequests(boolean isInMemory) throws Exception {
        try (Cluster cluster = builder()
                .config("socket.request.max.bytes", "2000")
                .config("tidemark.replica.fetch.in.memory.enable", String.valueOf(isInMemory))
                .start()) {
            int follower = cluster.partition("orders", 0).leader() % 3 + 1;
            cluster.broker(follower).stop();
            write(cluster, 10);

            cluster.broker(follower).restart();

            assertThat(cluster.partition("orders", 0)).eventually().hasIsr(1, 2, 3);
        }
    }

    /** Writes records of 1,000 bytes, each in a request of its own. */
    private static void write(Cluster cluster, int records) throws Exception {
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("acks", "all"));
        for (int record = 0; record < records; record++) {
            producer.send(new ProducerRecord<>("orders", "x".repeat(1_000))).get();
        }
    }
}
