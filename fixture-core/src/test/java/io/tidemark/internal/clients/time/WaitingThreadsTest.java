package io.tidemark.internal.clients.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitingThreadsTest {
    private final AtomicLong systemNanos = new AtomicLong();
    private final WaitingThreads threads = new WaitingThreads(systemNanos::get);

    @BeforeEach
    void waitAndReadTheClock() {
        threads.onWait();
        assertThat(threads.seenMs(0)).isZero();
    }

    @Test
    void workingThreadSeesAStepAfterItsNextWait() {
        assertThat(threads.seenMs(5_000)).isZero();

        threads.onWait();

        assertThat(threads.seenMs(5_000)).isEqualTo(5_000);
    }

    @Test
    void threadThatHasLeftTheClientSeesEachStep() {
        systemNanos.addAndGet(TimeUnit.SECONDS.toNanos(1));

        assertThat(threads.seenMs(5_000)).isEqualTo(5_000);
        assertThat(threads.seenMs(10_000)).isEqualTo(10_000);
    }

    @Test
    void threadThatHasNeverWaitedSeesEachStep() {
        CompletableFuture<Long> stepMs = CompletableFuture.supplyAsync(() -> {
            long beforeMs = threads.seenMs(5_000);
            return threads.seenMs(10_000) - beforeMs;
        });

        assertThat(stepMs.join()).isEqualTo(5_000);
    }

    @Test
    void threadThatAdvancesTheClockSeesEachStep() {
        threads.awaitTurn();

        assertThat(threads.seenMs(5_000)).isEqualTo(5_000);
    }
}
