package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.requests.ClientFault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the faults of {@link KillTest} that leave the application running, and the kills of processes. */
@Timeout(900)
@Execution(ExecutionMode.CONCURRENT)
class KillTestFaultsIT {
    @TempDir
    Path folder;

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"LOSE_ANSWER", "RETRIABLE_ERROR", "REBALANCE", "MOVE_COORDINATOR", "MOVE_LEADER"})
    void transactionsSurviveFault(ClientFault fault) throws Exception {
        assertSurvives(fault, "PRODUCE 1", "TXN_OFFSET_COMMIT 1", "END_TXN 1");
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"ABORTED_TRANSACTION", "SLOW_REQUEST", "ORDERLY_STOP", "NEW_MEMBER", "LEADER_CRASH"})
    void transactionsSurviveFaultOfASend(ClientFault fault) throws Exception {
        assertSurvives(fault, "PRODUCE 1");
    }

    private static void assertSurvives(ClientFault fault, String... requests) throws Exception {
        try (Cluster cluster =
                Cluster.builder().brokers(3).topic("orders").topic("bills").start()) {
            KillVerdict verdict = KillTest.on(cluster)
                    .client("billing")
                    .faults(fault)
                    .sameRecordsIn("bills")
                    .timeLimit(Duration.ofMinutes(10))
                    .verdict(application -> KillTestIT.bill(cluster, application, KillTestIT::copyInTransactions));

            verdict.assertHolds();
            assertThat(verdict.kills())
                    .as(verdict.report())
                    .containsAll(Stream.of(requests)
                            .map(request -> fault + " at " + request)
                            .toList());
        }
    }

    @Tag("slow")
    @Test
    void processThatCommitsBeforeItWritesIsFound() throws Exception {
        KillVerdict verdict = killProcess("commit-first");

        assertThat(verdict.findings())
                .as(verdict.report())
                .isNotEmpty()
                .allSatisfy(finding -> assertThat(finding).hasMessageStartingWith("killed after OFFSET_COMMIT"));
    }

    @Tag("slow")
    @Test
    @Tag("long")
    void processThatCommitsAfterItHasWrittenHolds() throws Exception {
        KillVerdict verdict = killProcess("commit-last").assertHolds();

        assertThat(verdict.kills()).containsExactly("killed before OFFSET_COMMIT 1", "killed after OFFSET_COMMIT 1");
    }

    private KillVerdict killProcess(String mode) throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            return KillTest.on(cluster).timeLimit(Duration.ofMinutes(10)).verdict(application -> {
                Path bills = Files.createTempFile(folder, "bills", "");
                Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
                producer.send(new ProducerRecord<>("orders", "order-0")).get();
                application.startPipeline(instance -> Pipeline.process(
                        FileBilling.class, instance.bootstrapServers(), "orders", "billing", bills.toString(), mode));
                cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofMinutes(3));
                await("the bill")
                        .atMost(Duration.ofSeconds(20))
                        .until(() -> Files.readAllLines(bills).equals(List.of("order-0")));
            });
        }
    }

    @Test
    void refusesOtherFaultsWithoutClientId() {
        try (Cluster cluster = Cluster.builder().start()) {
            assertThatThrownBy(() ->
                            KillTest.on(cluster).faults(ClientFault.REBALANCE).verdict(application -> {}))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("need the client.id");
        }
    }
}
