package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.state.TimelineEvent;
import org.junit.jupiter.api.Test;

class StallHintIT {
    @Test
    void onlyAStallOfABrokerThatFollowsNothingGetsAHintAndNoneFailsTheTest() {
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .topic("orders", topic -> topic.replicas(0, 1, 2))
                        .start();
                Chaos chaos = Chaos.on(cluster)) {
            chaos.stallReplication(1).stallReplication(2);
            chaos.replicationOf(2).topic("orders").stall();
            chaos.replicationOf(3).partition("orders", 0).stall();
            chaos.holdHighWatermark("orders", 0);

            assertThat(cluster.timeline())
                    .filteredOn(event -> event.kind() == TimelineEvent.Kind.WARNING)
                    .allMatch(event -> event.text().contains("The followers of orders-0 are [2]"))
                    .extracting(TimelineEvent::subject)
                    .containsExactly("stall of replication to broker [1]", "stall of replication to broker [3]");
        }
    }
}
