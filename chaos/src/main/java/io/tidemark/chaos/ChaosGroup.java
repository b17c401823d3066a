package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import io.tidemark.state.GroupState;
import java.time.Duration;
import java.util.List;

/**
 * Injects faults for one group of any type. Thread-safe.
 *
 * <pre>{@code
 * chaos.group("billing").expireMember("billing-app-2").moveCoordinator();
 * }</pre>
 */
@ApiStatus.Stable
public final class ChaosGroup {
    private final Chaos chaos;
    private final Cluster cluster;
    private final String groupId;

    ChaosGroup(Chaos chaos, Cluster cluster, String groupId) {
        this.chaos = chaos;
        this.cluster = cluster;
        this.groupId = groupId;
    }

    /**
     * Adds a member that subscribes to the topics of the others, takes partitions, and reads and commits nothing. It uses the protocol
     * and the assignor of the group, and has the client id of the fixture. On return the rebalance has begun.
     *
     * <p>Unless the group is classic, its members notice nothing if no partition moves. The test then fails, unless
     * {@link Chaos#maybe()} follows.
     *
     * @throws IllegalArgumentException if the group has no member, or has {@code group.protocol=streams}, or is no group of consumers
     */
    public AddedMember addMember() {
        return AddedMember.to(cluster, groupId, chaos.activeFaults());
    }

    /**
     * {@linkplain #addMember() Adds a member}, waits until it has its partitions, and lets it leave, as in a deployment that is rolled
     * back. The other members must poll in other threads. On return the second rebalance has begun.
     *
     * @throws AssertionError if the first rebalance does not end within the timeout of the cluster
     */
    public ChaosGroup addAndRemoveMember() {
        AddedMember member = addMember();
        try {
            member.awaitPartitions(AddedMember.timeout(cluster));
        } finally {
            member.leave();
        }
        return this;
    }

    /**
     * Removes the members with this {@code client.id} from the group, as if their sessions had timed out. They learn of
     * it at their next heartbeat and rejoin.
     */
    public ChaosGroup expireMember(String clientId) {
        return action("expireMember", clientId, () -> cluster.groups().expireMember(groupId, clientId));
    }

    /**
     * Fences the members with this {@code client.id}: their next heartbeat is refused, as if the group had gone on without
     * them. They lose their partitions without revoking them, and rejoin. A consumer cannot commit the offsets of the
     * records that it is processing.
     *
     * @return the fault; it is triggered once per member
     * @throws IllegalArgumentException if the group has no such member
     */
    public RequestFault fenceMember(String clientId) {
        GroupState group = cluster.group(groupId).snapshot();
        long members = group.members().stream()
                .filter(member -> member.clientId().equals(clientId))
                .count();
        if (members == 0) {
            throw new IllegalArgumentException(
                    "Group [" + groupId + "] has no member with client id [" + clientId + "].\n" + group);
        }
        return chaos.requests()
                .on(heartbeat(group))
                .group(groupId)
                .fromClient(clientId)
                .times((int) members)
                .answer(group.epochs() == null ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.FENCED_MEMBER_EPOCH);
    }

    private static ApiKey heartbeat(GroupState group) {
        return switch (group.type()) {
            case GroupState.CONSUMER -> ApiKey.CONSUMER_GROUP_HEARTBEAT;
            case GroupState.SHARE -> ApiKey.SHARE_GROUP_HEARTBEAT;
            case GroupState.STREAMS -> ApiKey.STREAMS_GROUP_HEARTBEAT;
            default -> ApiKey.HEARTBEAT;
        };
    }

    /**
     * Ends the locks of all records that members of a share group have acquired, as if the members had held them for too
     * long. The records are delivered again, to any member. The acknowledgements of the former holders are refused.
     * The test fails if no record is locked, unless {@link Chaos#maybe()} follows.
     *
     * <pre>{@code
     * ConsumerRecords<String, String> jobs = slow.poll(timeout);
     * chaos.group("workers").expireLocks(); // another worker gets the same jobs
     * }</pre>
     */
    public ChaosGroup expireLocks() {
        return action(
                "expireLocks",
                "",
                () -> chaos.activeFaults()
                        .acted(
                                "expireLocks of group " + groupId,
                                cluster.groups().expireLocks(groupId),
                                "no member held a record. Let one poll first"));
    }

    /**
     * Makes the group rebalance: all current members rejoin after their next heartbeat. In a classic group, this
     * heartbeat is answered with REBALANCE_IN_PROGRESS. In another group, the members lose their partitions first: the
     * heartbeat of one member is answered with FENCED_MEMBER_EPOCH, and the others are removed from the group
     * as by {@link #expireMember}.
     *
     * @return the fault; it is triggered once per member in a classic group, and once in another group
     */
    public RequestFault rebalance() {
        GroupState group = cluster.group(groupId).snapshot();
        if (group.epochs() != null) {
            return fenceAll(group);
        }
        return chaos.requests()
                .on(ApiKey.HEARTBEAT)
                .group(groupId)
                .times(Math.max(1, group.members().size()))
                .answer(ErrorCode.REBALANCE_IN_PROGRESS);
    }

    /** A fenced member rejoins at once, so a fault that counts heartbeats could hit it twice and miss another member. */
    private RequestFault fenceAll(GroupState group) {
        RequestRule heartbeat =
                chaos.requests().on(heartbeat(group)).group(groupId).once();
        List<String> clientIds =
                group.members().stream().map(GroupState.Member::clientId).toList();
        if (clientIds.isEmpty()) {
            return heartbeat.answer(ErrorCode.FENCED_MEMBER_EPOCH);
        }
        String fenced = clientIds.getFirst();
        boolean isShared = clientIds.lastIndexOf(fenced) > 0;
        RequestFault fault = heartbeat.fromClient(fenced).answer(ErrorCode.FENCED_MEMBER_EPOCH);
        clientIds.stream()
                .distinct()
                .filter(clientId -> isShared || !clientId.equals(fenced))
                .forEach(this::expireMember);
        return fault;
    }

    /** Delays every JoinGroup request of a classic group, so that the other members wait. */
    public RequestFault delayJoin(Duration by) {
        return chaos.requests().on(ApiKey.JOIN_GROUP).group(groupId).delay(by);
    }

    /** Moves the group coordinator to another broker. */
    public ChaosGroup moveCoordinator() {
        return action("moveCoordinator", "", () -> cluster.groups().moveCoordinator(groupId));
    }

    /** Kills the broker that is the group coordinator. */
    public ChaosGroup killCoordinator() {
        chaos.kill(cluster.groups().coordinatorPartition(groupId).leader());
        return this;
    }

    private ChaosGroup action(String kind, String what, Runnable doIt) {
        chaos.activeFaults().action(kind, "group " + groupId + (what.isEmpty() ? "" : ", " + what), doIt);
        return this;
    }
}
