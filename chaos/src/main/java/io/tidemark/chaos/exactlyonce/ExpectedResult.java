package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.chaos.gateway.SentRequest;
import io.tidemark.spi.TestRepeater.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The result of a test without a fault, to which those of the other runs are compared. Immutable.
 *
 * @param sent the requests of the clients in question, in order
 * @param contents the records at the end
 * @param committed the offsets at the end, by group and partition
 * @param isProcess true if the application runs in a process of its own
 * @param durationNanos the time that the test took
 */
record ExpectedResult(
        Settings settings,
        List<SentRequest> sent,
        TopicContents contents,
        Map<String, Map<String, Long>> committed,
        boolean isProcess,
        long durationNanos) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long LOOK_MS = 10;
    private static final long LEAST_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    static Map<String, Map<String, Long>> committed(Cluster cluster) {
        Map<String, Map<String, Long>> committed = new TreeMap<>();
        for (String groupId : cluster.groupIds()) {
            cluster.group(groupId)
                    .snapshotIfPresent()
                    .ifPresent(group -> committed.put(groupId, Map.copyOf(group.committed())));
        }
        return committed;
    }

    /** Returns true if the application has committed at least the offsets that it had without a fault. */
    private boolean isCommittedIn(Cluster cluster) {
        Map<String, Map<String, Long>> now = committed(cluster);
        return committed.entrySet().stream().allMatch(group -> {
            Map<String, Long> offsets = now.getOrDefault(group.getKey(), Map.of());
            return group.getValue().entrySet().stream()
                    .allMatch(offset -> offsets.getOrDefault(offset.getKey(), 0L) >= offset.getValue());
        });
    }

    /**
     * Waits until the application has committed the same offsets as without a fault, and has written the same records to
     * the compared topics. Records that are missing when everything is committed may still come, for example from a
     * timer, so the application gets more time for them than the whole test took without a fault.
     *
     * @param isOver ends the wait
     * @return false if the application has not committed everything in time, for example because it does so only when it
     *     is stopped
     */
    boolean awaitWork(Cluster cluster, BooleanSupplier isOver) throws InterruptedException {
        long startNanos = System.nanoTime();
        long committedNanos = startNanos;
        while (!settings.sameRecords().isEmpty() && !isOver.getAsBoolean()) {
            long nowNanos = System.nanoTime();
            if (!isCommittedIn(cluster)) {
                committedNanos = nowNanos;
            } else if (!isLacking(cluster) || nowNanos - committedNanos > 2 * durationNanos + LEAST_GRACE_NANOS) {
                return true;
            }
            cluster.requireNoHalt();
            if (nowNanos - startNanos > PATIENCE.toNanos()) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MS);
        }
        return false;
    }

    /** Returns true if records are missing in the compared topics. */
    boolean isLacking(Cluster cluster) {
        return difference(cluster).contains(TopicContents.LOST);
    }

    /** Returns how the records of the compared topics differ now; empty if they do not. */
    private String difference(Cluster cluster) {
        return settings.sameRecords().isEmpty()
                ? ""
                : TopicContents.of(cluster).differenceTo(contents, settings.sameRecords());
    }

    /**
     * Checks the records of the compared topics, and the offsets, after the application was stopped.
     *
     * @param name the name of the run
     */
    void requireSameRecords(String name, Cluster cluster) {
        String difference = difference(cluster);
        if (!difference.isEmpty()) {
            throw new AssertionError(name + ": " + difference);
        }
        if (!settings.sameRecords().isEmpty() && !isCommittedIn(cluster)) {
            throw new AssertionError(
                    name + ": committed " + committed(cluster) + " instead of " + committed + " without the fault");
        }
    }

    /** Returns the failure of a test with the fault that led to it and the records that differ. */
    AssertionError explained(String name, Throwable failure, Cluster cluster) {
        String difference = TopicContents.of(cluster)
                .differenceTo(contents, contents.topics().keySet());
        return new AssertionError(name + ": " + (difference.isEmpty() ? failure.getMessage() : difference), failure);
    }
}
