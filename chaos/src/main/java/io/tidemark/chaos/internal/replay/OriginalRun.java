package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.chaos.internal.engine.instances.SocketWatch;
import io.tidemark.chaos.internal.stores.Checkpoint;
import io.tidemark.chaos.internal.stores.SavedStores;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.support.names.FixtureClients;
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
import java.util.stream.Stream;

/** Saves the stores while a test runs, before each write that may begin a burst of input, its delivery, and each commit that may end one. Thread-safe. */
final class OriginalRun implements AutoCloseable {
    /** Writes to a topic that follow each other more closely belong together, unless something shows that they do not. */
    static final Duration PAUSE = Duration.ofMillis(50);

    static final int MOST_MOMENTS = 50;

    /** A recording cuts its logs at whole milliseconds. */
    private static final Duration TICK = Duration.ofMillis(2);

    /** For all moments that follow no pause. A test that sends much, or has large stores, must not become slow. */
    private static final Duration FOR_QUICK_MOMENTS = Duration.ofMillis(500);

    final SavedStores stores = new SavedStores();

    /** Each store as it was when it was added. */
    final Checkpoint beforeTest = stores.save();

    /** Goes on in the replays. */
    final SocketWatch sockets;

    private final Thread testThread = Thread.currentThread();
    private final Cluster cluster;
    private final List<Moment> moments = new ArrayList<>();
    private final Map<String, Long> lastWriteNanos = new HashMap<>();
    /** Each stops a listener. */
    private final List<Runnable> listeners = new ArrayList<>();

    private final boolean seesWrites;
    private final Set<Object> commits = new HashSet<>();
    private final List<Saved> atCommits = new ArrayList<>();

    /** The indexes of the moments since the last delivery at which code of the application may have written. */
    private final List<Integer> undelivered = new ArrayList<>();

    private Duration spentOnQuickMoments = Duration.ZERO;
    private Duration spentOnHolds = Duration.ZERO;
    private volatile String obstacle = "";

    /**
     * @param time by the clock of the cluster
     * @param pauseNanos the time of the last moment that has followed a pause, which may be this one
     * @param atDelivery the stores before the next delivery. The write that follows this moment cannot have caused a change in them
     */
    record Moment(long nanos, Instant time, Checkpoint stores, long pauseNanos, Optional<Checkpoint> atDelivery) {
        boolean followsPause() {
            return nanos == pauseNanos;
        }

        Moment with(Checkpoint other) {
            return new Moment(nanos, time, other, pauseNanos, atDelivery);
        }

        private Moment deliveredAt(Checkpoint later) {
            return new Moment(nanos, time, stores, pauseNanos, Optional.of(later));
        }
    }

    record Saved(long nanos, Checkpoint stores) {}

    OriginalRun(Cluster cluster) {
        this.cluster = cluster;
        this.sockets = new SocketWatch(cluster);
        ClusterAccount.beforeEachWrite(cluster, this::beforeWrite).ifPresent(listeners::add);
        this.seesWrites = !listeners.isEmpty();
        listeners.add(ClusterAccount.beforeEachCommit(cluster, this::beforeCommit));
        listeners.add(ClusterAccount.beforeEachDelivery(cluster, () -> {
            beforeDelivery();
            sockets.onDeliveryInTest();
        }));
        if (!seesWrites) {
            refuse("its brokers do not run in this JVM. Run it without tidemark.backend");
        }
        attempt(any -> sockets.begin());
        StartedApplications.of(cluster).recordings().add(this);
        StartedApplications.of(cluster).instances().forEach(sockets::onInstanceInTest);
    }

    /** Runs in the thread of a broker, which appends the records afterwards. */
    private synchronized void beforeWrite(String topic, String clientId) {
        Long last = lastWriteNanos.get(topic);
        int index = moments.size();
        long startNanos = SystemTime.nanos();
        if (last == null || SystemTime.hasPassed(PAUSE, last)) {
            if (moments.stream().filter(Moment::followsPause).count() == MOST_MOMENTS) {
                refuse("it and its application write to Kafka at more than " + MOST_MOMENTS + " separate moments");
            }
            attempt(any -> save(true));
        } else if (spentOnQuickMoments.compareTo(FOR_QUICK_MOMENTS) < 0) {
            attempt(any -> save(false));
            spentOnQuickMoments = spentOnQuickMoments.plus(SystemTime.since(startNanos));
            countAsNoPause(startNanos);
        }
        if (index < moments.size()
                && !FixtureClients.includes(clientId)
                && !stores.names().isEmpty()) {
            undelivered.add(index);
        }
        lastWriteNanos.put(topic, SystemTime.nanos());
    }

    /** A method that publishes before it commits has written its rows only now. The records wait a moment for that commit. */
    private synchronized void beforeDelivery() {
        if (undelivered.isEmpty()) {
            return;
        }
        long startNanos = SystemTime.nanos();
        attempt(any -> {
            if (undelivered.stream().map(moments::get).anyMatch(Moment::followsPause)) {
                while (!SystemTime.hasPassed(longestHold(), startNanos)) {
                    LockSupport.parkNanos(TICK.toNanos());
                }
                spentOnHolds = spentOnHolds.plus(SystemTime.since(startNanos));
            }
            Checkpoint now = stores.save();
            undelivered.forEach(index -> moments.set(index, moments.get(index).deliveredAt(now)));
        });
        undelivered.clear();
        countAsNoPause(startNanos);
    }

    private Duration longestHold() {
        List<String> classes = Stream.of(testThread.getStackTrace())
                .map(StackTraceElement::getClassName)
                .toList();
        return DeliveryHold.limitFor(testThread.getState(), classes, spentOnHolds);
    }

    /** Clients could not write while the broker stood still. */
    private void countAsNoPause(long startNanos) {
        long heldNanos = SystemTime.nanos() - startNanos;
        lastWriteNanos.replaceAll((topic, last) -> last + heldNanos);
    }

    /** Runs in the thread of a broker, so a test that waits for the commit has not gone on yet. */
    private synchronized void beforeCommit(Object offsets) {
        if (!moments.isEmpty() && commits.size() < MOST_MOMENTS && commits.add(offsets)) {
            attempt(any -> atCommits.add(new Saved(SystemTime.nanos(), stores.save())));
        }
    }

    /** Returns the stores at each commit of new offsets. */
    synchronized List<Saved> atCommits() {
        return List.copyOf(atCommits);
    }

    private void save(boolean followsPause) {
        long nanos = SystemTime.nanos();
        long pauseNanos = followsPause ? nanos : moments.getLast().pauseNanos();
        moments.add(new Moment(nanos, cluster.clock().now(), stores.save(), pauseNanos, Optional.empty()));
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
        return !lastWriteNanos.isEmpty() || !seesWrites;
    }

    /** Returns true if no client has written for this time. */
    synchronized boolean isSilentFor(Duration time) {
        return lastWriteNanos.values().stream().allMatch(last -> SystemTime.hasPassed(time, last));
    }

    /** Returns the moments, the last of which is now. */
    synchronized List<Moment> end() {
        listeners.forEach(Runnable::run);
        save(true);
        return List.copyOf(moments);
    }

    @Override
    public void close() {
        listeners.forEach(Runnable::run);
        StartedApplications.of(cluster).recordings().remove(this);
        sockets.close();
        stores.close();
    }
}
