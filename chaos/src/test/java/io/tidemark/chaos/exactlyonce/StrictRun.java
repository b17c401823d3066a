package io.tidemark.chaos.exactlyonce;

/** Gives tests of other packages the verdict of {@link ExactlyOnce#verify}, also if it does not hold. */
public final class StrictRun {
    private StrictRun() {}

    public static ExactlyOnceVerdict of(ExactlyOnce test) throws Exception {
        return test.stopAtFirstFinding().verdict();
    }
}
