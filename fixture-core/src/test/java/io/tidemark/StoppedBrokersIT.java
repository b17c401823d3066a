package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.tidemark.state.NodeState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoppedBrokersIT {
    private static final String STOPPED = "tidemark.brokers.stopped";

    @Test
    void brokersAreDownAfterTheStartAndAfterAResetButNotAfterHealing() {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .config(STOPPED, "1, 3")
                .topic("orders", topic -> topic.replicas(0, 1, 2, 3))
                .start()) {
            assertOnlyTheSecondRuns(cluster);

            cluster.heal();
            assertThat(cluster.brokers()).extracting(ClusterNode::state).containsOnly(NodeState.RUNNING);

            cluster.reset();
            assertOnlyTheSecondRuns(cluster);
        }
    }

    private static void assertOnlyTheSecondRuns(Cluster cluster) {
        assertThat(cluster.brokers())
                .extracting(ClusterNode::state)
                .containsExactly(NodeState.STOPPED, NodeState.RUNNING, NodeState.STOPPED);
        assertThat(cluster.partition("orders", 0).leader()).isEqualTo(2);
    }

    @Test
    @Tag("slow")
    void aWholeClusterOfCombinedNodesCanBeDown() {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .controllers(3)
                .combined(true)
                .config(STOPPED, "1,2,3")
                .topic("orders")
                .start()) {
            assertThat(cluster.brokers()).extracting(ClusterNode::state).containsOnly(NodeState.STOPPED);

            cluster.heal();
            assertThat(cluster.brokers()).extracting(ClusterNode::state).containsOnly(NodeState.RUNNING);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "1001", "1;2", "1,"})
    void onlyBrokersOfTheClusterCanBeNamed(String ids) {
        assertThatIllegalArgumentException()
                .isThrownBy(Cluster.builder().config(STOPPED, ids)::start)
                .withMessageContaining("[" + ids + "]; expected some of the brokers [1]");
    }
}
