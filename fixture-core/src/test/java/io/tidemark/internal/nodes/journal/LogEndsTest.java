package io.tidemark.internal.nodes.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.types.TopicPartition;
import org.junit.jupiter.api.Test;

class LogEndsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final LogEnds ends = new LogEnds();

    @Test
    void replacedLeaderThatStillAppendsDoesNotCount() {
        ends.onReplica(1, ORDERS, true, 5);
        ends.onReplica(2, ORDERS, true, 5);
        ends.onReplica(2, ORDERS, true, 7);
        ends.onReplica(1, ORDERS, true, 9);
        LogEnds.Mark mark = ends.mark();
        ends.onReplica(1, ORDERS, false, 5);

        assertThat(mark.firstOffset(ORDERS)).isEqualTo(7);
    }

    @Test
    void leaderThatWasKilledCountsWhenItLeadsAgain() {
        ends.onReplica(1, ORDERS, true, 5);
        ends.onReplica(2, ORDERS, true, 7);
        LogEnds.Mark mark = ends.mark();
        ends.forgetLeader(1);
        ends.onReplica(1, ORDERS, true, 5);

        assertThat(mark.firstOffset(ORDERS)).isEqualTo(5);
    }
}
