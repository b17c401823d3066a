package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.internal.nodes.backends.process.JvmProcess;
import io.tidemark.settings.BackendType;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that need a JVM of their own: one that a breakpoint freezes, and one that prefers IPv6. */
@Tag("long")
@Timeout(180)
class OtherJvmIT {
    @TempDir
    private Path folder;

    private void assertPasses(Class<?> program, String... options) throws Exception {
        JvmProcess process = JvmProcess.start(
                new JvmCommand(
                                "the test",
                                folder,
                                JvmCommand.pathsOfThisJvm(),
                                JvmCommand.NODE_OPTIONS,
                                program.getName(),
                                List.of())
                        .withOptions(options),
                line -> {});
        try {
            assertThat(process.exit().get()).as(process::describeExit).isZero();
        } finally {
            process.kill();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "It has no signal that freezes a process")
    void noTimeoutOfTheFixtureCountsTheTimeAtABreakpoint() throws Exception {
        assertPasses(Frozen.class);
    }

    /** Stands still for longer than the lag limit, a transaction and an assertion allow. */
    static final class Frozen {
        private Frozen() {}

        public static void main(String[] arguments) throws Exception {
            try (Cluster cluster = Cluster.builder()
                            .brokers(3)
                            .config("replica.lag.time.max.ms", "15000")
                            .config("transaction.abort.timed.out.transaction.cleanup.interval.ms", "100")
                            .topic("orders")
                            .topic("bills")
                            .start();
                    Chaos chaos = Chaos.on(cluster)) {
                PartitionHandle orders = cluster.partition("orders", 0);
                Producer<String, String> billing = cluster.clients()
                        .producer(
                                String.class,
                                String.class,
                                Map.of("transactional.id", "billing", "transaction.timeout.ms", "15000"));
                billing.initTransactions();
                billing.beginTransaction();
                billing.send(new ProducerRecord<>("bills", "bill")).get();
                chaos.replicationOf(3).partition("orders", 0).stall();
                CompletableFuture<Void> waiting = CompletableFuture.runAsync(() ->
                        assertThat(orders).eventually(Duration.ofSeconds(15)).hasHighWatermark(1));
                cluster.clients()
                        .producer(String.class, String.class, Map.of("acks", "1"))
                        .send(new ProducerRecord<>("orders", "order"))
                        .get();

                new ProcessBuilder("sh", "-c", "kill -STOP $PPID; sleep 24; kill -CONT $PPID")
                        .start()
                        .waitFor();

                await("the next checks of the brokers")
                        .during(Duration.ofSeconds(2))
                        .untilAsserted(() -> assertThat(orders).hasFullIsr().hasHighWatermark(0));
                billing.commitTransaction();
                chaos.heal();
                waiting.get();
            }
        }
    }

    @Test
    void localhostIsReachedIfTheJvmPrefersIpv6() throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null, "The machine has no IPv6");
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n::1 localhost\n");

        assertPasses(OnLocalhost.class, "-Djava.net.preferIPv6Addresses=true", "-Djdk.net.hosts.file=" + hosts);
    }

    static final class OnLocalhost {
        private OnLocalhost() {}

        public static void main(String[] arguments) throws Exception {
            for (BackendType backend : List.of(BackendType.IN_JVM, BackendType.PROCESSES)) {
                try (Cluster cluster = Cluster.builder()
                                .backend(backend)
                                .brokers(2)
                                .combined(true)
                                .config("listeners", "PLAINTEXT://localhost:0")
                                .topic("orders")
                                .start();
                        Chaos chaos = Chaos.on(cluster)) {
                    assertThat(cluster.bootstrapServers()).startsWith("localhost:");
                    chaos.kill(2).heal().stallReplication(2);
                    cluster.clients()
                            .producer(String.class, String.class, Map.of("acks", "1"))
                            .send(new ProducerRecord<>("orders", "one"))
                            .get();
                    assertThat(cluster.partition("orders", 0)).hasHighWatermark(0);
                    chaos.heal();
                    assertThat(cluster.partition("orders", 0)).hasFullIsr().hasHighWatermark(1);
                }
            }
        }
    }
}
