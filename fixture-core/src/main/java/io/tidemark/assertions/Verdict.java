package io.tidemark.assertions;

/** The result of checking an expectation on one state. */
sealed interface Verdict {
    /** The expectation is met. */
    record Met() implements Verdict {}

    /** The expectation is met, but work that is under way may still change that. It counts as met when the time is up. */
    record MetSoFar() implements Verdict {}

    /**
     * The expectation is not met, but may be later.
     *
     * @param actual the value that was seen
     */
    record NotYet(String actual) implements Verdict {}

    /**
     * The state cannot be seen at the moment, for example while a leader or a coordinator moves. It never passes.
     *
     * @param actual says why it is unknown
     */
    record Unknown(String actual) implements Verdict {}

    /**
     * The expectation is not met and never will be.
     *
     * @param actual the value that was seen
     * @param reason why it can never be met
     */
    record Never(String actual, String reason) implements Verdict {}

    /**
     * Returns the verdict on a number that only rises.
     *
     * @param reason says why a higher number is final
     */
    static Verdict ofRising(long actual, long expected, String reason) {
        if (actual == expected) {
            return new Met();
        }
        return actual < expected ? new NotYet(Long.toString(actual)) : new Never(Long.toString(actual), reason);
    }
}
