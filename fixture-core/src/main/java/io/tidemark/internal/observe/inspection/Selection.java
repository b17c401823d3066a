package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.stream.IntStream;

/** Selects partitions from each view of a cluster. It selects none that do not exist, and none if no node answers. */
public interface Selection {
    List<PartitionState> in(ClusterView view);

    static Selection all() {
        return ClusterView::partitions;
    }

    static Selection topic(String name) {
        return view -> IntStream.range(0, count(view, name))
                .mapToObj(number -> view.partition(name, number))
                .toList();
    }

    static Selection partition(String topic, int number) {
        return view -> number >= 0 && number < count(view, topic) ? List.of(view.partition(topic, number)) : List.of();
    }

    /** Selects the partition of an internal topic that stores a group or a transactional id. */
    static Selection storing(String topic, String id) {
        return view -> count(view, topic) == 0
                ? List.of()
                : List.of(view.partition(topic, CoordinatorPartition.of(id, count(view, topic))));
    }

    private static int count(ClusterView view, String name) {
        MetadataReport metadata = view.metadata();
        MetadataReport.Topic topic = metadata == null ? null : metadata.topic(name);
        return topic == null ? 0 : topic.partitions().size();
    }
}
