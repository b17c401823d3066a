package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.metadata.TopicImage;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.MemberSubscription;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;

/** Shows the members and the topics of a group to an assignor that implements Kafka's interface. */
record KafkaGroupSpec(AssignorInput input) implements GroupSpec, SubscribedTopicDescriber {
    private record Subscription(Optional<String> rackId, Optional<String> instanceId, Set<Uuid> subscribedTopicIds)
            implements MemberSubscription {}

    static io.tidemark.broker.types.Uuid fromKafka(Uuid id) {
        return new io.tidemark.broker.types.Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    private static Uuid toKafka(io.tidemark.broker.types.Uuid id) {
        return new Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }

    @Override
    public Collection<String> memberIds() {
        return input.members().keySet();
    }

    @Override
    public SubscriptionType subscriptionType() {
        return input.isUniform() ? SubscriptionType.HOMOGENEOUS : SubscriptionType.HETEROGENEOUS;
    }

    @Override
    public boolean isPartitionAssigned(Uuid topicId, int partition) {
        return input.members().values().stream()
                .anyMatch(member -> member.current().contains(fromKafka(topicId), partition));
    }

    /** A partition of a share group can be assigned when the share coordinator has a state for it. */
    @Override
    public boolean isPartitionAssignable(Uuid topicId, int partition) {
        return partition < input.partitionCount(fromKafka(topicId));
    }

    @Override
    public MemberSubscription memberSubscription(String memberId) {
        AssignorInput.Member member = input.members().get(memberId);
        if (member == null) {
            throw new IllegalArgumentException("The group has no member [" + memberId + "]; it has " + memberIds());
        }
        Set<Uuid> topicIds = new LinkedHashSet<>();
        member.topicIds().forEach(id -> topicIds.add(toKafka(id)));
        return new Subscription(
                Optional.ofNullable(member.rackId()), Optional.ofNullable(member.instanceId()), topicIds);
    }

    @Override
    public MemberAssignment memberAssignment(String memberId) {
        AssignorInput.Member member = input.members().get(memberId);
        Map<Uuid, Set<Integer>> partitions = new LinkedHashMap<>();
        if (member != null) {
            member.current().partitions().forEach((id, numbers) -> partitions.put(toKafka(id), new TreeSet<>(numbers)));
        }
        return () -> partitions;
    }

    @Override
    public int numPartitions(Uuid topicId) {
        TopicImage topic = input.metadata().topics().topic(fromKafka(topicId));
        return topic == null ? -1 : topic.partitions().size();
    }

    @Override
    public Set<String> racksForPartition(Uuid topicId, int partition) {
        return new TreeSet<>(input.racksOf(fromKafka(topicId), partition));
    }
}
