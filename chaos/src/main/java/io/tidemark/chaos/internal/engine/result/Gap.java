package io.tidemark.chaos.internal.engine.result;

/**
 * Something that a run could not try, see or know.
 *
 * @param what the trials or the output in question; may be empty
 */
public record Gap(Kind kind, String what, String why) {
    public Gap(Kind kind, String what) {
        this(kind, what, "");
    }

    /** What a gap means for the conclusion. */
    public enum Kind {
        /** The application was not really put to the test, so the verdict cannot hold. */
        NOT_SHOWN,
        /** The outcome of some input is unknown. */
        UNKNOWN_OUTCOME,
        /** A fault was left out. */
        NOT_TRIED,
        /** A limit of the verdict applies to this application. */
        NOT_CHECKED,
        /** An instance has ended by itself, so the verdict relies on a supervisor. The error is in {@code why}. */
        ENDED,
        /** A clean stop has caused repeats, which the test allows. */
        REPEATED,
        /** A replay has counted something once or not at all, by the rule in {@code what}. */
        RELIED_ON,
        /** The input of a replay cannot show the mistake in {@code what}. */
        NEEDS_MORE_INPUT,
        /** The test in {@code what} has had the faults of a replay, at the same steps. */
        LEFT_TO_OTHER_TEST,
        /** A replay has left out faults that were due, for the reason in {@code what}. */
        UNFINISHED
    }
}
