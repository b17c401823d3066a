package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.chaos.schedule.Schedule.Step;
import io.tidemark.chaos.schedule.ScheduleResult.PlayedStep;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.AccountKeeper;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Counts the faults of a schedule that have hit the traffic of clients, as {@link BackgroundFaults#hitCount()} defines
 * it. It reads that from the account of their requests. Thread-safe.
 */
final class TrafficHits {
    private final Cluster cluster;
    private final AccountKeeper account;

    /** The faults that only a request of a client triggers. */
    private final List<PlayedStep> waiting = new ArrayList<>();

    /** The other faults that are in force and have not hit yet. */
    private final List<Disturbance> open = new ArrayList<>();

    private long hits;

    /**
     * @param replicated the partitions of which the fault has disturbed a replica, which a write needs
     * @param led those of them whose leader it has disturbed, which a consumer needs
     */
    private record Disturbance(PlayedStep played, When since, Set<TopicPartition> replicated, Set<TopicPartition> led) {
        boolean hasHit(Account traffic) {
            return played.triggerCount() > 0
                    && (traffic.writes().stream()
                                    .anyMatch(write ->
                                            since.isBefore(write.when()) && replicated.contains(write.partition()))
                            || traffic.deliveries().stream()
                                    .anyMatch(read -> since.isBefore(read.when()) && led.contains(read.partition())));
        }
    }

    TrafficHits(Cluster cluster) {
        this.cluster = cluster;
        this.account = ClusterInternals.running(cluster).control().journal().account();
    }

    /**
     * Plays an entry, and notes what it has disturbed. After an entry that heals or restarts, earlier faults can no
     * longer hit traffic.
     */
    PlayedStep watch(Step step, Supplier<PlayedStep> play) {
        if (!step.faultType().isFault()) {
            PlayedStep played = play.get();
            onHealed();
            return played;
        }
        if (step.faultType().awaitsClient()) {
            PlayedStep played = play.get();
            synchronized (this) {
                waiting.add(played);
            }
            return played;
        }
        List<PartitionState> before = cluster.partitionsNow();
        When since = account.now();
        PlayedStep played = play.get();
        Disturbance disturbance = disturbanceOf(played, since, before, cluster.partitionsNow());
        synchronized (this) {
            open.add(disturbance);
        }
        return played;
    }

    /**
     * A replica is disturbed if the entry has changed the leader or the ISR, or if it disables the replica without
     * changing them yet.
     */
    private static Disturbance disturbanceOf(
            PlayedStep played, When since, List<PartitionState> before, List<PartitionState> after) {
        Map<String, PartitionState> byName =
                after.stream().collect(Collectors.toMap(PartitionState::name, state -> state));
        Set<TopicPartition> replicated = new HashSet<>();
        Set<TopicPartition> led = new HashSet<>();
        for (PartitionState state : before) {
            PartitionState now = byName.getOrDefault(state.name(), state);
            List<Integer> disabled = disabledReplicas(played.step(), state);
            TopicPartition partition = new TopicPartition(state.topic(), state.partition());
            if (!disabled.isEmpty() || now.partitionEpoch() != state.partitionEpoch()) {
                replicated.add(partition);
            }
            if (disabled.contains(state.leader().orElse(-1)) || now.leaderEpoch() != state.leaderEpoch()) {
                led.add(partition);
            }
        }
        return new Disturbance(played, since, replicated, led);
    }

    private static List<Integer> disabledReplicas(Step step, PartitionState state) {
        int topicAt = step.faultType().argumentTypes().indexOf(ArgumentType.TOPIC);
        boolean isOtherPartition = topicAt >= 0
                && !state.name()
                        .equals(step.arguments().get(topicAt) + "-"
                                + step.arguments().get(topicAt + 1));
        if (step.faultType().severity() == FaultSeverity.PASSING || isOtherPartition) {
            return List.of();
        }
        return switch (step.faultType()) {
            case HOLD_HIGH_WATERMARK -> state.followers();
            case STALL_REPLICATION, STALL_PARTITION -> named(step, state.followers());
            case CUT, CUT_ONE_WAY, SPLIT ->
                step.nodes().contains(state.leader().orElse(-1)) ? named(step, state.followers()) : List.of();
            default -> named(step, state.replicaIds());
        };
    }

    private static List<Integer> named(Step step, List<Integer> replicas) {
        return replicas.stream().filter(step.nodes()::contains).toList();
    }

    /**
     * Stops counting hits for the faults so far. Traffic during their heal still counts, because a paused broker reads
     * its requests only then.
     */
    synchronized void onHealed() {
        look();
        open.clear();
    }

    synchronized long count() {
        look();
        return hits
                + waiting.stream().filter(played -> played.triggerCount() > 0).count();
    }

    private void look() {
        if (!open.isEmpty()) {
            Account traffic = account.copy();
            int before = open.size();
            open.removeIf(disturbance -> disturbance.hasHit(traffic));
            hits += before - open.size();
        }
    }
}
