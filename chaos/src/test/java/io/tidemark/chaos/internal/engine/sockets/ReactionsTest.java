package io.tidemark.chaos.internal.engine.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReactionsTest {
    private static final long[] INPUTS_MS = {700, 1_300, 2_450, 3_010, 4_200, 4_830, 6_000, 7_770};

    private static boolean areShown(LongStream inputsMs, LongStream writesMs) {
        return Reactions.chanceOfCoincidence(Instant.EPOCH, times(inputsMs), times(writesMs)) < 1e-4;
    }

    private static NavigableSet<Instant> times(LongStream ms) {
        return ms.mapToObj(Instant::ofEpochMilli).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void writesThatFollowEachInputReactToIt() {
        assertThat(areShown(LongStream.of(INPUTS_MS), LongStream.of(INPUTS_MS).map(ms -> ms + 20)))
                .isTrue();
    }

    @Test
    void oneCoincidenceShowsNothing() {
        assertThat(areShown(LongStream.of(600_000), LongStream.of(600_001))).isFalse();
    }

    @Test
    void busyWriterDoesNotReact() {
        assertThat(areShown(LongStream.of(INPUTS_MS), LongStream.range(0, 1_000).map(i -> 10 * i)))
                .isFalse();
    }

    @Test
    void timersOfAnyPeriodDoNotReact() {
        Random random = new Random(1);
        for (int periodMs = 20; periodMs < 10_000; periodMs += 20) {
            long period = periodMs;
            LongStream ticks = LongStream.iterate(random.nextInt(periodMs), ms -> ms < 20_000, ms -> ms + period);

            assertThat(areShown(LongStream.of(INPUTS_MS), ticks))
                    .as("a period of %d ms", period)
                    .isFalse();
        }
    }
}
