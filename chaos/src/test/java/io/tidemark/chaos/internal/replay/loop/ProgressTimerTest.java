package io.tidemark.chaos.internal.replay.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Status;
import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ProgressTimerTest implements Time {
    private final ProgressTimer timer = new ProgressTimer(this, Set.of());
    private long nowMs;

    @Test
    void aLongGapInASilenceIsNeitherSilenceNorWork() {
        timer.reset();
        lookAfter(100, 1);
        lookAfter(200, 2);

        lookAfter(60_000, 2);

        assertThat(timer.silenceMs()).isZero();
        assertThat(timer.durationMs()).isEqualTo(300);
        assertThat(timer.tailMs()).isEqualTo(200);
    }

    @Test
    void workThatShowsAfterALongGapMayHaveTakenThatLong() {
        timer.reset();
        lookAfter(100, 1);

        lookAfter(60_000, 2);

        assertThat(timer.durationMs()).isEqualTo(60_100);
        assertThat(timer.tailMs()).isEqualTo(60_000);
    }

    /** Looks at an application that has committed its input. */
    private void lookAfter(long gapMs, long work) {
        nowMs += gapMs;
        timer.onStatus(new Status(true, false, Set.of(), work, 0));
        timer.leaveOutLongGap();
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public boolean until(Duration most, BooleanSupplier condition) {
        throw new UnsupportedOperationException("A timer does not wait");
    }
}
