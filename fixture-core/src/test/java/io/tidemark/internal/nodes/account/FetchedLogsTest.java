package io.tidemark.internal.nodes.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import org.junit.jupiter.api.Test;

class FetchedLogsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Uuid OLD = new Uuid(1, 1);
    private static final Uuid NEW = new Uuid(2, 2);

    private final FetchedLogs logs = new FetchedLogs();

    @Test
    void tellsTopicsAndLeadersApartByTheFetch() {
        logs.onFetch(at(10), ORDERS, OLD, 4);
        logs.onFetch(at(20), ORDERS, NEW, 0);
        logs.onFetch(at(30), ORDERS, NEW, 1);

        assertThat(epochAt(15)).isEqualTo(-1);
        assertThat(epochAt(25)).isEqualTo(0);
        assertThat(epochAt(35)).isEqualTo(1);
    }

    @Test
    void emptyLogShowsANewTopicToAClientWithoutTopicIds() {
        logs.onFetch(at(10), ORDERS, Uuid.ZERO, -1);
        logs.onEmptyLog(at(20), ORDERS);

        assertThat(epochAt(15)).isEqualTo(-1);
        assertThat(epochAt(25)).isEqualTo(Integer.MAX_VALUE);
    }

    private int epochAt(long nanos) {
        return logs.newestLeaderEpoch(at(nanos), ORDERS, NEW.toString());
    }

    private static When at(long nanos) {
        return new When(0, nanos);
    }
}
