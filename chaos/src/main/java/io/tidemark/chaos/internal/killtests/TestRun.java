package io.tidemark.chaos.internal.killtests;

import io.tidemark.chaos.internal.engine.run.TestBody;
import java.util.List;

/** One run of a test in a {@link KillSequence}. */
public interface TestRun {
    /** Returns the name for reports, for example {@code killed after OFFSET_COMMIT 1}. */
    String name();

    /** Returns the reason why the test is not run; empty if it is. */
    default String reasonToSkip() {
        return "";
    }

    /**
     * Runs the test once.
     *
     * @param arguments the arguments of the test method, among them the application that is hurt
     * @return the reason why this run shows nothing, for example because its fault did not occur; empty if it does
     * @throws Throwable the failure of the test; the message says which fault led to it
     */
    String play(List<?> arguments, TestBody test) throws Throwable;
}
