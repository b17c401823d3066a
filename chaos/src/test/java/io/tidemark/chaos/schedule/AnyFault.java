package io.tidemark.chaos.schedule;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.backend.Capability;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.DeclaredFault;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.settings.BackendType;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the tables of {@code faults.md} on one backend: what holds on the line after each fault, and after the heal. A
 * backend that lacks a fault must refuse it with the name of the capability.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class AnyFault {
    private Cluster cluster;

    protected abstract BackendType backend();

    /** Returns faults of broker 2 and of its link to the leader. Each is combined with each other one, in both orders. */
    protected List<String> faultsToPair() {
        return List.of("kill 2", "pause 2", "refuseConnections 2", "cut 1 2", "failWrites 2");
    }

    /** Returns the ways in which the leader ends after each kind of stall. */
    protected List<String> endsOfLeader() {
        return List.of("kill 1");
    }

    @BeforeAll
    protected void start() {
        cluster = Cluster.builder()
                .brokers(3)
                .racks("a", "b", "c")
                .backend(backend())
                .topic(
                        "orders",
                        topic -> topic.replicas(0, 1, 2, 3)
                                .replicas(1, 1, 2, 3)
                                .config("message.timestamp.type", "LogAppendTime"))
                .start();
    }

    @AfterAll
    protected void close() {
        cluster.close();
    }

    private void check(Consumer<FaultTrial> row) {
        try (Chaos chaos = Chaos.on(cluster)) {
            FaultTrial trial = new FaultTrial(cluster, chaos);
            trial.commit("before");
            try {
                row.accept(trial);
            } catch (UnsupportedByBackendException e) {
                Set<Capability> present = EnumSet.copyOf(backend().create().capabilities());
                if (System.getenv("TIDEMARK_TEST_REMOTE_ENGINE") != null) {
                    present.remove(Capability.FILES);
                }
                assertThat(Capability.values())
                        .as(e.getMessage())
                        .anyMatch(named ->
                                !present.contains(named) && e.getMessage().contains("Cannot use " + named));
            }
            chaos.heal();
            trial.isHealed();
        } finally {
            cluster.reset();
        }
    }

    @ParameterizedTest
    @EnumSource(FaultType.class)
    protected void holdsOnTheNextLine(FaultType type) {
        check(FaultTable.rowOf(type));
    }

    protected Stream<Arguments> stallsAndEnds() {
        String stall = "stallReplication 2; stallReplication 3";
        return Stream.concat(
                Stream.of(stall, "holdHighWatermark orders 0", "cutOneWay 1 2; cut 1 3", "split 1/2,3")
                        .flatMap(each -> endsOfLeader().stream().map(end -> Arguments.of(each, end))),
                // The followers run again before they learn of an election.
                Stream.of(Arguments.of(stall, "killSilently 1"), Arguments.of(stall + "; pause 2", "killSilently 1")));
    }

    @ParameterizedTest
    @MethodSource("stallsAndEnds")
    protected void whatOnlyTheLeaderHadEndsWithIt(String stall, String end) {
        check(trial -> {
            trial.play(stall);
            trial.leads(1);
            trial.play(end + "; heal");
            assertThat(cluster.topic("orders")).hasValues("before");
        });
    }

    protected Stream<Arguments> pairs() {
        return faultsToPair().stream()
                .flatMap(first -> faultsToPair().stream()
                        .filter(second -> !second.equals(first))
                        .map(second -> Arguments.of(first, second)));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    protected void twoFaultsHoldTogether(String first, String second) {
        check(trial -> {
            trial.play(first);
            try {
                trial.play(second);
            } catch (IllegalStateException e) {
                assertThat(e).hasMessageMatching("Cannot .* broker 2: it is \\[(killed|stopped|paused|failed)].*");
            }
            if (Stream.of(first, second)
                    .allMatch(step -> step.matches("(refuse|slow|skew|isolateFrom|maybe holdM).*"))) {
                trial.leads(1);
            } else {
                trial.onlyBroker3Replicates();
            }
            if (first.startsWith("refuse") || (second.startsWith("refuse") && !first.startsWith("pause"))) {
                assertThatThrownBy(() -> trial.write(2, "refused")).hasMessageContaining("gave no answer");
            }
        });
    }

    @Test
    protected void twoStallsHoldInOneFetch() {
        check(trial -> {
            trial.play("stallPartition 2 orders 1; stallPartition 2 orders 0");
            cluster.broker(1).send(FaultTrial.produce(1, "other").setAcks((short) 1));
            trial.onlyBroker3Replicates();
            DeclaredFault first = trial.chaos().declared().get(0);
            long fetches = first.triggerCount();
            FaultTrial.until("more fetches", () -> first.triggerCount() > fetches + 2);
            assertThat(trial.valuesOn(2)).containsExactly("before");
        });
    }

    @Test
    protected void aTransactionEndsWithItsChaos() {
        check(trial -> {
            trial.chaos().openTransaction("payments", trial.orders(), "open");
            trial.play("stallReplication 2; heal");
            assertThat(trial.orders()).hasOpenTransactions(1);
            trial.chaos().close();
            assertThat(trial.orders()).hasNoOpenTransactions().hasLastStableOffset(3);
            assertThat(cluster.topic("orders")).readCommitted().hasValues("before");
        });
    }
}
