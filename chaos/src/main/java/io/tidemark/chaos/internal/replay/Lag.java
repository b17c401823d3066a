package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.replay.loop.Noise;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.state.GroupState;
import io.tidemark.state.PartitionState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds what the instances of a run have not fetched or committed yet. */
final class Lag {
    /** The groups that have committed in a run without a fault. One that assigns its partitions itself has no members. */
    private final Set<String> committing = new HashSet<>();

    private final Set<PartitionState> uncommitted = new LinkedHashSet<>();

    private final Noise noise;

    /** The offset up to which each group must commit in each partition of noise, whose end it never reaches. */
    private final Map<List<String>, Long> dueOffsets = new HashMap<>();

    Lag(Noise noise) {
        this.noise = noise;
    }

    /** Notes work that may have added a record to a topic of noise. */
    void onWork() {
        dueOffsets.clear();
    }

    /** Returns the partitions in which a group has lagged at the last look. */
    List<PartitionState> uncommitted() {
        return List.copyOf(uncommitted);
    }

    /**
     * Returns the backlog, as the loop needs it.
     *
     * @param inputTopics those that an instance must read
     */
    Set<String> of(RunningCopy run, Set<String> inputTopics, boolean isUndisturbed) {
        Set<String> backlog = new TreeSet<>();
        uncommitted.clear();
        List<StartedInstance> startedInstances = run.instances.running();
        List<GroupState> groups = groupsOf(run, startedInstances, isUndisturbed);
        for (PartitionState partition : run.logs.partitions()) {
            String name = partition.name();
            boolean isStable = partition.highWatermark().isPresent()
                    && partition.highWatermark().equals(partition.lastStableOffset());
            if (!isStable && !noise.includesTopic(partition.topic())) {
                backlog.add("unstable " + name);
            }
            boolean isCommitted = false;
            boolean hasGroup = false;
            for (GroupState group : groups) {
                Long committed = group.committed().get(name);
                if (committed != null || group.assigned().contains(name)) {
                    long position = committed == null ? run.startOf(partition) : committed;
                    boolean lags = dueOffsetOf(group, partition, run.logs.endOf(partition), position) > position;
                    hasGroup = true;
                    isCommitted |= committed != null && !lags;
                    if (lags) {
                        uncommitted.add(partition);
                        backlog.add(Subjects.stable(group.groupId()) + " in " + name);
                    }
                }
            }
            if (inputTopics.contains(partition.topic()) && !isFetched(run, startedInstances, partition, isCommitted)) {
                backlog.add("unfetched " + name);
            }
            // A consumer that keeps its offsets elsewhere has not committed either.
            if (inputTopics.contains(partition.topic())
                    && !hasGroup
                    && run.logs.endOf(partition) > run.startOf(partition)
                    && startedInstances.stream().noneMatch(started -> shares(run, started))) {
                uncommitted.add(partition);
                backlog.add("no offset in " + name);
            }
        }
        if (uncommitted.stream().anyMatch(partition -> !noise.includesTopic(partition.topic()))) {
            onWork();
        }
        return backlog;
    }

    /** Where records circle, those that are there after the last other work are due, and one more turn of each. */
    private long dueOffsetOf(GroupState group, PartitionState partition, long endOffset, long position) {
        return noise.includesTopic(partition.topic())
                ? Math.min(
                        endOffset,
                        dueOffsets.computeIfAbsent(
                                List.of(group.groupId(), partition.name()),
                                first -> endOffset + Math.max(0, endOffset - position)))
                : endOffset;
    }

    private List<GroupState> groupsOf(RunningCopy run, List<StartedInstance> startedInstances, boolean isUndisturbed) {
        List<String> existing = run.copy.groupIds();
        if (isUndisturbed) {
            existing.stream().filter(run.traffic.groups()::commitsFor).forEach(committing::add);
        }
        Set<String> ids = new TreeSet<>(committing);
        startedInstances.forEach(started -> ids.addAll(run.traffic.gateways().call(started.gateway()::groups)));
        return ids.stream()
                .filter(existing::contains)
                .flatMap(id -> run.copy.group(id).snapshotIfPresent().stream())
                .toList();
    }

    private static boolean shares(RunningCopy run, StartedInstance started) {
        return run.traffic.of(started.instance()).group().membership() == WorkCycle.Membership.SHARE;
    }

    /** A share consumer names no offset. */
    private static boolean isFetched(
            RunningCopy run, List<StartedInstance> startedInstances, PartitionState partition, boolean isCommitted) {
        long end = run.logs.endOf(partition);
        return run.traffic.topics().isRead(partition.topic())
                && (isCommitted
                        || startedInstances.stream()
                                .anyMatch(started -> shares(run, started)
                                        ? end <= run.startOf(partition)
                                                || run.traffic.journal().hasDelivered(Map.of(partition.name(), end))
                                        : run.traffic.deliveries().position(started.gateway(), partition.name())
                                                >= end));
    }
}
