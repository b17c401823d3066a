package io.tidemark.internal.nodes.plugins;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.ConsumerGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.MemberSubscription;
import org.apache.kafka.coordinator.group.api.assignor.PartitionAssignorException;
import org.apache.kafka.coordinator.group.api.assignor.ShareGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;

/** Gives a member partition 0 of its topics, and fails if that has no replica in the member's rack. */
public class FirstPartitionAssignor implements ConsumerGroupPartitionAssignor, ShareGroupPartitionAssignor {
    @Override
    public String name() {
        return "first";
    }

    @Override
    public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber topics) {
        Map<String, MemberAssignment> assignments = new HashMap<>();
        for (String memberId : group.memberIds()) {
            MemberSubscription member = group.memberSubscription(memberId);
            Map<Uuid, Set<Integer>> partitions = new HashMap<>();
            for (Uuid topicId : member.subscribedTopicIds()) {
                if (!topics.racksForPartition(topicId, 0)
                        .contains(member.rackId().orElseThrow())) {
                    throw new PartitionAssignorException(
                            "no replica in rack " + member.rackId().orElseThrow());
                }
                if (group.isPartitionAssignable(topicId, 0)) {
                    partitions.put(topicId, Set.of(0));
                }
            }
            assignments.put(memberId, () -> partitions);
        }
        return new GroupAssignment(assignments);
    }
}
