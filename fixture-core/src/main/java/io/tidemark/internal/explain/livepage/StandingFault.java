package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterNode;
import io.tidemark.LinkFault;
import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.network.LinkScope;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestScopes;
import io.tidemark.state.NodeState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A fault of a node, of links or of requests that is in force in a cluster, whoever has begun it.
 *
 * @param key is equal in all readings of the same fault
 * @param nodeIds the nodes that are down, paused, cut off or stalled
 * @param triggerCount null for the fault of a node
 * @param heal ends the fault, unless it is that of a node
 */
record StandingFault(
        Object key,
        Kind kind,
        String name,
        Set<Integer> nodeIds,
        @Nullable LongSupplier triggerCount,
        Runnable heal) {
    enum Kind {
        /** A node was killed, stopped or paused. */
        NODE,
        /** A node has ended by itself, for example at a fault of its disk. */
        FAILURE,
        CUT,
        STALL,
        OTHER
    }

    /** Returns the faults that a cluster has now. */
    static List<StandingFault> allOf(Cluster cluster) {
        List<StandingFault> all = new ArrayList<>();
        cluster.nodes().forEach(node -> of(node).ifPresent(all::add));
        ClusterInternals.linkFaults(cluster).forEach((fault, scopes) -> all.add(of(fault, scopes)));
        ClusterControl control = ClusterInternals.running(cluster).control();
        if (control.capabilities().contains(Capability.REQUEST_FAULTS)) {
            control.requestFaults().faults().forEach(fault -> all.add(of(fault)));
        }
        return all;
    }

    private static Optional<StandingFault> of(ClusterNode node) {
        NodeState state = node.state();
        Optional<String> name = switch (state) {
            case KILLED -> Optional.of("kill " + node.id());
            case STOPPED -> Optional.of("stop " + node.id());
            case PAUSED -> Optional.of("pause " + node.id());
            case FAILED -> Optional.of("node " + node.id() + " has failed");
            case STARTING, RUNNING -> Optional.empty();
        };
        Kind kind = state == NodeState.FAILED ? Kind.FAILURE : Kind.NODE;
        return name.map(text -> new StandingFault(List.of(node, state), kind, text, Set.of(node.id()), null, () -> {}));
    }

    private static StandingFault of(LinkFault fault, List<LinkScope> scopes) {
        LinkScope first = scopes.getFirst();
        Kind kind = Kind.OTHER;
        Set<Integer> nodeIds = Set.of();
        if (first.purpose().isEmpty()) {
            kind = Kind.CUT;
            nodeIds = cutOff(scopes);
        } else if (first.purpose().equals(LinkPurpose.REPLICA_FETCHER)) {
            kind = Kind.STALL;
            nodeIds = first.from();
        }
        return new StandingFault(fault, kind, fault.toString(), nodeIds, fault::triggerCount, fault::heal);
    }

    private static StandingFault of(RequestFault fault) {
        Set<Integer> stalled =
                RequestScopes.stallOf(fault).map(RequestScopes.Stall::followers).orElse(Set.of());
        Kind kind = stalled.isEmpty() ? Kind.OTHER : Kind.STALL;
        return new StandingFault(fault, kind, fault.toString(), stalled, fault::triggerCount, fault::heal);
    }

    /** Returns the nodes on the smaller side of each direction of a cut, and those of both sides if neither is smaller. */
    private static Set<Integer> cutOff(List<LinkScope> scopes) {
        Set<Integer> nodeIds = new HashSet<>();
        for (LinkScope scope : scopes) {
            if (scope.from().size() <= scope.to().size()) {
                nodeIds.addAll(scope.from());
            }
            if (scope.to().size() <= scope.from().size()) {
                nodeIds.addAll(scope.to());
            }
        }
        return nodeIds;
    }

    boolean isOfNode() {
        return kind == Kind.NODE || kind == Kind.FAILURE;
    }
}
