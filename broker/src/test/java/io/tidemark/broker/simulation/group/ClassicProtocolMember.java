package io.tidemark.broker.simulation.group;

import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.broker.protocol.message.ConsumerProtocolAssignment;
import io.tidemark.broker.protocol.message.ConsumerProtocolSubscription;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.HeartbeatResponse;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.SyncGroupRequest;
import io.tidemark.broker.protocol.message.SyncGroupResponse;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A member of the classic protocol, which gives up all its partitions in each rebalance. */
final class ClassicProtocolMember extends CommittingMember {
    private static final short PROTOCOL_VERSION = 3;
    private static final String ASSIGNOR = "range";
    private static final int REBALANCE_TIMEOUT_MS = 1_500;
    private static final long HEARTBEAT_MS = 250;

    private int generation = -1;
    private boolean isLeader;

    /** How many of the partitions that were added to the topics this member has assigned as the leader. */
    private long addedAndAssigned;

    ClassicProtocolMember(Terms terms, SimulatedMachine machine, @Nullable String instanceId) {
        super(terms, machine, instanceId);
    }

    @Override
    int reachedEpoch() {
        return generation;
    }

    @Override
    void join() {
        memberId = "";
        requestJoin();
        beginCommits();
    }

    @Override
    void leave() {
        LeaveGroupRequest request = new LeaveGroupRequest()
                .setGroupId(groupId)
                .setMembers(new ArrayList<>(List.of(new LeaveGroupRequest.MemberIdentity()
                        .setMemberId(memberId)
                        .setGroupInstanceId(instanceId))));
        ask(
                question(
                        LATEST_VERSION,
                        () -> request,
                        response -> ErrorCode.forCode(((LeaveGroupResponse) response).errorCode()),
                        1_000),
                (error, response) -> {});
    }

    private void requestJoin() {
        owned.stream().findFirst().ifPresent(this::commitLate);
        owned.clear();
        generation = -1;
        JoinGroupRequest request = new JoinGroupRequest()
                .setGroupId(groupId)
                .setSessionTimeoutMs(options.sessionTimeoutMs)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setProtocolType("consumer")
                .setProtocols(new ArrayList<>(List.of(new JoinGroupRequest.JoinGroupRequestProtocol()
                        .setName(ASSIGNOR)
                        .setMetadata(subscription()))));
        Question question = question(
                LATEST_VERSION,
                () -> request,
                response -> ErrorCode.forCode(((JoinGroupResponse) response).errorCode()),
                0);
        askInThisLife(question, (error, response) -> onJoin(error, (JoinGroupResponse) response));
    }

    private byte[] subscription() {
        MessageWriter out = new MessageWriter();
        out.writeShort(PROTOCOL_VERSION);
        new ConsumerProtocolSubscription().setTopics(new ArrayList<>(topics)).write(out, PROTOCOL_VERSION);
        return out.toByteArray();
    }

    private void onJoin(ErrorCode error, JoinGroupResponse response) {
        switch (error) {
            case NONE -> {
                memberId = response.memberId();
                sync(response);
            }
            case MEMBER_ID_REQUIRED -> {
                memberId = response.memberId();
                requestJoin();
            }
            case REBALANCE_IN_PROGRESS -> laterInThisLife(50, this::requestJoin);
            default -> onRefused("JoinGroup", error);
        }
    }

    private void sync(JoinGroupResponse joined) {
        isLeader = joined.leader().equals(memberId);
        addedAndAssigned = joined.skipAssignment() ? 0 : addedAndKnown();
        SyncGroupRequest request = new SyncGroupRequest()
                .setGroupId(groupId)
                .setGenerationId(joined.generationId())
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setProtocolType("consumer")
                .setProtocolName(ASSIGNOR)
                .setAssignments(isLeader ? assignments(joined) : new ArrayList<>());
        Question question = question(
                LATEST_VERSION,
                () -> request,
                response -> ErrorCode.forCode(((SyncGroupResponse) response).errorCode()),
                0);
        askInThisLife(question, (error, response) -> {
            if (error == ErrorCode.NONE) {
                generation = joined.generationId();
                own((SyncGroupResponse) response);
                laterInThisLife(HEARTBEAT_MS, this::heartbeat);
            } else if (error == ErrorCode.REBALANCE_IN_PROGRESS) {
                requestJoin();
            } else {
                onRefused("SyncGroup", error);
            }
        });
    }

    /** Gives the partitions to the members in turn. */
    private List<SyncGroupRequest.SyncGroupRequestAssignment> assignments(JoinGroupResponse joined) {
        List<String> members = joined.members().stream()
                .map(JoinGroupResponse.JoinGroupResponseMember::memberId)
                .toList();
        Map<String, ConsumerProtocolAssignment> parts = new TreeMap<>();
        members.forEach(member -> parts.put(member, new ConsumerProtocolAssignment()));
        int turn = 0;
        for (String name : topics) {
            for (int partition : topic(name).leaders.keySet()) {
                parts.get(members.get(turn++ % members.size()))
                        .assignedPartitions()
                        .add(new ConsumerProtocolAssignment.TopicPartition()
                                .setTopic(name)
                                .setPartitions(new ArrayList<>(List.of(partition))));
            }
        }
        List<SyncGroupRequest.SyncGroupRequestAssignment> all = new ArrayList<>();
        parts.forEach((member, part) -> all.add(new SyncGroupRequest.SyncGroupRequestAssignment()
                .setMemberId(member)
                .setAssignment(ConsumerProtocol.write(part, PROTOCOL_VERSION))));
        return all;
    }

    private void own(SyncGroupResponse response) {
        if (response.assignment().length > 0) {
            ConsumerProtocol.assignment(response.assignment())
                    .assignedPartitions()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition -> owned.add(new TopicPartition(topic.topic(), partition))));
        }
        note("IS SYNCED");
        groupOracle.onOwned(groupId, identity(), generation, owned);
    }

    private long addedAndKnown() {
        return oracle.existingPartitions().stream()
                .filter(model -> model.isAdded && topics.contains(model.name.topic()))
                .filter(model -> topic(model.name.topic()).leaders.containsKey(model.name.partition()))
                .count();
    }

    private void heartbeat() {
        topics.forEach(this::refreshIfGrown);
        // In this protocol the coordinator ignores new partitions (Kafka's ConsumerCoordinator.rejoinNeededOrPending).
        if (isLeader && addedAndKnown() > addedAndAssigned) {
            requestJoin();
            return;
        }
        HeartbeatRequest request = new HeartbeatRequest()
                .setGroupId(groupId)
                .setGenerationId(generation)
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId);
        askInThisLife(question(LATEST_VERSION, () -> request, ClassicProtocolMember::errorOf, 0), (error, response) -> {
            if (error == ErrorCode.NONE) {
                maybeStall();
                laterInThisLife(HEARTBEAT_MS, this::heartbeat);
            } else if (error == ErrorCode.REBALANCE_IN_PROGRESS) {
                laterInThisLife(random.nextLong(0, 200), this::requestJoin);
            } else {
                onRefused("Heartbeat", error);
            }
        });
    }

    private static ErrorCode errorOf(ApiMessage response) {
        return ErrorCode.forCode(((HeartbeatResponse) response).errorCode());
    }

    private void onRefused(String what, ErrorCode error) {
        switch (error) {
            case ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, GROUP_ID_NOT_FOUND -> {
                note("IS FENCED with " + error);
                memberId = "";
            }
            default -> unexpected(what, error);
        }
        laterInThisLife(random.nextLong(10, 300), this::requestJoin);
    }
}
