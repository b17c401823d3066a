package io.tidemark.chaos.internal.engine.result;

/** How an output can be wrong. Each constant but the last is the kind of a finding with the same name. */
public enum Damage {
    LOST,
    DUPLICATED,
    REORDERED,
    ABORTED_VISIBLE,
    UNPROCESSED,
    UNEXPECTED,
    WRONG_VALUE,
    /** A repeated test has failed. It has no kind of finding. */
    FAILED_TEST
}
