package io.tidemark.internal.clients.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SteppedClockTest {
    private static final Duration STEP = Duration.ofDays(1);

    private final WaitingThreads threads = new WaitingThreads(() -> 0);
    private final SteppedClock clock = new SteppedClock(threads);

    @Test
    void aStepStillCountsAfterAThousandYears() {
        clock.advance(Duration.ofDays(365_000).toMillis());
        long startNanos = clock.nanoTime();

        clock.advance(STEP.toMillis());

        assertThat(clock.nanoTime() - startNanos).isGreaterThanOrEqualTo(STEP.toNanos());
    }

    @Test
    void timeOfAWorkingThreadLeapsAtItsNextWait() {
        threads.onWait();
        long startMs = clock.wallTimeMs();
        long startNanos = clock.nanoTime();

        clock.advance(STEP.toMillis());
        assertThat(clock.wallTimeMs() - startMs).isLessThan(STEP.toMillis());
        assertThat(clock.nanoTime() - startNanos).isLessThan(STEP.toNanos());

        threads.onWait();
        assertThat(clock.wallTimeMs() - startMs).isGreaterThanOrEqualTo(STEP.toMillis());
        assertThat(clock.nanoTime() - startNanos).isGreaterThanOrEqualTo(STEP.toNanos());
    }
}
