package io.tidemark.chaos.internal.killtests;

import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.engine.waiting.OutputStatus;
import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for the end of a run of a repeated test, which has sent its own input. It ends as soon as the input is committed and no record
 * is lacking. Lacking records may still come, for example from a timer, so they get more time than the whole test has taken.
 */
public final class RepeatedTestWait extends ApplicationWait {
    private final Duration grace;
    private final BooleanSupplier isCommitted;
    private final Supplier<Set<String>> topicsThatLack;
    private Set<String> lacking = Set.of();

    /** @param duration the time that the test has taken without a fault */
    public RepeatedTestWait(
            Time time,
            Duration patience,
            Duration duration,
            BooleanSupplier isCommitted,
            Supplier<Set<String>> topicsThatLack) {
        super(time, patience.plus(duration.multipliedBy(3)));
        this.grace = duration.multipliedBy(2).plusSeconds(1);
        this.isCommitted = isCommitted;
        this.topicsThatLack = topicsThatLack;
    }

    @Override
    protected OutputStatus look() {
        boolean isDone = isCommitted.getAsBoolean();
        Set<String> before = lacking;
        lacking = isDone ? topicsThatLack.get() : Set.of();
        return new OutputStatus(isDone ? 0 : 1, 0, !lacking.equals(before));
    }

    @Override
    protected Duration quiet() {
        return lacking.isEmpty() ? Duration.ZERO : grace;
    }
}
