package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.FaultyService;
import io.tidemark.ServiceFault;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.members.IdleMember;
import io.tidemark.chaos.internal.members.Subscription;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A member that {@link ChaosGroup#addMember()} has added to a group. It takes partitions, and reads and commits nothing. It stays until
 * {@link #leave()} or the heal. Thread-safe.
 *
 * <pre>{@code
 * AddedMember member = chaos.group("billing").addMember();
 * List<String> taken = member.awaitPartitions(Duration.ofSeconds(30));
 * member.leave();
 * }</pre>
 */
@ApiStatus.Experimental
public final class AddedMember {
    private static final Duration LOOK = Duration.ofMillis(5);

    private final Cluster cluster;
    private final String groupId;
    private final IdleMember member;
    private final ServiceFault fault;

    private AddedMember(Cluster cluster, Subscription subscription, String groupId) {
        this.cluster = cluster;
        this.groupId = groupId;
        Service service =
                cluster.services().start(same -> new Service(same, groupId, IdleMember.join(same, subscription)));
        this.member = service.member();
        this.fault = cluster.services().faults(service, _ -> {});
    }

    /** Returns when the coordinator lists the member. */
    static AddedMember to(Cluster cluster, String groupId, ActiveFaults faults) {
        AddedMember added = new AddedMember(cluster, subscriptionOf(cluster, groupId), groupId);
        faults.hit();
        faults.toHeal().addChange(added::leave);
        try {
            if (!upTo(cluster, timeout(cluster), groupId).until(added.member::isInGroup)) {
                throw new ClusterException("The coordinator of group [" + groupId + "] has not added a member within "
                        + timeout(cluster) + "; check that its broker runs");
            }
        } catch (RuntimeException e) {
            added.leave();
            throw e;
        }
        faults.declared()
                .add(DeclaredFault.of(
                        "addMember of group " + groupId,
                        added.fault::triggerCount,
                        () -> added.member.hasRebalanced()
                                ? ""
                                : "\n    the assignor has moved no partition to it; the topics need more partitions"));
        faults.remember("addMember", "group " + groupId);
        return added;
    }

    /** A classic group tells the subscription of its members only between two rebalances. */
    private static Subscription subscriptionOf(Cluster cluster, String groupId) {
        return upTo(cluster, timeout(cluster), groupId)
                .failingOn(() -> {
                    GroupState group = cluster.group(groupId).snapshot();
                    if (group.members().isEmpty()) {
                        throw new IllegalArgumentException("Group [" + groupId + "] has no member whose topics a new"
                                + " one could subscribe to. Wait until the application has joined.\n" + group);
                    }
                })
                .until(() -> Subscription.of(cluster, groupId), Optional::isPresent)
                .orElseThrow(() -> new IllegalStateException("No member can be added to group [" + groupId
                        + "]: its members have no topics, or have not finished their rebalance within "
                        + timeout(cluster)
                        + ". Let them poll first.\n" + cluster.group(groupId).snapshot()));
    }

    static Duration timeout(Cluster cluster) {
        return Duration.ofMillis(ClusterInternals.running(cluster).nodes().timeoutMs());
    }

    private static Wait upTo(Cluster cluster, Duration timeout, String groupId) {
        return Wait.upTo(timeout, "the rebalance of group " + groupId)
                .backingOff(LOOK)
                .failingOn(cluster::requireNoHalt);
    }

    /**
     * Waits until the rebalance is over, and returns the partitions of the member, as in {@code orders-0}. The other members must poll
     * meanwhile. The list is empty if the assignor has left no partition for this member.
     *
     * @throws AssertionError if the rebalance is not over in time
     * @throws IllegalStateException if the member has left
     */
    public List<String> awaitPartitions(Duration timeout) {
        if (fault.isHealed()) {
            throw new IllegalStateException("The added member has left group [" + groupId + "]; add another one");
        }
        return upTo(cluster, timeout, groupId)
                .until(member::assignment, Optional::isPresent)
                .orElseThrow(() -> new AssertionError("Group [" + groupId + "] has not finished its rebalance within "
                        + timeout + ". Do its members poll?\n"
                        + cluster.group(groupId).snapshot()));
    }

    /** Lets the member leave, also in the middle of a rebalance. On return the coordinator has removed it, if there is one. */
    public void leave() {
        fault.heal();
    }

    @Override
    public String toString() {
        return "added member of group " + groupId;
    }

    /** Makes the member end with a heal or a reset of the whole cluster, and shows it in the evidence. */
    private record Service(Cluster cluster, String groupId, IdleMember member) implements FaultyService<ServiceFault> {
        @Override
        public ServiceFault faults(Consumer<ServiceFault> listener) {
            ServiceFault fault = ServiceFault.declared(
                    "has a further member, which reads nothing",
                    () -> member.hasRebalanced() ? 1 : 0,
                    () -> cluster.services().stop(this));
            listener.accept(fault);
            return fault;
        }

        @Override
        public String name() {
            return "group " + groupId;
        }

        @Override
        public String describe() {
            return "the test has added the member " + member.memberId();
        }

        @Override
        public void close() {
            member.close();
        }
    }
}
