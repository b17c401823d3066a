package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.ClusterLinks;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterService;
import io.tidemark.LinkFault;
import io.tidemark.NodeDisk;
import io.tidemark.SecurityChange;
import io.tidemark.ServiceFault;
import io.tidemark.requests.RequestFault;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tracks the faults that one {@link Chaos} has injected, and heals them. Thread-safe. */
final class ActiveFaults {
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final long startNanos = System.nanoTime();
    private final Set<Integer> faultyNodes = new LinkedHashSet<>();
    private final Set<Integer> skewed = new LinkedHashSet<>();
    private final Set<Integer> refusing = new LinkedHashSet<>();
    private final Set<Integer> faultyDisks = new LinkedHashSet<>();
    private boolean isLeadershipChanged;
    private final List<LinkFault> linkFaults = new ArrayList<>();
    private final List<RequestFault> requestFaults = new ArrayList<>();

    /** Undoes the changes of security and the faults of services, the last one first. They need running nodes. */
    private final Deque<Runnable> undoSteps = new ArrayDeque<>();

    private final DeclaredFaults declared = new DeclaredFaults();
    private final List<Fault> timeline = new ArrayList<>();
    private final SplittableRandom random;

    ActiveFaults(Cluster cluster) {
        this.cluster = cluster;
        this.random = new SplittableRandom(cluster.seed());
    }

    DeclaredFaults declared() {
        return declared;
    }

    synchronized List<Fault> timeline() {
        return List.copyOf(timeline);
    }

    synchronized List<LinkFault> linkFaults() {
        return List.copyOf(linkFaults);
    }

    synchronized long nextSeed() {
        return random.nextLong();
    }

    synchronized void remember(String kind, String target) {
        timeline.add(new Fault(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), kind, target));
    }

    /** Does something that needs no heal, and notes it in the timeline. */
    void action(String kind, String target, Runnable doIt) {
        doIt.run();
        remember(kind, target);
    }

    /** Changes leaders; the next heal gives partitions back to their preferred leaders. */
    void leadershipFault(String kind, String target, Runnable doIt) {
        synchronized (this) {
            isLeadershipChanged = true;
        }
        action(kind, target, doIt);
    }

    void fault(String kind, int nodeId, Consumer<ClusterNode> doIt) {
        doIt.accept(cluster.node(nodeId));
        synchronized (this) {
            faultyNodes.add(nodeId);
        }
        remember(kind, String.valueOf(nodeId));
    }

    void refuseConnections(int nodeId) {
        fault("refuseConnections", nodeId, ClusterNode::refuseConnections);
        synchronized (this) {
            refusing.add(nodeId);
        }
    }

    void acceptConnections(int nodeId) {
        fault("acceptConnections", nodeId, ClusterNode::acceptConnections);
        synchronized (this) {
            refusing.remove(nodeId);
        }
    }

    void skew(int nodeId, Duration by) {
        cluster.clock().skew(nodeId, by);
        synchronized (this) {
            skewed.add(nodeId);
        }
        remember("skew", nodeId + " by " + by);
    }

    /** Injects a disk fault that has an effect at once. */
    void diskFault(String kind, int nodeId, Runnable doIt) {
        fault(kind, nodeId, node -> {
            synchronized (this) {
                faultyDisks.add(nodeId);
            }
            doIt.run();
        });
    }

    /** Injects a disk fault that has an effect only when the node uses its disk. */
    void waitingDiskFault(String kind, int nodeId, Runnable doIt) {
        NodeDisk disk = cluster.node(nodeId).disk();
        long before = disk.triggerCount();
        diskFault(kind, nodeId, doIt);
        declared.add(DeclaredFault.of(kind + " of node " + nodeId, () -> disk.triggerCount() - before));
    }

    synchronized void linkFault(String kind, String target, Function<ClusterLinks, LinkFault> doIt) {
        LinkFault fault = doIt.apply(cluster.links());
        declared.add(DeclaredFault.of(fault));
        linkFaults.add(fault);
        remember(kind, target);
    }

    void declared(RequestFault fault) {
        declared.add(DeclaredFault.of(fault));
        synchronized (this) {
            requestFaults.add(fault);
        }
        remember("requests", fault.toString());
    }

    synchronized void changed(SecurityChange change) {
        undoSteps.push(change::undo);
        remember("security", change.toString());
    }

    synchronized void injected(ClusterService service, ServiceFault fault) {
        declared.add(DeclaredFault.of(service.name() + " " + fault, fault::triggerCount));
        undoSteps.push(() -> {
            // To heal a service that was stopped meanwhile could start it again.
            if (cluster.services().all().contains(service)) {
                fault.heal();
            }
        });
        remember(service.name(), fault.toString());
    }

    private void undo() {
        List<Runnable> undone;
        synchronized (this) {
            undone = List.copyOf(undoSteps);
            undoSteps.clear();
        }
        undone.forEach(Runnable::run);
    }

    synchronized void healLinks() {
        if (!linkFaults.isEmpty()) {
            linkFaults.forEach(LinkFault::heal);
            linkFaults.clear();
            remember("healLinks", "");
        }
    }

    synchronized void healRequests() {
        List<RequestFault> ending =
                requestFaults.stream().filter(fault -> !fault.isHealed()).toList();
        requestFaults.clear();
        if (!ending.isEmpty()) {
            ending.forEach(RequestFault::heal);
            remember("healRequests", "");
        }
    }

    /** Heals all faults. On return every node is running and every replica is in sync. */
    void heal() {
        List<ClusterNode> broken;
        synchronized (this) {
            boolean isWhole = faultyNodes.isEmpty()
                    && linkFaults.isEmpty()
                    && requestFaults.isEmpty()
                    && skewed.isEmpty()
                    && undoSteps.isEmpty()
                    && !isLeadershipChanged;
            if (isWhole) {
                return;
            }
            broken = cluster.nodes().stream()
                    .filter(node -> faultyNodes.contains(node.id()))
                    .toList();
        }
        healRequests();
        healLinks();
        healClocks();
        broken.forEach(this::healDiskAndConnections);
        Set<Integer> brokenIds = broken.stream().map(ClusterNode::id).collect(Collectors.toSet());
        cluster.recover(
                brokenIds,
                HEAL_TIMEOUT,
                node -> remember(node.state() == NodeState.PAUSED ? "resume" : "restart", String.valueOf(node.id())));
        undo();
        cluster.services().all().forEach(ClusterService::heal);
        boolean isToBeGivenBack;
        synchronized (this) {
            faultyNodes.removeAll(brokenIds);
            faultyNodes.retainAll(cluster.nodes().stream().map(ClusterNode::id).toList());
            isToBeGivenBack = isLeadershipChanged;
            isLeadershipChanged = false;
        }
        if (isToBeGivenBack) {
            cluster.leadership().electPreferred();
        }
    }

    private void healDiskAndConnections(ClusterNode node) {
        boolean isDiskFaulty;
        boolean isRefusing;
        synchronized (this) {
            isDiskFaulty = faultyDisks.remove(node.id());
            isRefusing = refusing.contains(node.id());
        }
        if (isDiskFaulty) {
            node.disk().heal();
        }
        if (isRefusing) {
            acceptConnections(node.id());
        }
    }

    private void healClocks() {
        List<Integer> wrong;
        synchronized (this) {
            wrong = cluster.nodes().stream()
                    .map(ClusterNode::id)
                    .filter(skewed::contains)
                    .toList();
            skewed.clear();
        }
        wrong.forEach(nodeId -> cluster.clock().skew(nodeId, Duration.ZERO));
    }
}
