package io.tidemark.chaos.internal.members;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.observe.inspection.GroupInspection;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group that takes partitions, and reads and commits nothing. It follows each rebalance, and joins again if it is
 * removed. Thread-safe.
 *
 * <pre>{@code
 * try (IdleMember member = IdleMember.join(cluster, Subscription.of(cluster, "billing").orElseThrow())) {
 *     await().until(() -> member.assignment().isPresent());
 * }
 * }</pre>
 */
public final class IdleMember implements AutoCloseable {
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(20);

    /** Enough for the election of another coordinator. Without one, the member stays until its session ends. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private final ClusterNodes nodes;
    private final Subscription subscription;
    private final Membership membership;
    private final CompletableFuture<Void> leaving = new CompletableFuture<>();
    private final Thread thread;
    private final Runnable forgetCluster;
    private volatile @Nullable RuntimeException failure;
    private volatile boolean hasRebalanced;

    private IdleMember(Cluster cluster, Subscription subscription) {
        this.nodes = ClusterInternals.running(cluster).nodes();
        this.subscription = subscription;
        Coordinator coordinator = new Coordinator(nodes, subscription.groupId());
        this.membership = subscription.group().type().equals(GroupState.CLASSIC)
                ? new ClassicMembership(coordinator, subscription, leaving::isDone)
                : new HeartbeatMembership(coordinator, subscription);
        this.thread = Thread.ofPlatform()
                .name("tidemark-member-" + subscription.groupId())
                .daemon()
                .inheritInheritableThreadLocals(false)
                .unstarted(this::run);
        this.forgetCluster = ClusterInternals.beforeClose(cluster, this::end);
    }

    /** Lets a member join, and returns at once. One subscription serves any number of members, also during a rebalance. */
    public static IdleMember join(Cluster cluster, Subscription subscription) {
        IdleMember member = new IdleMember(cluster, subscription);
        member.thread.start();
        return member;
    }

    private void run() {
        try {
            while (!leaving.isDone()) {
                ErrorCode error = membership.keepUp();
                if (error != ErrorCode.NONE && !error.isRetriable()) {
                    throw new ClusterException("The coordinator of group [" + subscription.groupId()
                            + "] has refused a new member with " + error + ".\n" + subscription.group());
                }
                Wait.upTo(HEARTBEAT_INTERVAL, "the next heartbeat").untilDone(leaving, () -> false);
            }
            Wait.upTo(LEAVE_TIMEOUT, "a coordinator")
                    .every(HEARTBEAT_INTERVAL)
                    .until(() -> !membership.leave().isRetriable());
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Returns the id of the member; empty until a classic group has given it one. */
    public String memberId() {
        return membership.memberId();
    }

    /**
     * Returns true if the coordinator lists the member. The rebalance has then begun.
     *
     * @throws ClusterException if the coordinator has refused the member
     */
    public boolean isInGroup() {
        Optional<GroupState.Member> listed = group().flatMap(this::in);
        if (listed.filter(member -> membership instanceof ClassicMembership
                        || !member.target().isEmpty())
                .isPresent()) {
            hasRebalanced = true;
        }
        return listed.isPresent();
    }

    /** Returns true once the other members had to react. Unless their group is classic, they only have to if a partition moves. */
    public boolean hasRebalanced() {
        return hasRebalanced || (membership instanceof HeartbeatMembership member && member.hasHadPartitions());
    }

    /**
     * Returns the partitions of the member, as in {@code orders-0}, once the rebalance is over. The list is empty if the assignor has
     * left none for it.
     *
     * @throws ClusterException if the coordinator has refused the member
     */
    public Optional<List<String>> assignment() {
        // Between the two rounds of a cooperative rebalance the group is stable, and nobody has the partitions that
        // move.
        return group().filter(group -> group.state().equals(GroupState.STABLE)
                        && (group.assigned().containsAll(subscription.group().assigned())
                                || group.members().size() == 1))
                .flatMap(this::in)
                .map(GroupState.Member::assigned);
    }

    private Optional<GroupState> group() {
        RuntimeException refusal = failure;
        if (refusal != null) {
            throw new ClusterException(String.valueOf(refusal.getMessage()), refusal);
        }
        return GroupInspection.of(nodes, nodes.viewOfMetadata(), subscription.groupId());
    }

    private Optional<GroupState.Member> in(GroupState group) {
        return group.members().stream()
                .filter(member -> member.memberId().equals(memberId()))
                .findFirst();
    }

    /** Lets the member leave, also in the middle of a rebalance, and returns at once. */
    public void leave() {
        leaving.complete(null);
    }

    /** Lets the member leave, and waits until the coordinator has removed it and its thread has ended. */
    @Override
    public void close() {
        end();
        forgetCluster.run();
    }

    private void end() {
        leave();
        Uninterrupted.run(() -> Wait.withoutLimit("a member to leave").until(() -> !thread.isAlive()));
    }
}
