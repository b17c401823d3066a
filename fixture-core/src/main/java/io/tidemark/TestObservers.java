package io.tidemark;

import io.tidemark.RunningTests.Test;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.requests.DeclaredObserver;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/** Makes sure that the observers of tests have checked something, and have reported before the mistakes are collected. Thread-safe. */
final class TestObservers {
    private final Cluster cluster;
    private final Queue<Open> open = new ConcurrentLinkedQueue<>();

    /** @param tests those to which it may belong; empty if it was declared outside of tests, and so serves each of them */
    private record Open(DeclaredObserver observer, List<Test> tests) {}

    private TestObservers(Cluster cluster) {
        this.cluster = cluster;
    }

    static TestObservers of(Cluster cluster) {
        return ClusterInternals.attached(cluster, TestObservers.class, () -> new TestObservers(cluster));
    }

    void onDeclared(DeclaredObserver observer) {
        open.removeIf(earlier -> earlier.observer().isClosed());
        open.add(new Open(observer, RunningTests.of(cluster).candidates()));
        if (!observer.topic().isEmpty() && ClusterInternals.isMissing(partitionOf(observer))) {
            TestMistakes.of(cluster).suspect(() -> mistakeOf(observer));
        }
    }

    /** Waits for the listeners of a test that is about to end. */
    void drainFor(Test test) {
        drain(tests -> tests.isEmpty() || tests.contains(test));
    }

    /** Waits for the listeners for which no test has waited. */
    void drainOutsideOfTests() {
        drain(List::isEmpty);
    }

    void drainAll() {
        drain(tests -> tests.isEmpty() || !tests.stream().allMatch(Test::hasEnded));
    }

    private void drain(Predicate<List<Test>> isDue) {
        for (Open each : open) {
            if (isDue.test(each.tests()) && !cluster.isClosed()) {
                each.observer().drain();
            }
        }
    }

    private Optional<Mistake> mistakeOf(DeclaredObserver observer) {
        PartitionHandle partition = partitionOf(observer);
        if (observer.hasSeenAMessage() || !ClusterInternals.hasNeverExisted(partition)) {
            return Optional.empty();
        }
        return Optional.of(new Mistake(
                "listener for requests",
                "has checked nothing, because " + (observer.partition() < 0 ? "topic " + observer.topic() : partition)
                        + " has never existed. Correct its name, or create the topic"));
    }

    private PartitionHandle partitionOf(DeclaredObserver observer) {
        return cluster.partition(observer.topic(), Math.max(0, observer.partition()));
    }
}
