package io.tidemark.broker.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.time.VirtualTime;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HighWatermarkAnnouncementsTest {
    private static final TopicPartition BUSY = new TopicPartition("orders", 0);
    private static final TopicPartition OTHER = new TopicPartition("bills", 0);

    private final VirtualTime time = new VirtualTime();
    private final List<TopicPartition> announced = new ArrayList<>();
    private final HighWatermarkAnnouncements announcements =
            new HighWatermarkAnnouncements(time, time.newLoop(), announced::addAll);

    @Test
    void eachOfAFewAdvancesIsAnnouncedInTheNextTurn() {
        advance(BUSY);
        assertThat(announcements.isDue(BUSY)).isFalse();

        time.runDue();
        advanceEachTurn(49);

        assertThat(announced).hasSize(50);
        assertThat(announcements.isDue(BUSY)).isTrue();
    }

    @Test
    void underSustainedLoadOnlyTheLastAdvanceIsAnnounced() {
        beginLoad();

        advanceEachTurn(1_000);
        assertThat(announced).isEmpty();
        time.runFor(10);

        assertThat(announced).containsExactly(BUSY);
        assertThat(announcements.isDue(BUSY)).isTrue();
    }

    @Test
    void aShortGapInTheLoadCostsNoAnnouncement() {
        beginLoad();

        for (int gap = 0; gap < 10; gap++) {
            time.runFor(4);
            advance(BUSY);
        }

        assertThat(announced).isEmpty();
    }

    @Test
    void theLoadOnOnePartitionDoesNotHoldAnotherOneBack() {
        beginLoad();

        advance(OTHER);
        for (int ms = 0; ms < 10; ms++) {
            advance(BUSY);
            time.runFor(1);
        }

        assertThat(announced).containsExactly(OTHER);
    }

    @Test
    void aPauseEndsTheLoad() {
        beginLoad();
        time.runFor(20);
        announced.clear();

        advanceEachTurn(1);

        assertThat(announced).containsExactly(BUSY);
    }

    private void beginLoad() {
        advanceEachTurn(200);
        announced.clear();
    }

    private void advanceEachTurn(int times) {
        for (int i = 0; i < times; i++) {
            advance(BUSY);
            time.runDue();
        }
    }

    private void advance(TopicPartition partition) {
        announcements.onAdvanced(partition);
        announcements.schedule();
    }
}
