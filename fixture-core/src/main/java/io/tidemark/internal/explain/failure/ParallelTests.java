package io.tidemark.internal.explain.failure;

import io.tidemark.Cluster;
import io.tidemark.state.TimelineEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Knows which tests have used one cluster at the same time, so that each may have met the faults of the others. Thread-safe. */
public final class ParallelTests {
    private static final int MOST_NAMES = 5;

    private final List<Run> running = new ArrayList<>();

    /** Notes that a test uses these clusters, until the result is closed. */
    public synchronized Run begin(String name, List<Cluster> clusters) {
        Run begun = new Run(name, clusters);
        for (Run other : running) {
            other.meet(begun);
            begun.meet(other);
        }
        running.add(begun);
        return begun;
    }

    /** One test, until its faults are healed. */
    public final class Run implements AutoCloseable {
        private final String name;
        private final List<Cluster> clusters;
        private final long startMs = Instant.now().toEpochMilli();
        private final SortedSet<String> others = new TreeSet<>();

        /** For each cluster that others use too, the time at which the first of these tests began. */
        private final Map<Cluster, Long> sharedSinceMs = new LinkedHashMap<>();

        private Run(String name, List<Cluster> clusters) {
            this.name = name;
            this.clusters = clusters;
        }

        private void meet(Run other) {
            for (Cluster cluster : clusters) {
                if (other.clusters.contains(cluster)) {
                    sharedSinceMs.merge(cluster, Math.min(startMs, other.startMs), Math::min);
                    if (others.size() < MOST_NAMES) {
                        others.add(other.name);
                    }
                }
            }
        }

        /** Returns a warning if other tests have used a cluster meanwhile, and these events of it show a fault. */
        Optional<String> warning(Cluster cluster, List<TimelineEvent> events) {
            synchronized (ParallelTests.this) {
                long sinceMs = sharedSinceMs.getOrDefault(cluster, Long.MAX_VALUE);
                return events.stream()
                        .filter(event -> event.kind() == TimelineEvent.Kind.FAULT && event.timestampMs() >= sinceMs)
                        .findFirst()
                        .map(fault -> "This test ran in parallel with " + others
                                + " on one cluster, which had faults, such as [" + fault.text()
                                + "]. A fault reaches all of these tests."
                                + " Put @KafkaCluster on each method, or run them with @Execution(SAME_THREAD).\n");
            }
        }

        @Override
        public void close() {
            synchronized (ParallelTests.this) {
                running.remove(this);
            }
        }
    }
}
