package io.tidemark.quiet;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.inspection.GroupSurvey;
import io.tidemark.inspection.PartitionInspection;
import io.tidemark.inspection.ShareGroupInspection;
import io.tidemark.inspection.SubscribedGroup;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.ClusterView;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.PartitionState;
import io.tidemark.state.SharePartitionState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares what the groups have committed with the logs of the partitions. */
final class GroupReading {
    private final ClusterNodes nodes;
    private final Map<String, PartitionState> partitions;

    /** @param view the logs; the groups are read later, so a record that a group has finished is in the logs */
    GroupReading(ClusterNodes nodes, ClusterView view) {
        this.nodes = nodes;
        this.partitions =
                view.partitions().stream().collect(Collectors.toMap(PartitionState::name, Function.identity()));
    }

    /** Returns all groups that the brokers know. */
    List<GroupWork> groups() {
        return GroupSurvey.of(nodes).stream().map(this::workOf).toList();
    }

    GroupWork workOf(SubscribedGroup subscribed) {
        GroupState group = subscribed.state();
        SortedMap<String, Long> unfinished = new TreeMap<>();
        SortedSet<String> withoutOffset = new TreeSet<>();
        if (group.type().equals(GroupState.SHARE)) {
            addDeliveries(group, unfinished, withoutOffset);
        } else {
            addLag(subscribed, unfinished, withoutOffset);
        }
        return new GroupWork(
                group.groupId(),
                group.state(),
                group.members().stream().map(Member::clientId).toList(),
                group.members().stream()
                        .filter(member -> !member.assigned().isEmpty())
                        .map(Member::clientId)
                        .toList(),
                unfinished,
                withoutOffset);
    }

    private void addLag(SubscribedGroup subscribed, SortedMap<String, Long> unfinished, Set<String> withoutOffset) {
        GroupState group = subscribed.state();
        SortedSet<String> names = new TreeSet<>(group.committed().keySet());
        names.addAll(group.assigned());
        partitions.forEach((name, partition) -> {
            if (subscribed.topics().contains(partition.topic())) {
                names.add(name);
            }
        });
        for (String name : names) {
            // The tasks of a streams group and deleted topics are no partitions.
            PartitionState partition = partitions.get(name);
            long lag = partition == null ? 0 : lag(partition, group.committed().getOrDefault(name, 0L));
            if (lag > 0) {
                unfinished.put(name, lag);
                if (!group.committed().containsKey(name)) {
                    withoutOffset.add(name);
                }
            }
        }
    }

    private long lag(PartitionState partition, long committedOffset) {
        if (partition.leader().isEmpty() || partition.highWatermark().orElse(0) <= committedOffset) {
            return 0;
        }
        // The rest may consist of transaction markers and aborted records only.
        TopicPartition name = new TopicPartition(partition.topic(), partition.partition());
        return partition.lag(
                new PartitionInspection(nodes, name)
                        .recordsOn(partition.leader().getAsInt()),
                committedOffset);
    }

    private void addDeliveries(GroupState group, SortedMap<String, Long> unfinished, Set<String> withoutOffset) {
        SortedMap<String, SharePartitionState> deliveries = ShareGroupInspection.partitions(nodes, group);
        deliveries.forEach((name, delivered) -> {
            if (delivered.lag() > 0) {
                unfinished.put(name, delivered.lag());
            }
        });
        for (String name : group.assigned()) {
            SharePartitionState delivered = deliveries.get(name);
            PartitionState partition = partitions.get(name);
            long lag = partition == null ? 0 : lag(partition, 0);
            if ((delivered == null || delivered.lag() < 0) && lag > 0) {
                unfinished.put(name, lag);
                withoutOffset.add(name);
            }
        }
    }
}
