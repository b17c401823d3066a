package io.tidemark.chaos.internal.killtests;

import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.engine.waiting.OutputStatus;
import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Waits until an application has worked off its input, so that it will repeat nothing more. Commits can prove that. Without such a proof,
 * it gets more time after its last input than the whole test has taken without a fault.
 */
final class RestWait extends ApplicationWait {
    private final Duration grace;
    private final BooleanSupplier isReading;
    private final BooleanSupplier hasCommittedAll;
    private final IntSupplier deliveries;
    private int lastDeliveries = -1;

    /**
     * @param isReading returns false while the application is still starting, or its groups rebalance
     * @param deliveries returns how often it has got records
     */
    RestWait(
            Time time,
            Duration patience,
            Duration duration,
            BooleanSupplier isReading,
            BooleanSupplier hasCommittedAll,
            IntSupplier deliveries) {
        super(time, patience);
        this.grace = duration.multipliedBy(2).plusSeconds(1);
        this.isReading = isReading;
        this.hasCommittedAll = hasCommittedAll;
        this.deliveries = deliveries;
    }

    @Override
    protected OutputStatus look() {
        int before = lastDeliveries;
        lastDeliveries = isReading.getAsBoolean() ? deliveries.getAsInt() : -1;
        return new OutputStatus(lastDeliveries < 0 ? 1 : 0, 0, lastDeliveries != before);
    }

    @Override
    protected Duration quiet() {
        return hasCommittedAll.getAsBoolean() ? Timing.MOMENT : grace;
    }

    /** An application may feed itself without end. */
    @Override
    protected boolean hasHadItsTime(Duration sinceComplete) {
        return sinceComplete.compareTo(grace.multipliedBy(3)) >= 0;
    }
}
