package io.tidemark.broker.group.assignment;

import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.types.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members and topics for which an assignor computes the target assignment.
 *
 * @param members the members by id
 * @param partitionCounts the number of partitions of each subscribed topic
 * @param isUniform whether all members subscribe to the same topics
 * @param metadata the topics and brokers of the cluster
 */
public record AssignorInput(
        SortedMap<String, Member> members,
        SortedMap<Uuid, Integer> partitionCounts,
        boolean isUniform,
        MetadataImage metadata) {
    public AssignorInput {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        partitionCounts = Collections.unmodifiableSortedMap(new TreeMap<>(partitionCounts));
    }

    /**
     * A member of the group.
     *
     * @param instanceId the instance id of a static member, or null
     * @param rackId the member's rack, or null
     * @param topicIds the existing topics that the member subscribes to
     * @param current the member's part of the current target assignment
     */
    public record Member(
            @Nullable String instanceId, @Nullable String rackId, SortedSet<Uuid> topicIds, Assignment current) {
        public Member {
            topicIds = Collections.unmodifiableSortedSet(new TreeSet<>(topicIds));
        }
    }

    /** Returns the number of partitions of a subscribed topic. */
    public int partitionCount(Uuid topicId) {
        return partitionCounts.getOrDefault(topicId, 0);
    }

    /** Returns the racks of a partition's replicas; empty if there is no such partition. */
    public List<String> racksOf(Uuid topicId, int partition) {
        TopicImage topic = metadata.topics().topic(topicId);
        PartitionRegistration replicas =
                topic == null ? null : topic.partitions().get(partition);
        return replicas == null ? List.of() : MetadataHash.racksOf(replicas, metadata.cluster());
    }
}
