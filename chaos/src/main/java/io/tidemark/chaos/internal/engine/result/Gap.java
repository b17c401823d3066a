package io.tidemark.chaos.internal.engine.result;

/**
 * Something that a run could not try, see or know.
 *
 * @param what the trials or the output in question; may be empty
 */
public record Gap(Kind kind, String what, String why) {
    /** What a gap means for the conclusion. */
    public enum Kind {
        /** The application was not really put to the test, so the verdict cannot hold. */
        NOT_SHOWN,
        /** The outcome of some input is unknown. */
        UNKNOWN_OUTCOME,
        /** A fault was left out. */
        NOT_TRIED,
        /** A limit of the verdict applies to this application. */
        NOT_CHECKED
    }
}
