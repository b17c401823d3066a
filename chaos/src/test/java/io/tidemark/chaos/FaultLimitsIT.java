package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What kills, heals and the end of a {@link Chaos} do when other faults are in their way. */
@Timeout(120)
class FaultLimitsIT extends ThreeBrokers {
    static Stream<Arguments> obstacles() {
        return Stream.of(
                obstacle("killed", chaos -> chaos.kill(1001)),
                obstacle("paused", chaos -> chaos.pause(1001)),
                obstacle("isolated", chaos -> chaos.isolate(1001)),
                obstacle("refusing", chaos -> chaos.refuseConnections(1001)),
                obstacle("cut off", chaos -> chaos.between(2, 1001).cutOff()),
                obstacle("failing", chaos -> chaos.disk(1001).failWrites()));
    }

    private static Arguments obstacle(String name, Consumer<Chaos> fault) {
        return Arguments.of(name, fault);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("obstacles")
    void aKillDoesNotWaitForAControllerThatIs(String name, Consumer<Chaos> fault) {
        topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            fault.accept(chaos);
            chaos.kill(1);
            assertNoWaitWasGivenUp(cluster);
        }
    }

    private static void assertNoWaitWasGivenUp(Cluster cluster) {
        assertThat(cluster.timeline().toString()).contains("killed").doesNotContain("had not finished its failover");
    }

    @Test
    void aPartitionWithoutAnEligibleReplicaIsOfflineAfterTheKill() {
        String topic = cluster.createTopic(settings -> settings.replicas(0, 2));
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.kill(2);
            assertThat(cluster.partition(topic, 0)).hasNoLeader();
            assertNoWaitWasGivenUp(cluster);
        }
    }

    @Test
    void allCombinedNodesAreKilledAndHealed() {
        try (Cluster combined = Cluster.builder()
                        .brokers(3)
                        .controllers(3)
                        .combined(true)
                        .topic("orders", topic -> topic.replicas(0, 1, 2, 3))
                        .start();
                Chaos chaos = Chaos.on(combined)) {
            int active = combined.controller().id();
            chaos.kill(active);
            assertThat(combined.partition("orders", 0).isr()).hasSize(2).doesNotContain(active);
            chaos.kill(active % 3 + 1).kill((active + 1) % 3 + 1).heal();
            assertThat(combined.partition("orders", 0)).hasFullIsr();
            assertNoWaitWasGivenUp(combined);
        }
    }

    @Test
    void aStateNeedsNoTriggerUnlessItsPartitionDoesNotExist() {
        String topic = topic();
        Chaos chaos = Chaos.on(cluster);
        chaos.holdHighWatermark(topic, 0);
        chaos.disk(2).failWrites(topic, 0);
        chaos.replicationOf(2).topic("mistyped").stall();

        assertThatThrownBy(chaos.activeFaults().declared()::requireTriggered)
                .hasMessageContainingAll("A fault was never", "mistyped could not happen", "was in force");
        chaos.close();
    }

    @Test
    void onlyItsOwnTransactionsEndWithAChaos() {
        PartitionHandle partition = cluster.partition(topic(), 0);
        OpenTransaction successor;
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.orphanTransaction(partition, "orphan");
            chaos.openTransaction("done", partition, "committed").commit();
            chaos.openTransaction("taken", partition, "fenced");
            successor = cluster.transactions().open("taken", partition, "successor");
        }
        assertThat(partition).hasOpenTransactions(1).hasLastStableOffset(successor.firstOffset());
        assertThat(cluster.topic(partition.topic())).readCommitted().hasValues("committed");
        successor.commit();
    }

    @Test
    void aTransactionThatCannotBeAbortedEndsWithTheHealOfTheCluster() {
        PartitionHandle partition = cluster.partition(topic(), 0);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.openTransaction("stuck", partition, "open");
            cluster.brokers().forEach(ClusterNode::kill);
        }
        cluster.heal();
        assertThat(partition).hasNoOpenTransactions();
    }

    @Test
    void aFailedAssertionOnTheIsrSaysHowNotToWait() {
        PartitionHandle partition = cluster.partition(topic(), 0);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.stallReplication(3);
            assertThatThrownBy(() -> assertThat(partition).hasIsr(1, 2))
                    .hasMessageContainingAll("replica.lag.time.max.ms", "cluster.clock().advance(");
            chaos.kill(3);
            assertThatThrownBy(() -> assertThat(partition).hasIsr(1, 2, 3)).hasMessageNotContaining("replica.lag");
        }
    }
}
