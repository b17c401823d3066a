package io.tidemark.internal.observe.timeline;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.types.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names of the existing topics by id, for records that contain only ids. */
record TopicNames(Map<Uuid, String> byId) {
    static TopicNames of(@Nullable MetadataReport metadata) {
        Map<Uuid, String> names = new HashMap<>();
        if (metadata != null) {
            metadata.topics().values().forEach(topic -> names.put(topic.id(), topic.name()));
        }
        return new TopicNames(names);
    }

    /** Returns the name of a partition, for example {@code orders-0}. A deleted topic is shown with its id. */
    String partition(Uuid topicId, int partition) {
        return byId.getOrDefault(topicId, topicId.toString()) + "-" + partition;
    }

    Stream<String> partitions(Uuid topicId, List<Integer> partitions) {
        return partitions.stream().map(partition -> partition(topicId, partition));
    }
}
