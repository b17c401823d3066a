package io.tidemark.chaos.internal.replay.request;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/**
 * A test that is about to begin.
 *
 * @param name the full name of its class, and its method
 * @param demands nothing if the result fails no test
 * @param databases logins of the test, by the names of their databases
 * @param patience the longest wait for an application that is not idle
 */
public record ReplayRequest(
        String name,
        Object instance,
        List<Cluster> clusters,
        Optional<Demands> demands,
        Map<String, DataSource> databases,
        List<Store> stores,
        Duration patience) {
    /**
     * What need not be written exactly once.
     *
     * @param needsInput false if a test may send nothing, because its class has the annotation
     */
    public record Demands(
            Set<String> atLeastOnce,
            boolean deadLetters,
            Set<String> notSeen,
            Set<String> ignoring,
            boolean needsInput) {}

    /** A store that the test reads and resets itself. */
    public record Store(String name, Callable<? extends Iterable<?>> rows, Runnable reset) {}
}
