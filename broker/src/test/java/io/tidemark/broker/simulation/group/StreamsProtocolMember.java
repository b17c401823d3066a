package io.tidemark.broker.simulation.group;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A member of a streams group (KIP-1071). Its application has a subtopology for each topic, with the topic's name as its id.
 * So each partition belongs to one task.
 */
final class StreamsProtocolMember extends HeartbeatMember {
    StreamsProtocolMember(Terms terms, SimulatedMachine machine, @Nullable String instanceId) {
        super(terms, machine, instanceId);
    }

    @Override
    ApiMessage request(int memberEpoch, boolean isWhole, @Nullable Set<TopicPartition> told) {
        return new StreamsGroupHeartbeatRequest()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setInstanceId(instanceId)
                .setMemberEpoch(memberEpoch)
                .setRebalanceTimeoutMs(isWhole ? REBALANCE_TIMEOUT_MS : -1)
                .setProcessId(isWhole ? "process-" + machine.id() : null)
                .setTopology(memberEpoch == JOIN ? topology() : null)
                .setActiveTasks(told == null ? null : tasks(told))
                .setStandbyTasks(told == null ? null : new ArrayList<>())
                .setWarmupTasks(told == null ? null : new ArrayList<>());
    }

    private Topology topology() {
        List<Subtopology> parts = new ArrayList<>();
        for (String name : topics) {
            parts.add(new Subtopology().setSubtopologyId(name).setSourceTopics(new ArrayList<>(List.of(name))));
        }
        return new Topology().setSubtopologies(parts);
    }

    private List<TaskIds> tasks(Set<TopicPartition> told) {
        List<TaskIds> tasks = new ArrayList<>();
        for (String name : topics) {
            List<Integer> partitions = numbersOf(name, told);
            if (!partitions.isEmpty()) {
                tasks.add(new TaskIds().setSubtopologyId(name).setPartitions(partitions));
            }
        }
        return tasks;
    }

    @Override
    ErrorCode errorOf(ApiMessage response) {
        return ErrorCode.forCode(((StreamsGroupHeartbeatResponse) response).errorCode());
    }

    @Override
    Answer read(ApiMessage response) {
        StreamsGroupHeartbeatResponse heartbeat = (StreamsGroupHeartbeatResponse) response;
        List<StreamsGroupHeartbeatResponse.TaskIds> tasks = heartbeat.activeTasks();
        Set<TopicPartition> assigned = new TreeSet<>();
        if (tasks != null) {
            tasks.forEach(part -> part.partitions()
                    .forEach(partition -> assigned.add(new TopicPartition(part.subtopologyId(), partition))));
        }
        return new Answer(heartbeat.memberEpoch(), heartbeat.heartbeatIntervalMs(), tasks == null ? null : assigned);
    }

    /** Kafka's {@code GroupMetadataManager.streamsGroupHeartbeat} sends tasks only when they change or a member joins. */
    @Override
    boolean isAssignmentRepeated() {
        return false;
    }
}
