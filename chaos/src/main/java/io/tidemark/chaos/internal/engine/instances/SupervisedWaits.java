package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.chaos.internal.time.Time;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for the application, and supervises it meanwhile. Used by one thread. */
public final class SupervisedWaits implements Time {
    private static final Duration LEAST_PAUSE = Duration.ofMillis(5);

    private final Runnable supervision;

    /** @param supervision runs before each pause, and throws if waiting makes no sense any more */
    public SupervisedWaits(Runnable supervision) {
        this.supervision = supervision;
    }

    @Override
    public boolean until(Duration most, BooleanSupplier condition) {
        try {
            return Wait.upTo(most, "the pipeline")
                    .backingOff(LEAST_PAUSE)
                    .failingOn(supervision)
                    .untilInterruptibly(condition);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the pipeline", e);
        }
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(SystemTime.nanos());
    }
}
