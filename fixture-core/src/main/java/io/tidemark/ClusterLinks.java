package io.tidemark;

import io.tidemark.broker.faults.network.LinkScope;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.nodes.control.LinkHolds;
import io.tidemark.internal.nodes.faults.FaultSentences;
import io.tidemark.state.EventDetail.Action;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Cuts the network links between the nodes of a cluster. A cut link behaves like TCP over a network that loses every
 * packet: connections are not refused, and data that the sender has not given up arrives after the link is healed.
 * Data of a node that ends before then is lost. Links of clients are not affected. Thread-safe.
 *
 * <p>In a test, prefer {@code chaos.cut}, {@code chaos.isolate} and {@code chaos.split},
 * which are built on this class.
 *
 * <pre>{@code
 * try (LinkFault cut = cluster.links().isolate(1)) {
 *     // broker 1 reaches no other node; clients still reach broker 1
 * }
 * }</pre>
 *
 * <p>Every method throws an {@link IllegalArgumentException} if a node does not exist.
 */
@ApiStatus.Stable
public final class ClusterLinks {
    private final Cluster cluster;
    private final LinkHolds faults;

    ClusterLinks(Cluster cluster, LinkHolds faults) {
        this.cluster = cluster;
        this.faults = faults;
    }

    /** Cuts every link between the nodes of one group and those of another, in both directions. */
    public LinkFault cut(Collection<Integer> some, Collection<Integer> others) {
        SortedSet<Integer> left = known(some);
        SortedSet<Integer> right = known(others);
        return hold(
                "cut(" + left + " <-> " + right + ")",
                "cuts the links of " + nodes(left) + " to and from " + nodes(right),
                LinkScope.between(left, right),
                LinkScope.between(right, left));
    }

    /**
     * Splits the network: cuts every link between nodes of different groups, in both directions.
     *
     * @throws IllegalArgumentException if there are fewer than two groups, or a group is empty
     */
    public LinkFault split(List<? extends Collection<Integer>> groups) {
        List<SortedSet<Integer>> parts = groups.stream().map(this::known).toList();
        if (parts.size() < 2) {
            throw new IllegalArgumentException("A split needs two groups of nodes or more; given are " + parts);
        }
        List<LinkScope> scopes = new ArrayList<>();
        for (SortedSet<Integer> from : parts) {
            for (SortedSet<Integer> to : parts) {
                if (from != to) {
                    scopes.add(LinkScope.between(from, to));
                }
            }
        }
        String name = parts.stream().map(Object::toString).collect(Collectors.joining(" <-> ", "split(", ")"));
        return hold(
                name,
                parts.stream().map(ClusterLinks::nodes).collect(Collectors.joining(" from ", "separates ", "")),
                scopes.toArray(new LinkScope[0]));
    }

    /** Cuts the links from one group of nodes to another in this direction only. The opposite direction stays open. */
    public LinkFault cutOneWay(Collection<Integer> from, Collection<Integer> to) {
        SortedSet<Integer> senders = known(from);
        SortedSet<Integer> receivers = known(to);
        return hold(
                "cutOneWay(" + senders + " -> " + receivers + ")",
                "holds back the traffic from " + nodes(senders) + " to " + nodes(receivers),
                LinkScope.between(senders, receivers));
    }

    /** Cuts every link between a node and all other nodes, including controllers. */
    public LinkFault isolate(int nodeId) {
        SortedSet<Integer> alone = known(List.of(nodeId));
        SortedSet<Integer> others =
                cluster.nodes().stream().map(ClusterNode::id).collect(Collectors.toCollection(TreeSet::new));
        others.removeAll(alone);
        if (others.isEmpty()) {
            throw new IllegalArgumentException("Cannot isolate node [" + nodeId + "]: the cluster has no other");
        }
        return hold(
                "isolate(" + nodeId + ")",
                "cuts node " + nodeId + " off from all other nodes",
                LinkScope.between(alone, others),
                LinkScope.between(others, alone));
    }

    /**
     * Cuts the links between a broker and the controllers. Clients and other brokers still reach it. If it is replaced
     * as a leader, it does not learn of that and continues to act as the leader until another broker's answer tells it.
     *
     * @throws IllegalArgumentException if the broker is also a controller
     */
    public LinkFault isolateFromControllers(int brokerId) {
        SortedSet<Integer> broker = known(List.of(cluster.broker(brokerId).id()));
        SortedSet<Integer> controllers =
                cluster.controllers().stream().map(ClusterNode::id).collect(Collectors.toCollection(TreeSet::new));
        if (controllers.contains(brokerId)) {
            throw new IllegalArgumentException("Broker [" + brokerId
                    + "] is a controller itself; leave out combined(true), or isolate(" + brokerId + ")");
        }
        return hold(
                "isolateFromControllers(" + brokerId + ")",
                "cuts broker " + brokerId + " off from the controllers",
                LinkScope.between(broker, controllers),
                LinkScope.between(controllers, broker));
    }

    /**
     * Stops the follower replicas of a broker from fetching from their leaders. Partitions that the broker leads are
     * still replicated, and its other links, including those to the controllers, stay open. The test fails if the broker
     * never follows a partition, unless the fault is {@linkplain LinkFault#maybe() optional}.
     */
    public LinkFault stallReplication(int brokerId) {
        SortedSet<Integer> follower =
                new TreeSet<>(List.of(cluster.broker(brokerId).id()));
        LinkFault fault = hold(
                "stallReplication(" + brokerId + ")",
                "stalls the replication to broker " + brokerId,
                LinkScope.between(follower, List.of()).on(LinkPurpose.REPLICA_FETCHER));
        FaultTargets.of(cluster).onStall(fault, brokerId);
        return fault;
    }

    /**
     * Holds back the transaction markers that the coordinator on one broker sends to partition leaders.
     *
     * @param leaderIds the brokers that get no markers; empty for all
     */
    LinkFault holdMarkers(int coordinatorId, Collection<Integer> leaderIds) {
        SortedSet<Integer> coordinator =
                new TreeSet<>(List.of(cluster.broker(coordinatorId).id()));
        SortedSet<Integer> leaders = leaderIds.isEmpty() ? new TreeSet<>() : known(leaderIds);
        return hold(
                "holdMarkers(" + coordinatorId + " -> " + (leaders.isEmpty() ? "any" : leaders) + ")",
                "holds back the transaction markers from broker " + coordinatorId
                        + (leaders.isEmpty() ? "" : " to " + nodes(leaders)),
                LinkScope.between(coordinator, leaders).on(LinkPurpose.TRANSACTION_MARKERS));
    }

    /** Heals every link. */
    public void heal() {
        cluster.running().failover().beforeHeal();
        faults.releaseAll();
        cluster.faultLog().add(Action.HEAL_LINKS, "links", "healed", "All links between the nodes were healed.");
    }

    /** @param effect a clause for {@link FaultSentences} */
    private LinkFault hold(String name, String effect, LinkScope... scopes) {
        // Faults with the same name are counted separately, so identity is used here.
        Object which = new Object() {
            @Override
            public String toString() {
                return name;
            }
        };
        List<LinkHolds.Hold> holds = List.of(scopes).stream()
                .map(scope -> faults.hold(
                        scope,
                        (from, to, purpose) -> cluster.faultLog()
                                .onTriggered(
                                        which,
                                        "link " + named(from) + " -> " + named(to),
                                        purpose,
                                        "The fault that " + effect + " holds back traffic from " + sender(from) + " to "
                                                + sender(to) + " (" + purpose + ").")))
                .toList();
        LinkFault fault = new LinkFault(
                name,
                holds,
                cluster.members(),
                cluster.running().failover(),
                times -> cluster.faultLog()
                        .add(
                                "links",
                                "healed " + name + ", triggered " + times + (times == 1 ? " time" : " times"),
                                FaultSentences.end(effect, times)));
        cluster.faultLog().add("links", name, FaultSentences.beginning(effect));
        cluster.faultLog().standing(fault, effect, fault::isHealed, fault::triggerCount);
        return fault;
    }

    private static String nodes(Collection<Integer> ids) {
        return FaultSentences.numbered("node", ids);
    }

    private static String sender(int nodeId) {
        return nodeId < 0 ? "a node" : "node " + nodeId;
    }

    private static String named(int nodeId) {
        return nodeId < 0 ? "?" : String.valueOf(nodeId);
    }

    private SortedSet<Integer> known(Collection<Integer> ids) {
        if (ids.isEmpty()) {
            throw new IllegalArgumentException("A cut needs at least one node on each side; one side is empty");
        }
        return ids.stream().map(id -> cluster.node(id).id()).collect(Collectors.toCollection(TreeSet::new));
    }
}
