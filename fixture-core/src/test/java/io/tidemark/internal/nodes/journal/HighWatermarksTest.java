package io.tidemark.internal.nodes.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.types.TopicPartition;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HighWatermarksTest {
    private final HighWatermarks watermarks = new HighWatermarks(new AtomicInteger(Integer.MAX_VALUE));

    @Test
    void lowerValueOfANewLeaderHidesNothing() {
        watermarks.add(10, 5);
        watermarks.add(20, 3);
        watermarks.add(30, 8);

        assertThat(watermarks.highest(0, 9)).hasValue(0);
        assertThat(watermarks.highest(0, 29)).hasValue(5);
        assertThat(watermarks.highest(15, 29))
                .as("of a topic that was created again")
                .hasValue(3);
    }

    @Test
    void droppedTimesAreUnknownAlsoInTheFile() {
        for (int ms = 0; ms < 50_000; ms++) {
            watermarks.add(ms, 2L * ms);
        }

        HighWatermarks read = HighWatermarks.of(watermarks.toBytes());

        assertThat(read.highest(0, 100)).isEmpty();
        assertThat(read.highest(0, 45_000)).hasValue(90_000);
    }

    @Test
    void manyBusyPartitionsShareAFewMegabytesAndKeepTheirNewestValues() {
        ClusterJournal journal = new ClusterJournal(() -> 0);
        long bytes = 0;
        for (int partition = 0; partition < 200; partition++) {
            HighWatermarks busy = journal.highWatermarks(new TopicPartition("orders", partition));
            for (int ms = 0; ms <= 16_000; ms++) {
                busy.add(ms, ms);
            }
            bytes += busy.toBytes().length;
            assertThat(busy.highest(0, 15_995)).hasValue(15_995);
        }

        assertThat(bytes).isLessThan(5_000_000);
    }
}
