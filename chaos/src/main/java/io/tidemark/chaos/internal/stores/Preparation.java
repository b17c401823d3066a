package io.tidemark.chaos.internal.stores;

/** Whether the application of the open replay finds its stores in the state before the input. The later ones outrank the earlier. */
public enum Preparation {
    READY,
    /** A request waits while its tables are undone. */
    RUNNING,
    /** The replay does not count, but it should go on, because it may reach further tables that are not undone. */
    REPEAT_AFTER_INPUT,
    /** The replay does not count, and the next one is better prepared. */
    REPEAT
}
