package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.requests.RequestFault;
import io.tidemark.settings.HeldReplicas;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The number of requests that change leaders and replicas does not grow with the partitions. */
class ManyLeadersIT {
    private static final int PARTITIONS = 30;
    /** A request may be repeated if the controllers elect another leader. */
    private static final long MAX_REQUESTS = PARTITIONS / 3;

    @Test
    void allLeadersChangeWithAFewRequests() {
        try (Cluster cluster = start()) {
            List<PartitionState> before = cluster.partitions();
            RequestFault forwarded = countForwarded(cluster);

            assertThat(cluster.leadership().shuffle(1)).isEqualTo(PARTITIONS);

            assertThat(cluster.partitions()).zipSatisfy(before, (now, then) -> {
                assertThat(now.leader()).isPresent().isNotEqualTo(then.leader());
                assertThat(now.replicaIds()).isEqualTo(then.replicaIds());
            });

            cluster.leadership().electPreferred();

            assertThat(cluster.partitions())
                    .zipSatisfy(before, (now, then) -> assertThat(now.leader()).isEqualTo(then.leader()));
            assertThat(forwarded.triggerCount()).isBetween(2L, 2 * MAX_REQUESTS);
        }
    }

    @Test
    void allReplicasOfABrokerMoveWithAFewRequests() {
        try (Cluster cluster = start()) {
            RequestFault forwarded = countForwarded(cluster);

            cluster.removeBroker(3, HeldReplicas.MOVE);

            assertThat(cluster.partitions())
                    .hasSize(PARTITIONS)
                    .allSatisfy(state -> assertThat(state.isr()).containsExactlyInAnyOrder(1, 2));
            assertThat(forwarded.triggerCount()).isBetween(1L, MAX_REQUESTS);
        }
    }

    /** With several controllers, a broker forwards the fixture's requests, so that a rule sees them. */
    private static Cluster start() {
        return Cluster.builder()
                .brokers(3)
                .controllers(3)
                .topic("orders", topic -> topic.partitions(PARTITIONS / 2).replicationFactor(2))
                .topic("bills", topic -> topic.partitions(PARTITIONS / 2).replicationFactor(2))
                .start();
    }

    private static RequestFault countForwarded(Cluster cluster) {
        return cluster.requests().fromNodes().on("ENVELOPE").delay(Duration.ofMillis(1));
    }
}
