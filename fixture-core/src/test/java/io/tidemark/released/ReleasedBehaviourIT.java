package io.tidemark.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import org.junit.jupiter.api.Test;

/** Where the commits fc9148a9 and 975964a3 contradict each other, the later one holds. Never remove a case. */
class ReleasedBehaviourIT {
    private static final String VOTERS = "1@a.invalid:9093,2@b.invalid:9093,3@c.invalid:9093";

    @Test
    void threeVotersGiveThreeBrokersUnlessTheirNumberIsSet() {
        Cluster.Builder builder = Cluster.builder().config("controller.quorum.voters", VOTERS);
        try (Cluster cluster = builder.start()) {
            assertThat(cluster.brokers()).hasSize(3);
        }
        assertThat(builder.brokers(1).spec().brokers()).isEqualTo(1);
    }

    @Test
    void resetRemovesEarlierEventsFromTheTimeline() {
        try (Cluster cluster = Cluster.builder().brokers(2).start()) {
            cluster.broker(2).kill();
            assertThat(cluster.timeline())
                    .anyMatch(event ->
                            event.kind() == Kind.FAULT && event.subject().equals("broker 2"));

            cluster.reset();

            assertThat(cluster.timeline())
                    .filteredOn(event -> event.kind() == Kind.FAULT)
                    .extracting(TimelineEvent::text)
                    .containsExactly("reset");
        }
    }
}
