package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.PartitionState;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects partitions from each view of a cluster. It selects none that do not exist, and none if no node answers.
 *
 * @param topic the topic of all selected partitions; null if they may be of several
 * @param number the number of the only selected partition; negative if there may be others
 */
public record Selection(@Nullable String topic, int number, Function<ClusterView, List<PartitionState>> choice) {
    public List<PartitionState> in(ClusterView view) {
        return choice.apply(view);
    }

    /** Takes a view that has at least the selected partitions. */
    public ClusterView viewOf(ClusterNodes nodes) {
        return topic == null ? nodes.view() : nodes.view(topic, number);
    }

    public static Selection all() {
        return new Selection(null, -1, ClusterView::partitions);
    }

    public static Selection topic(String name) {
        return new Selection(name, -1, view -> view.partitionsOf(name));
    }

    public static Selection partition(String topic, int number) {
        return new Selection(
                topic,
                number,
                view -> number >= 0 && number < count(view, topic)
                        ? List.of(view.partition(topic, number))
                        : List.of());
    }

    /** Selects partitions by names such as {@code orders-0}. */
    public static Selection named(Collection<String> names) {
        return new Selection(
                null,
                -1,
                view -> names.stream()
                        .map(view::partitionNamed)
                        .filter(Objects::nonNull)
                        .toList());
    }

    /** Selects the partition of an internal topic that stores a group or a transactional id. */
    public static Selection storing(String topic, String id) {
        return new Selection(
                topic,
                -1,
                view -> count(view, topic) == 0
                        ? List.of()
                        : List.of(view.partition(topic, CoordinatorPartition.of(id, count(view, topic)))));
    }

    private static int count(ClusterView view, String name) {
        MetadataReport metadata = view.metadata();
        MetadataReport.Topic topic = metadata == null ? null : metadata.topic(name);
        return topic == null ? 0 : topic.partitions().size();
    }
}
