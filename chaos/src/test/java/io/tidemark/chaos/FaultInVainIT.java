package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.state.TimelineEvent;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Faults that set a state, and have nothing to act on. Broker 1 leads, broker 2 follows, and broker 3 has no replica. */
class FaultInVainIT {
    private final Cluster cluster = Cluster.builder()
            .brokers(3)
            .topic("orders", topic -> topic.replicas(0, 1, 2))
            .start();

    @AfterEach
    void close() {
        cluster.close();
    }

    private void fails(String reason, Consumer<Chaos> test) {
        Chaos chaos = Chaos.on(cluster);
        test.accept(chaos);
        assertThatThrownBy(chaos::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("could not happen: ", reason, "maybe()");
    }

    private void passes(Consumer<Chaos> test) {
        Chaos chaos = Chaos.on(cluster);
        test.accept(chaos);
        assertThatCode(chaos::close).doesNotThrowAnyException();
    }

    @Test
    void aFaultWithoutATargetFailsTheTest() {
        fails("The followers of orders-0 are [2]", chaos -> chaos.stallReplication(1));
        fails(
                "The followers of orders-0 are [2]",
                chaos -> chaos.replicationOf(3).topic("orders").stall());
        fails(
                "has not reached offset 5",
                chaos -> chaos.replicationOf(2).topic("orders").stallAt(5));
        fails("[2, 3] have no partition in common", chaos -> chaos.cut(2, 3));
        fails("[1, 3] have no partition in common", chaos -> chaos.between(1, 3).delay(Duration.ofMillis(1)));
        fails("coordinates no transactional id", chaos -> chaos.holdMarkers(1));
        fails("node 3 has no replica of orders-0", chaos -> chaos.disk(3).failReads("orders", 0));
        cluster.createTopic("single", topic -> topic.replicas(0, 3));
        fails("single-0 has no follower", chaos -> chaos.holdHighWatermark("single", 0));
        fails(
                "no partition had a second replica",
                chaos -> chaos.kill(2).leadership().shuffle());

        assertThat(cluster.timeline())
                .filteredOn(event -> event.kind() == TimelineEvent.Kind.WARNING)
                .anyMatch(event -> event.text().startsWith("holds nothing back now"));
    }

    @Test
    void aStalledLeaderIsNoFollowerAfterItsKill() {
        fails("follows none", chaos -> chaos.stallReplication(1).kill(1).heal());
    }

    @Test
    void anIdleInternalTopicIsNoTargetOfAStall() {
        cluster.transactions()
                .open("bills", cluster.partition("orders", 0), "bill")
                .commit();
        cluster.createTopic("single", topic -> topic.replicas(0, 3));
        int coordinator = cluster.transaction("bills").coordinator();
        assertThat(cluster.transaction("bills")).eventually().hasState("CompleteCommit");

        fails(
                "follows none",
                chaos -> chaos.stallReplication(3).linkFaults().get(0).awaitTriggered(Duration.ofSeconds(30)));
        passes(chaos -> chaos.holdMarkers(coordinator));
    }

    @Test
    void aFaultThatHasATargetNeedsNoTrigger() {
        passes(chaos -> chaos.stallReplication(2));
        passes(chaos -> chaos.holdHighWatermark("orders", 0));
        passes(chaos -> chaos.cut(1, 2));
        passes(chaos -> chaos.disk(2).failReads("orders", 0));
    }

    @Test
    void aFaultMayBeOptionalOrBePutOnAllCandidates() {
        passes(chaos -> chaos.stallReplication(1).maybe());
        passes(chaos -> chaos.replicationOf(1).topic("orders").stall().maybe());
        passes(chaos -> chaos.stallReplication(1).stallReplication(2).stallReplication(3));
        passes(chaos -> chaos.cut(1, 3).cut(1, 2));
        passes(chaos ->
                cluster.brokers().forEach(broker -> chaos.disk(broker.id()).failReads("orders", 0)));
    }

    @Test
    void aLaterElectionGivesAStallItsTarget() {
        passes(chaos -> chaos.stallReplication(1).leadership().elect("orders", 0, 2));
    }

    @Test
    void aChaosThatOutlivesItsClusterKnowsTheLastState() {
        Chaos later = Chaos.on(cluster);
        later.replicationOf(1).topic("orders").stall();
        Chaos never = Chaos.on(cluster).stallReplication(3);
        cluster.leadership().elect("orders", 0, 2);
        cluster.close();

        assertThatCode(later::close).doesNotThrowAnyException();
        assertThatThrownBy(never::close).hasMessageContaining("stallReplication(3) could not happen");
    }

    @Test
    void aStallWithoutAChaosFailsTheCloseOfItsCluster() {
        cluster.links().stallReplication(1).maybe().heal();
        cluster.links().stallReplication(3);

        assertThatThrownBy(cluster::close)
                .hasMessageContaining("[stallReplication(3)] could not happen")
                .hasMessageNotContaining("stallReplication(1)");
    }
}
