package io.tidemark.chaos.replay;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.chaos.judge.restore.Checkpoint;
import io.tidemark.chaos.judge.restore.SavedStores;
import io.tidemark.chaos.time.SystemTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Saves the stores while a test runs, before each write that may begin a burst of input, and each commit that may end one. Thread-safe. */
final class OriginalRun implements AutoCloseable {
    /** Writes to a topic that follow each other more closely belong together. */
    static final Duration PAUSE = Duration.ofMillis(50);

    static final int MOST_MOMENTS = 50;

    /** A recording cuts its logs at whole milliseconds. */
    private static final Duration TICK = Duration.ofMillis(2);

    final SavedStores stores = new SavedStores();
    private final Cluster cluster;
    private final List<Moment> moments = new ArrayList<>();
    private final Map<String, Long> lastWriteNanos = new HashMap<>();
    private final Optional<Runnable> listening;
    private final Runnable listeningToCommits;
    private final Set<Object> commits = new HashSet<>();
    private Optional<Checkpoint> atCommit = Optional.empty();
    private volatile String obstacle = "";

    /**
     * @param time by the clock of the cluster
     * @param atCommit the stores at the last commit of new offsets since the moment before
     */
    record Moment(long nanos, Instant time, Checkpoint stores, Optional<Checkpoint> atCommit) {}

    OriginalRun(Cluster cluster) {
        this.cluster = cluster;
        this.listening = ClusterAccount.beforeEachWrite(cluster, this::beforeWrite);
        this.listeningToCommits = ClusterAccount.beforeEachCommit(cluster, this::beforeCommit);
        if (listening.isEmpty()) {
            refuse("its brokers do not run in this JVM. Run it without tidemark.backend");
        }
        StartedApplications.of(cluster).recordings().add(this);
    }

    /** Runs in the thread of a broker, which appends the records afterwards. */
    private synchronized void beforeWrite(String topic) {
        Long last = lastWriteNanos.get(topic);
        if (last == null || SystemTime.hasPassed(PAUSE, last)) {
            if (moments.size() == MOST_MOMENTS) {
                refuse("it and its application write to Kafka at more than " + MOST_MOMENTS + " separate moments");
            }
            attempt(any -> save());
        }
        lastWriteNanos.put(topic, SystemTime.nanos());
    }

    /** Runs in the thread of a broker, so a test that waits for the commit has not gone on yet. */
    private synchronized void beforeCommit(Object offsets) {
        if (!moments.isEmpty() && commits.size() < MOST_MOMENTS && commits.add(offsets)) {
            attempt(any -> atCommit = Optional.of(stores.save()));
        }
    }

    private void save() {
        long nanos = SystemTime.nanos();
        moments.add(new Moment(nanos, cluster.clock().now(), stores.save(), atCommit));
        atCommit = Optional.empty();
        while (!SystemTime.hasPassed(TICK, nanos)) {
            LockSupport.parkNanos(TICK.toNanos());
        }
    }

    /** A failure must not reach the test or a broker. It becomes the reason why the test is not replayed. */
    void attempt(Consumer<SavedStores> work) {
        try {
            if (obstacle.isEmpty()) {
                work.accept(stores);
            }
        } catch (RuntimeException | LinkageError e) {
            refuse(RecordedTest.reasonOf(e));
        }
    }

    void refuse(String reason) {
        if (obstacle.isEmpty()) {
            obstacle = reason;
        }
    }

    /** Returns why the test cannot be replayed; empty if nothing is known. */
    String obstacle() {
        return obstacle;
    }

    synchronized boolean hasWrites() {
        return !lastWriteNanos.isEmpty() || listening.isEmpty();
    }

    /** Returns true if no client has written for this time. */
    synchronized boolean isSilentFor(Duration time) {
        return lastWriteNanos.values().stream().allMatch(last -> SystemTime.hasPassed(time, last));
    }

    /** Returns the moments, the last of which is now. */
    synchronized List<Moment> end() {
        listening.ifPresent(Runnable::run);
        listeningToCommits.run();
        save();
        return List.copyOf(moments);
    }

    @Override
    public void close() {
        listening.ifPresent(Runnable::run);
        listeningToCommits.run();
        StartedApplications.of(cluster).recordings().remove(this);
        stores.close();
    }
}
