package io.tidemark.internal.observe.inspection;

import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.control.FetchWatches;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.state.GroupState;
import io.tidemark.state.SharePartitionState;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds out in which partitions of a topic the members of a group have a position. Not thread-safe. */
public final class ReadPositions implements AutoCloseable {
    private final ClusterNodes nodes;
    private final ClusterControl control;
    private final String topic;
    private List<GroupState.Member> watched = List.of();
    private FetchWatches.@Nullable Watch watch;

    public ReadPositions(ClusterNodes nodes, ClusterControl control, String topic) {
        this.nodes = nodes;
        this.control = control;
        this.topic = topic;
    }

    /** Returns those of the partitions that no member has fetched since the first call with this assignment. */
    public List<String> unread(GroupState group, List<String> partitions) {
        if (group.type().equals(GroupState.SHARE)) {
            Map<String, SharePartitionState> shared = ShareGroupInspection.partitions(nodes, group);
            return partitions.stream()
                    .filter(name ->
                            !shared.containsKey(name) || shared.get(name).startOffset() < 0)
                    .toList();
        }
        if (watch == null || !watched.equals(group.members())) {
            close();
            watched = group.members();
            watch = control.fetchWatches()
                    .watch(
                            topic,
                            watched.stream().map(GroupState.Member::clientId).collect(Collectors.toSet()));
        }
        return partitions.stream().filter(Predicate.not(watch::hasSeen)).toList();
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
    }
}
