package io.tidemark.assertions;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Checks an expectation over a time: until it is met, or while it stays met. */
interface Patience {
    /** Returns the same patience with a longer interval, for a state that is expensive to read. */
    Patience every(Duration interval);

    /** Returns the same patience with pauses as long as its looks, which leave the processor to the application. */
    Patience resting();

    /** Returns null if the expectation was met, and a description of the failure otherwise. */
    @Nullable
    <S> UnmetExpectation await(Subject<S> subject, Expectation<S> expectation);
}
