package io.tidemark.chaos.internal.engine.result;

/**
 * One event on the way of a record through the instances.
 *
 * @param afterMs counts from the first event of the way
 */
public record Moment(long afterMs, int instance, Kind kind, String text) {
    /** The kinds of events. */
    public enum Kind {
        DELIVERED,
        STEP,
        /** A step that got an error or no answer. */
        FAILED_STEP,
        FAULT,
        /** An instance starts or ends. */
        LIFE,
        COMMITTED
    }
}
