package io.tidemark.chaos;

import io.tidemark.broker.types.ApiStatus;

/**
 * The overall result of a verdict.
 *
 * <pre>{@code
 * assertThat(new HistoryChecker().check(history).conclusion()).isEqualTo(Conclusion.HOLDS);
 * }</pre>
 */
@ApiStatus.Stable
public enum Conclusion {
    /** No violation was found. */
    HOLDS,
    /** No violation was found, but the outcome of some operations is unknown, for example of a write that timed out. */
    INDETERMINATE,
    /**
     * No violation was found, but the test did not create the situation in which one could occur. See
     * {@link io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict#assertHolds}.
     */
    SHOWN_NOTHING,
    /** At least one violation was found. */
    BROKEN
}
