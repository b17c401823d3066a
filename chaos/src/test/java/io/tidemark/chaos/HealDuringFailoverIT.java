package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class HealDuringFailoverIT {
    @Test
    void thePreferredLeaderReturnsWheneverTheControllerEndsDuringTheHeal() {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .config("broker.session.timeout.ms", "3000")
                .topic("orders", topic -> topic.replicas(0, 1, 2, 3))
                .start()) {
            for (long micros = 0; micros < 4_000; micros += 40) {
                long delayNanos = micros * 1_000;
                Chaos chaos = Chaos.on(cluster);
                chaos.leadership().elect("orders", 0, 3);
                CompletableFuture<Void> failover = CompletableFuture.runAsync(
                        () -> {
                            LockSupport.parkNanos(delayNanos);
                            Chaos.on(cluster).kill(1001).heal();
                        },
                        task -> new Thread(task).start());
                chaos.heal();
                failover.join();

                assertThat(cluster.partition("orders", 0)).hasLeader(1);
            }
        }
    }
}
