package io.tidemark.spring.internal;

import org.springframework.context.SmartLifecycle;

/** A step whose {@code start()} runs when all beans of a context exist, before any listener starts. */
interface BeforeListeners extends SmartLifecycle {
    @Override
    default int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    default void stop() {}

    @Override
    default boolean isRunning() {
        return false;
    }
}
