package io.tidemark.chaos.internal.engine.run;

/** The method of a test. */
@FunctionalInterface
public interface TestBody {
    /** Runs the method once. */
    void run() throws Throwable;
}
