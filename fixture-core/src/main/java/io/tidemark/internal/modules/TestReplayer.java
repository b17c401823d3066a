package io.tidemark.internal.modules;

import io.tidemark.Cluster;
import io.tidemark.requests.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/**
 * Records what tests send, and replays it under faults. The extension for JUnit finds that of {@code tidemark-chaos} with {@link
 * java.util.ServiceLoader}, and uses one for a run. Thread-safe.
 *
 * <pre>{@code
 * try (TestReplayer.Recording recording = replayer.record(test)) {
 *     method.invoke(instance);
 *     recording.replay(Set.of(FaultKind.CRASH), true);
 * }
 * }</pre>
 */
public interface TestReplayer extends AutoCloseable {
    /** Begins to record. It fails for nothing but an error of the JVM: the reason why a test is not replayed comes later. */
    Recording record(Test test);

    /** Adds a sentence about tests that cannot be recorded to the files of the report. */
    void remark(String sentence);

    /** Publishes the report of the run. */
    @Override
    void close();

    /** One test from its start. */
    interface Recording extends AutoCloseable {
        /** Returns false if no client has written to the first cluster of the test since the recording began. */
        boolean hasWrites();

        /**
         * Replays a test that has passed.
         *
         * @param kinds the kinds of faults that the test guards against
         * @param isStrict whether a doubt counts as a finding
         * @throws AssertionError if it has demands, and the replays do not show that they are met
         */
        void replay(Set<FaultKind> kinds, boolean isStrict);

        @Override
        void close();
    }

    /**
     * A test that is about to begin.
     *
     * @param name the full name of its class, and its method
     * @param demands nothing if the result fails no test
     * @param databases logins of the test, by the names of their databases
     * @param patience the longest wait for an application that is not idle
     */
    record Test(
            String name,
            Object instance,
            List<Cluster> clusters,
            Optional<Demands> demands,
            Map<String, DataSource> databases,
            List<Store> stores,
            Duration patience) {}

    /**
     * What need not be written exactly once.
     *
     * @param needsInput false if a test may send nothing, because its class has the annotation
     */
    record Demands(
            Set<String> atLeastOnce,
            boolean deadLetters,
            Set<String> notSeen,
            Set<String> ignoring,
            boolean needsInput) {}

    /** A store that the test reads and resets itself. */
    record Store(String name, Callable<? extends Iterable<?>> rows, Runnable reset) {}
}
