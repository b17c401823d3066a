package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.coordinator.CoordinatorPartition;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupRequest.MemberIdentity;
import io.tidemark.broker.protocol.message.LeaveGroupResponse;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.errors.ClusterException;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.nodes.node.RepeatedCall.Answer;
import io.tidemark.internal.observe.inspection.CoordinatorRequests;
import io.tidemark.internal.observe.inspection.GroupSurvey;
import io.tidemark.internal.observe.inspection.ShareGroupInspection;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Disturbs groups on purpose, of any type. Thread-safe.
 *
 * <p>In a test, prefer {@code chaos.group(id)}, which is built on this class.
 *
 * <pre>{@code
 * cluster.groups().expireMember("billing", "billing-app-2"); // its client learns of it at the next heartbeat
 * cluster.groups().moveCoordinator("billing");
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterGroups {
    /** How long a client may take to reconnect, for example after its broker was restarted. */
    private static final long RECONNECT_MS = 1_000;

    /** The member epoch with which a member leaves its group. */
    private static final int LEAVING = -1;

    private final Cluster cluster;

    ClusterGroups(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Removes the members with the given client id from a group, as if their sessions had timed out. Their partitions
     * go to the other members. The removed members receive UNKNOWN_MEMBER_ID at their next request and join again.
     *
     * @return the number of members removed
     * @throws IllegalArgumentException if the group has no such member
     */
    public int expireMember(String groupId, String clientId) {
        GroupState group = cluster.group(groupId).snapshot();
        List<Member> members = group.members().stream()
                .filter(member -> member.clientId().equals(clientId))
                .toList();
        if (members.isEmpty()) {
            throw new IllegalArgumentException(
                    "Group [" + groupId + "] has no member with client id [" + clientId + "].\n" + group);
        }
        remove(group, members);
        cluster.faultLog()
                .add(
                        "group " + groupId,
                        "members of [" + clientId + "] expired on purpose",
                        "The sessions of [" + clientId + "] in group " + groupId + " were expired.");
        return members.size();
    }

    /**
     * Removes the members of all groups whose clients are gone: they have no connection to the cluster, and do not
     * reconnect within a second. A consumer that is closed while its coordinator is down cannot leave its group, and the
     * next members would wait until its session ends, by default for 45 seconds.
     *
     * @return the number of members removed
     * @throws ClusterException if a group coordinator is not available in time, for example because its broker is down
     */
    public int expireDisconnectedMembers() {
        Readiness.awaitNothing(
                cluster.members(),
                this::coordinatorsNotReady,
                "Not every group coordinator is available",
                cluster.members().timeoutMs());
        try {
            Readiness.awaitNothing(
                    cluster.members(), this::disconnected, "Members of groups are not connected", RECONNECT_MS);
            return 0;
        } catch (ClusterException e) {
            cluster.requireNoHalt();
            List<Disconnected> gone = disconnected();
            gone.forEach(members -> remove(members.group(), members.members()));
            return gone.stream().mapToInt(members -> members.members().size()).sum();
        }
    }

    /** Returns the partitions whose groups are unknown now: a new leader has to load them first. */
    private List<String> coordinatorsNotReady() {
        return cluster
                .members()
                .view(InternalTopics.CONSUMER_OFFSETS, -1)
                .partitionsOf(InternalTopics.CONSUMER_OFFSETS)
                .stream()
                .filter(partition -> !ClusterView.hasLeaderInOffice(partition))
                .map(PartitionState::toString)
                .toList();
    }

    /** The members of a group whose clients have no connection. */
    private record Disconnected(GroupState group, List<Member> members) {}

    private List<Disconnected> disconnected() {
        Set<String> connected = cluster.journal().connectedClients();
        ClusterView view = cluster.members().viewOfMetadata();
        return GroupSurvey.states(cluster.members(), view).stream()
                .map(group -> new Disconnected(
                        group,
                        group.members().stream()
                                .filter(member -> !connected.contains(member.clientId()))
                                .toList()))
                .filter(members -> !members.members().isEmpty())
                .toList();
    }

    /**
     * Ends the locks of all records that members of a share group have acquired, as if the members had taken longer than
     * {@code share.record.lock.duration.ms}, by default 30 seconds. The records are delivered again, and later
     * acknowledgements of the members are refused with INVALID_RECORD_STATE.
     *
     * <pre>{@code
     * ConsumerRecords<String, String> jobs = slow.poll(timeout);
     * cluster.groups().expireLocks("workers"); // another worker gets the jobs now
     * }</pre>
     *
     * @return the number of records
     * @throws IllegalArgumentException if no running broker knows the group, or if it is not a share group
     * @throws UnsupportedByBackendException without {@link Capability#SHARE_LOCKS}
     */
    public long expireLocks(String groupId) {
        cluster.require(Capability.SHARE_LOCKS);
        GroupState group = cluster.group(groupId).snapshot();
        if (!group.type().equals(GroupState.SHARE)) {
            throw new IllegalArgumentException(
                    "Group [" + groupId + "] has no locks: it is a " + group.type() + " group, not a share group");
        }
        long expired = ShareGroupInspection.expireLocks(cluster.members(), groupId);
        cluster.faultLog()
                .add(
                        "group " + groupId,
                        "locks of " + expired + " records ended on purpose",
                        "The locks of group " + groupId + " were expired, on " + expired
                                + (expired == 1 ? " record." : " records."));
        return expired;
    }

    private void remove(GroupState group, List<Member> members) {
        if (group.type().equals(GroupState.SHARE) || group.type().equals(GroupState.STREAMS)) {
            members.forEach(member -> leave(group, member));
            return;
        }
        List<MemberIdentity> identities = members.stream()
                .map(member -> new MemberIdentity().setMemberId(member.memberId()))
                .toList();
        LeaveGroupResponse response = CoordinatorRequests.ofGroup(
                        cluster.members(),
                        group,
                        new LeaveGroupRequest().setGroupId(group.groupId()).setMembers(identities),
                        LeaveGroupResponse.class,
                        LeaveGroupResponse::errorCode,
                        "remove members of group " + group.groupId())
                .response();
        if (response.errorCode() != ErrorCode.NONE.code()) {
            throw new ClusterException("Could not remove the members " + members + " of group " + group.groupId() + ": "
                    + ErrorCode.forCode(response.errorCode()));
        }
    }

    /** Sends the request with which a member leaves. Admin clients cannot remove members of share and streams groups. */
    private void leave(GroupState group, Member member) {
        if (group.type().equals(GroupState.SHARE)) {
            leave(
                    group,
                    member,
                    new ShareGroupHeartbeatRequest()
                            .setGroupId(group.groupId())
                            .setMemberId(member.memberId())
                            .setMemberEpoch(LEAVING),
                    ShareGroupHeartbeatResponse.class,
                    ShareGroupHeartbeatResponse::errorCode);
        } else {
            leave(
                    group,
                    member,
                    new StreamsGroupHeartbeatRequest()
                            .setGroupId(group.groupId())
                            .setMemberId(member.memberId())
                            .setMemberEpoch(LEAVING),
                    StreamsGroupHeartbeatResponse.class,
                    StreamsGroupHeartbeatResponse::errorCode);
        }
    }

    private <R extends ApiMessage> void leave(
            GroupState group, Member member, ApiMessage request, Class<R> type, Function<R, Short> errorCode) {
        Answer<R> answer = CoordinatorRequests.ofGroup(
                cluster.members(), group, request, type, errorCode, "remove a member of group " + group.groupId());
        short error = errorCode.apply(answer.response());
        if (error != ErrorCode.NONE.code() && !answer.isRepetition(error, ErrorCode.UNKNOWN_MEMBER_ID)) {
            throw new ClusterException("Could not remove the member " + member + " of group " + group.groupId() + ": "
                    + ErrorCode.forCode(error));
        }
    }

    /**
     * Returns the partition of {@code __consumer_offsets} whose leader coordinates the group. The group need not exist.
     */
    public PartitionHandle coordinatorPartition(String groupId) {
        int partitions =
                cluster.topic(InternalTopics.CONSUMER_OFFSETS).partitions().size();
        return cluster.partition(InternalTopics.CONSUMER_OFFSETS, CoordinatorPartition.of(groupId, partitions));
    }

    /**
     * Moves the coordinator of a group to another broker. On return the new coordinator has loaded the group and
     * answers requests.
     *
     * @return the id of the new coordinator
     */
    public int moveCoordinator(String groupId) {
        PartitionHandle partition = coordinatorPartition(groupId);
        int coordinator = cluster.leadership().move(partition.topic(), partition.partition());
        cluster.faultLog()
                .add(
                        "group " + groupId,
                        "coordinated by broker " + coordinator + " on purpose",
                        "The coordinator of group " + groupId + " was moved to broker " + coordinator + ".");
        return coordinator;
    }

    @Override
    public String toString() {
        return "groups of " + cluster;
    }
}
