package io.tidemark.internal.explain.causes;

/** A reason, known from public questions, why a test gets no record, gets too many, or hangs. */
interface Mistake {
    /**
     * Runs a small test of an application.
     *
     * @param isMade with true, the test ends in an {@link AssertionError} that does not tell the cause; with false, a
     *     similar correct program passes the same assertion
     */
    void run(Scene scene, boolean isMade) throws Exception;
}
