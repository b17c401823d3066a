package io.tidemark.broker.simulation.group;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A member of the consumer protocol (KIP-848). */
final class ConsumerProtocolMember extends HeartbeatMember {
    ConsumerProtocolMember(Terms terms, SimulatedMachine machine, @Nullable String instanceId) {
        super(terms, machine, instanceId);
    }

    @Override
    ApiMessage request(int memberEpoch, boolean isWhole, @Nullable Set<TopicPartition> told) {
        return new ConsumerGroupHeartbeatRequest()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setInstanceId(instanceId)
                .setMemberEpoch(memberEpoch)
                .setRebalanceTimeoutMs(isWhole ? REBALANCE_TIMEOUT_MS : -1)
                .setSubscribedTopicNames(isWhole ? new ArrayList<>(topics) : null)
                .setTopicPartitions(told == null ? null : byTopic(told));
    }

    private List<TopicPartitions> byTopic(Set<TopicPartition> told) {
        List<TopicPartitions> lists = new ArrayList<>();
        for (String name : topics) {
            List<Integer> partitions = numbersOf(name, told);
            if (!partitions.isEmpty()) {
                lists.add(new TopicPartitions().setTopicId(topic(name).id).setPartitions(partitions));
            }
        }
        return lists;
    }

    @Override
    ErrorCode errorOf(ApiMessage response) {
        return ErrorCode.forCode(((ConsumerGroupHeartbeatResponse) response).errorCode());
    }

    @Override
    Answer read(ApiMessage response) {
        ConsumerGroupHeartbeatResponse heartbeat = (ConsumerGroupHeartbeatResponse) response;
        ConsumerGroupHeartbeatResponse.Assignment assignment = heartbeat.assignment();
        Set<TopicPartition> assigned = new TreeSet<>();
        if (assignment != null) {
            for (ConsumerGroupHeartbeatResponse.TopicPartitions topic : assignment.topicPartitions()) {
                String name = nameOf(topic.topicId());
                if (name == null) {
                    groupOracle.onUnexpected(
                            machine.id(), groupId, "[INV-71] " + this + " got a partition of another topic");
                } else {
                    topic.partitions().forEach(partition -> assigned.add(new TopicPartition(name, partition)));
                }
            }
        }
        return new Answer(
                heartbeat.memberEpoch(), heartbeat.heartbeatIntervalMs(), assignment == null ? null : assigned);
    }

    @Override
    boolean isAssignmentRepeated() {
        return true;
    }
}
