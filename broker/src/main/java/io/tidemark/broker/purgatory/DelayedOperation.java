package io.tidemark.broker.purgatory;

/** An operation that waits for a condition, for a limited time. */
public interface DelayedOperation {
    /** Returns whether the condition holds, so that the operation can complete. Must have no side effects. */
    boolean isReady();

    /**
     * Completes the operation. Called exactly once.
     *
     * @param isExpired true if the operation timed out before it was ready
     */
    void onComplete(boolean isExpired);

    /**
     * Returns true if time by which a test advances the clock counts towards the timeout. That is only right for an
     * operation whose timeout is no failure.
     */
    default boolean followsAdvancedClock() {
        return false;
    }
}
