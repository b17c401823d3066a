package io.tidemark.chaos.internal.engine.instances;

/** Tells a supervisor which instances have ended by themselves. */
@FunctionalInterface
public interface EndRule {
    boolean hasEnded(StartedInstance started);

    /** Returns false if an instance that has ended has not done so as a batch job does. */
    default boolean hasCaughtUp(StartedInstance started) {
        return true;
    }

    /** Returns true if a fault of the test's script may be going on, of which an instance can end any number of times. */
    default boolean isInScript() {
        return false;
    }
}
