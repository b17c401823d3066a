package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterNode;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.chaos.internal.strikes.AimedIncident;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the schedule of {@link BackgroundFaults#random} for the brokers, racks and topics of a cluster. */
final class RandomFaults {
    private static final Duration LENGTH = Duration.ofHours(1);

    private RandomFaults() {}

    /** @param chosen empty for the default faults */
    static Schedule of(Cluster cluster, long seed, List<FaultType> chosen) {
        List.of(Capability.KILL, Capability.STOP, Capability.RESTART, Capability.PAUSE)
                .forEach(cluster::require);
        int[] brokers = cluster.brokers().stream().mapToInt(ClusterNode::id).toArray();
        if (brokers.length < 3) {
            throw new IllegalArgumentException(
                    "Random faults need at least 3 brokers to be survivable, but the cluster has [" + brokers.length
                            + "]; declare brokers = 3, or play a schedule");
        }
        RandomSchedule random = Schedule.random(seed, brokers).lasting(LENGTH);
        if (chosen.isEmpty()) {
            return withIncidents(cluster, random);
        }
        cluster.brokers().stream()
                .flatMap(broker -> broker.rack().stream())
                .distinct()
                .forEach(random::racks);
        cluster.partitionsNow().stream()
                .filter(state -> !InternalTopics.contains(state.topic()))
                .collect(Collectors.toMap(PartitionState::topic, state -> 1, Integer::sum))
                .forEach(random::topic);
        return random.with(chosen.toArray(FaultType[]::new)).build();
    }

    /** The first fault is no incident, because a short test may never send the request that an incident waits for. */
    private static Schedule withIncidents(Cluster cluster, RandomSchedule random) {
        if (ClusterInternals.running(cluster).control().capabilities().contains(AimedIncident.CAPABILITY)) {
            random.with(Stream.concat(
                            RandomSchedule.DEFAULTS.stream(),
                            Stream.of(FaultType.values()).filter(FaultType::isIncident))
                    .toArray(FaultType[]::new));
        }
        return new Schedule(random.build().steps().stream()
                .dropWhile(step -> step.faultType().isIncident() || step.faultType() == FaultType.HEAL)
                .toList());
    }
}
