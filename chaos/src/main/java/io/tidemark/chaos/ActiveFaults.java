package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterLinks;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterService;
import io.tidemark.FaultTargets;
import io.tidemark.LinkFault;
import io.tidemark.NodeDisk;
import io.tidemark.SecurityChange;
import io.tidemark.ServiceFault;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.internal.strikes.Strike;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.lifecycle.AddressFaults.AddressFault;
import io.tidemark.internal.lifecycle.NodeRestarts;
import io.tidemark.internal.lifecycle.Zones;
import io.tidemark.internal.nodes.faults.FaultTarget;
import io.tidemark.internal.nodes.node.BrokerFencing;
import io.tidemark.internal.nodes.node.FaultClaims;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestScopes;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Records the faults that one {@link Chaos} injects. Its {@link FaultSet} heals them. Thread-safe. */
final class ActiveFaults {
    private final Cluster cluster;
    private final FaultSet toHeal;
    private final long startNanos = SystemTime.nanos();
    private final Set<Integer> refusing = ConcurrentHashMap.newKeySet();
    private final Set<Integer> evicted = ConcurrentHashMap.newKeySet();
    private final Map<LinkFault, DeclaredFault> linkFaults = new LinkedHashMap<>();
    private final Map<RequestFault, DeclaredFault> requestFaults = new LinkedHashMap<>();
    private final Queue<ArmedIncident> incidents = new ConcurrentLinkedQueue<>();
    private final DeclaredFaults declared = new DeclaredFaults();
    private final List<Fault> timeline = new ArrayList<>();
    private final SplittableRandom random;

    ActiveFaults(Cluster cluster) {
        this.cluster = cluster;
        this.random = new SplittableRandom(cluster.seed());
        this.toHeal = new FaultSet(
                cluster,
                node -> remember(node.state() == NodeState.PAUSED ? "resume" : "restart", String.valueOf(node.id())));
    }

    FaultSet toHeal() {
        return toHeal;
    }

    DeclaredFaults declared() {
        return declared;
    }

    synchronized List<Fault> timeline() {
        return List.copyOf(timeline);
    }

    synchronized List<LinkFault> linkFaults() {
        return List.copyOf(linkFaults.keySet());
    }

    synchronized long nextSeed() {
        return random.nextLong();
    }

    synchronized void remember(String kind, String target) {
        timeline.add(new Fault(SystemTime.since(startNanos).toMillis(), kind, target));
    }

    /** Says that a fault which needs no trigger takes effect. A node says that by itself when it ends or is paused. */
    void hit() {
        ClusterInternals.running(cluster).faultLog().onHit();
    }

    /** Does something that needs no heal, and notes it in the timeline. */
    void action(String kind, String target, Runnable doIt) {
        hit();
        doIt.run();
        remember(kind, target);
    }

    /** Changes leaders; the next heal gives partitions back to their preferred leaders. */
    void leadershipFault(String kind, String target, Runnable doIt) {
        toHeal.addChangeOfLeaders();
        action(kind, target, doIt);
    }

    void fault(String kind, int nodeId, Consumer<ClusterNode> doIt) {
        ClusterNode node = cluster.node(nodeId);
        fault(kind, String.valueOf(nodeId), List.of(node), () -> doIt.accept(node));
    }

    /** Injects a fault that may leave some nodes down or paused. */
    private void fault(String kind, String target, List<ClusterNode> nodes, Runnable doIt) {
        List<NodeState> before = nodes.stream().map(ClusterNode::state).toList();
        boolean isDone = false;
        try {
            doIt.run();
            isDone = true;
        } finally {
            // A fault that fails halfway needs a heal too.
            if (isDone || !nodes.stream().map(ClusterNode::state).toList().equals(before)) {
                nodes.forEach(node -> toHeal.addNode(node.id()));
                remember(kind, target);
            }
        }
    }

    void loseZone(String rack) {
        Zones zones = ClusterInternals.running(cluster).zones();
        // A node that is down already belongs to the heal of whoever has killed it.
        List<ClusterNode> up = zones.nodesOf(rack).stream()
                .filter(node -> node.state().isUp())
                .map(node -> cluster.node(node.id()))
                .toList();
        fault("loseZone", rack, up, () -> zones.lose(rack));
    }

    void rollingRestart(Duration downtime) {
        NodeRestarts restarts = ClusterInternals.running(cluster).restarts();
        fault("rollingRestart", "brokers", cluster.brokers(), () -> restarts.rollBrokers(downtime));
    }

    void refuseConnections(int nodeId) {
        fault("refuseConnections", nodeId, ClusterNode::refuseConnections);
        refusing.add(nodeId);
        toHeal.addNodeFault(nodeId, FaultClaims.LISTENERS, cluster.node(nodeId)::refuseConnections, () -> {
            if (refusing.contains(nodeId)) {
                acceptConnections(nodeId);
            }
        });
    }

    void acceptConnections(int nodeId) {
        fault("acceptConnections", nodeId, ClusterNode::acceptConnections);
        refusing.remove(nodeId);
    }

    void skew(int nodeId, Duration by) {
        Runnable inject = () -> cluster.clock().skew(nodeId, by);
        action("skew", nodeId + " by " + by, inject);
        toHeal.addNodeFault(
                nodeId, FaultClaims.CLOCK, inject, () -> cluster.clock().skew(nodeId, Duration.ZERO));
    }

    void evict(int nodeId, String topic, int partition) {
        cluster.partition(topic, partition).pageCache(nodeId).drop();
        evicted.add(nodeId);
        remember("evict", topic + "-" + partition + " of node " + nodeId);
    }

    boolean hasEvicted(int nodeId) {
        return evicted.contains(nodeId);
    }

    /** Injects a disk fault that has an effect at once. */
    void diskFault(String kind, int nodeId, Runnable doIt) {
        fault(kind, nodeId, node -> doIt.run());
        toHeal.addNodeFault(
                nodeId,
                FaultClaims.DISK,
                doIt,
                () -> cluster.node(nodeId).disk().heal());
    }

    /** Injects a disk fault that has an effect only when the node uses its disk. */
    DeclaredFault waitingDiskFault(String kind, int nodeId, BooleanSupplier isState, Runnable doIt) {
        NodeDisk disk = cluster.node(nodeId).disk();
        long before = disk.triggerCount();
        diskFault(kind, nodeId, doIt);
        DeclaredFault fault = DeclaredFault.of(kind + " of node " + nodeId, () -> disk.triggerCount() - before)
                .stateIf(isState);
        declared.add(fault);
        return fault;
    }

    /** Injects a fault into the files of one partition. If that does not exist yet, the fault has to be triggered. */
    void replicaFault(String kind, int nodeId, String topic, int partition, Runnable doIt) {
        boolean exists = exists(topic, partition);
        DeclaredFault fault = waitingDiskFault(kind, nodeId, () -> exists, doIt);
        AtomicBoolean isHealed = new AtomicBoolean();
        fault.aimedAt(targets().ofReplica(nodeId, topic, partition, fault::triggerCount, isHealed::get));
        toHeal.addFault(() -> {
            fault.settle();
            return !isHealed.getAndSet(true);
        });
    }

    /** Declares an action that has had its effect at once, on this many things. It was in vain if there were none. */
    void acted(String name, long count, String lack) {
        declared.add(DeclaredFault.of(name, () -> Math.min(1, count))
                .state(true)
                .aimedAt(targets().of(lack, () -> count > 0)));
    }

    /** @param targetOf returns what the fault needs in order to happen, if that can be missing */
    synchronized void linkFault(
            String kind,
            String target,
            Function<ClusterLinks, LinkFault> doIt,
            Function<LinkFault, Optional<FaultTarget>> targetOf) {
        LinkFault fault = doIt.apply(cluster.links());
        hit();
        DeclaredFault state = DeclaredFault.of(fault).state(true);
        targetOf.apply(fault).ifPresent(state::aimedAt);
        declared.add(state);
        linkFaults.put(fault, state);
        toHeal.addFault(this::healLinks);
        remember(kind, target);
    }

    FaultTargets targets() {
        return FaultTargets.of(cluster);
    }

    void declared(AddressFault fault) {
        declared(fault, false);
    }

    /** Like a kill, a vanished host needs no trigger. */
    void vanished(int brokerId, AddressFault fault) {
        toHeal.addNode(brokerId);
        declared(fault, true);
    }

    private void declared(AddressFault fault, boolean isState) {
        hit();
        toHeal.addFault(fault::heal);
        declared.add(DeclaredFault.of(fault.toString(), fault::triggerCount).state(isState));
        remember("addresses", fault.toString());
    }

    /** Returns a listener for a move, which leaves its brokers down if it fails halfway. */
    Consumer<AddressFault> moveOf(List<Integer> brokerIds) {
        return fault -> {
            brokerIds.forEach(toHeal::addNode);
            declared(fault);
        };
    }

    void declared(RequestFault fault) {
        boolean isState = fault.isState(this::exists);
        DeclaredFault own = DeclaredFault.of(fault).state(isState);
        Set<Integer> ends = RequestScopes.endsOf(fault);
        targets().takeOver(fault).ifPresent(own::aimedAt);
        if (isState && !ends.isEmpty()) {
            own.aimedAt(targets().ofLinks(ends, fault::triggerCount, fault::isHealed));
        }
        synchronized (this) {
            requestFaults.put(fault, own);
        }
        toHeal.addFault(this::healRequests);
        declared.add(own);
        remember("requests", fault.toString());
    }

    /** Declares several faults of requests as one, which is triggered if any of them is. */
    DeclaredFault declared(String name, List<RequestFault> parts) {
        DeclaredFault own = DeclaredFault.of(
                name, () -> parts.stream().mapToLong(RequestFault::triggerCount).sum());
        synchronized (this) {
            parts.forEach(part -> requestFaults.put(part, own));
        }
        toHeal.addFault(this::healRequests);
        declared.add(own);
        remember("requests", name);
        return own;
    }

    /** The broker stays fenced because the controller refuses its heartbeats. It still gets the metadata. */
    void fenceBroker(int brokerId) {
        BrokerFencing fencing =
                BrokerFencing.of(ClusterInternals.running(cluster).nodes(), brokerId);
        RequestFault refusal = cluster.requests()
                .fromNodes(brokerId)
                .on(ApiKey.BROKER_HEARTBEAT)
                .answer(ErrorCode.REQUEST_TIMED_OUT);
        declared("fenceBroker(" + brokerId + ")", List.of(refusal)).state(true);
        hit();
        fencing.run();
    }

    private boolean exists(String topic, int partition) {
        return cluster.partitionsNow().stream()
                .anyMatch(state -> state.topic().equals(topic) && state.partition() == partition);
    }

    void changed(SecurityChange change) {
        hit();
        toHeal.addChange(change::undo);
        remember("security", change.toString());
    }

    void injected(ClusterService service, ServiceFault fault) {
        hit();
        declared.add(DeclaredFault.of(service, fault));
        toHeal.addChange(() -> {
            // To heal a service that was stopped meanwhile could start it again.
            if (cluster.services().all().contains(service)) {
                fault.heal();
            }
        });
        remember(service.name(), fault.toString());
    }

    /** Starts an incident that waits for a request which its aim accepts. */
    ArmedIncident arm(String text, BiPredicate<Strike, Target> aim) {
        ArmedIncident incident = cluster.services()
                .start(same -> new ArmedIncident(same, text, aim, sentence -> remember("incidentOver", sentence)));
        ServiceFault fault = incident.asFault(same -> remember("incident", text));
        incidents.add(incident);
        declared.add(incident.declared());
        toHeal.addFault(() -> {
            fault.heal();
            return true;
        });
        return incident;
    }

    void requireNoFailedIncident() {
        // A method reference would load the class in each test.
        for (ArmedIncident incident : incidents) {
            incident.requireNoFailure();
        }
    }

    /** Ends the link faults. Returns false if there were none. */
    synchronized boolean healLinks() {
        if (linkFaults.isEmpty()) {
            return false;
        }
        linkFaults.values().forEach(DeclaredFault::settle);
        linkFaults.keySet().forEach(LinkFault::heal);
        linkFaults.clear();
        remember("healLinks", "");
        return true;
    }

    /** Ends the request faults. Returns false if there were none. */
    synchronized boolean healRequests() {
        boolean hadFaults = !requestFaults.isEmpty();
        requestFaults.values().forEach(DeclaredFault::settle);
        if (!requestFaults.keySet().stream().allMatch(RequestFault::isHealed)) {
            requestFaults.keySet().forEach(RequestFault::heal);
            remember("healRequests", "");
        }
        requestFaults.clear();
        return hadFaults;
    }
}
