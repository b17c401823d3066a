package io.tidemark.internal.support.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.errors.ClusterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WaitTest {
    private long nowMs;
    private final Deadline deadline = new Deadline(Duration.ofSeconds(1), () -> nowMs * 1_000_000);

    private boolean hasPassedAfter(long ms) {
        nowMs += ms;
        return deadline.hasPassed();
    }

    @Test
    void freezeDuringALookDoesNotCount() {
        assertThat(hasPassedAfter(60_000)).isFalse();
        assertThat(hasPassedAfter(999)).isFalse();
        assertThat(hasPassedAfter(1)).isTrue();
    }

    @Test
    void freezesDuringPausesDoNotCount() {
        for (int step = 0; step < 9; step++) {
            nowMs += 60_000;
            deadline.afterPause(100_000_000);
            assertThat(deadline.hasPassed()).isFalse();
        }
        assertThat(hasPassedAfter(100)).isTrue();
    }

    @Test
    void slowLooksCount() {
        assertThat(hasPassedAfter(5_000)).isFalse();
        assertThat(hasPassedAfter(5_000)).isTrue();
    }

    @Test
    void restingWaitPausesAsLongAsItsLooksTake() {
        long lookNanos = 5_000_000;
        List<Long> starts = new ArrayList<>();

        Wait.withoutLimit("twelve looks").resting(true).until(() -> {
            long startNanos = System.nanoTime();
            starts.add(startNanos);
            while (System.nanoTime() - startNanos < lookNanos) {
                Thread.onSpinWait();
            }
            return starts.size() == 12;
        });

        // A parked thread may wake early.
        assertThat(IntStream.range(2, 12).filter(look -> starts.get(look) - starts.get(look - 1) >= 2 * lookNanos))
                .hasSizeGreaterThan(7);
    }

    @Test
    void looksOnceIfThereIsNoTime() {
        AtomicInteger looks = new AtomicInteger();

        int last = Wait.upTo(0, "nothing").until(looks::incrementAndGet, look -> false);

        assertThat(last).isEqualTo(1);
    }

    @Test
    void haltEndsTheWait() {
        Wait wait = Wait.withoutLimit("a leader").failingOn(() -> {
            throw new ClusterException("halted");
        });

        assertThatThrownBy(() -> wait.until(() -> false)).hasMessage("halted");
        assertThatThrownBy(() -> wait.untilDone(new CompletableFuture<>(), () -> false))
                .hasMessage("halted");
    }

    @Test
    void interruptEndsTheWaitAndIsKept() {
        Thread.currentThread().interrupt();
        Throwable failure = catchThrowable(() -> Wait.withoutLimit("a leader").until(() -> false));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(failure).hasMessage("Interrupted while waiting for a leader");
    }

    @Test
    void failureOfAnUninterruptedChangeShowsItsCaller() {
        Throwable failure = catchThrowable(() -> Uninterrupted.run(() -> {
            throw new ClusterException("refused");
        }));

        assertThat(failure).isInstanceOf(ClusterException.class).hasStackTraceContaining("WaitTest.failureOfAn");
    }
}
