package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.group.assignment.KafkaIds;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.types.Uuid;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.coordinator.group.api.assignor.ConsumerGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.ShareGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;

/** Lets Kafka's coordinator use an assignor of this broker. */
record KafkaAssignor(PartitionAssignor assignor, boolean isOfShareGroups)
        implements ConsumerGroupPartitionAssignor, ShareGroupPartitionAssignor {
    @Override
    public String name() {
        return assignor.name();
    }

    /** Returns how many partitions can be assigned. In a share group, the others have no state yet. */
    private static int assignable(GroupSpec spec, org.apache.kafka.common.Uuid id, int partitions) {
        int count = 0;
        while (count < partitions && spec.isPartitionAssignable(id, count)) {
            count++;
        }
        return count;
    }

    @Override
    public GroupAssignment assign(GroupSpec spec, SubscribedTopicDescriber topics) {
        SortedMap<String, AssignorInput.Member> members = new TreeMap<>();
        SortedMap<Uuid, Integer> counts = new TreeMap<>();
        for (String memberId : spec.memberIds()) {
            TreeSet<Uuid> topicIds = new TreeSet<>();
            for (org.apache.kafka.common.Uuid id :
                    spec.memberSubscription(memberId).subscribedTopicIds()) {
                topicIds.add(KafkaIds.ofKafka(id));
                int count = topics.numPartitions(id);
                counts.put(KafkaIds.ofKafka(id), isOfShareGroups ? assignable(spec, id, count) : count);
            }
            SortedMap<Uuid, Collection<Integer>> current = new TreeMap<>();
            spec.memberAssignment(memberId)
                    .partitions()
                    .forEach((id, ofTopic) -> current.put(KafkaIds.ofKafka(id), ofTopic));
            members.put(
                    memberId,
                    new AssignorInput.Member(
                            spec.memberSubscription(memberId).instanceId().orElse(null),
                            null,
                            topicIds,
                            Assignment.of(current)));
        }
        counts.values().removeIf(count -> count == 0 && isOfShareGroups);
        boolean isUniform = spec.subscriptionType() == SubscriptionType.HOMOGENEOUS;
        Map<String, MemberAssignment> result = new HashMap<>();
        assignor.assign(new AssignorInput(members, counts, isUniform, MetadataImage.EMPTY))
                .forEach((memberId, assignment) -> {
                    Map<org.apache.kafka.common.Uuid, Set<Integer>> partitions = new HashMap<>();
                    assignment
                            .partitions()
                            .forEach((id, ofTopic) -> partitions.put(KafkaIds.toKafka(id), new HashSet<>(ofTopic)));
                    result.put(memberId, () -> partitions);
                });
        return new GroupAssignment(result);
    }
}
