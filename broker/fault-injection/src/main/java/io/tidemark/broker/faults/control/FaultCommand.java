package io.tidemark.broker.faults.control;

import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.faults.disk.RemoteFault;
import io.tidemark.broker.faults.network.LinkScope;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A command that injects or heals a fault. The reply says that it is in effect. A node that is paused or not yet started
 * replies too, and the fault is in effect when it runs.
 */
public sealed interface FaultCommand extends NodeCommand<Void> {
    CompletableFuture<Void> applyTo(NodeFaults faults);

    @Override
    default CompletableFuture<Void> runOn(ControlledNode node) {
        return applyTo(node.faults());
    }

    private static CompletableFuture<Void> done() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        done.complete(null);
        return done;
    }

    /** Applies a fault to the requests that the node receives from now on. */
    record DeclareRequestFault(RequestFaultSpec fault) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.requests().declare(fault);
            return done();
        }
    }

    /** Ends a request fault. The requests that it holds continue. */
    record HealRequestFault(long faultId) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.requests().heal(faultId);
            return done();
        }
    }

    /** Lets one request or answer continue that a fault holds. */
    record ReleaseRequest(long faultId, long heldRequestId) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.requests().release(faultId, heldRequestId);
            return done();
        }
    }

    /**
     * Makes the node refuse connections and close those that it has accepted, or accept connections again. The reply of
     * a paused node comes when it is resumed.
     */
    record RefuseConnections(boolean isRefused) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            return faults.requests().refuse(isRefused);
        }
    }

    /**
     * Makes the node leave exactly these of its ports to the fixture. The connections that it has accepted there stay open. The
     * reply of a paused node comes when it is resumed.
     */
    record YieldPorts(Set<Integer> ports) implements FaultCommand {
        public YieldPorts {
            ports = Set.copyOf(ports);
        }

        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            return faults.requests().yieldPorts(ports);
        }
    }

    /** Names a node of the cluster and the ports at which it listens, so that links to it can be held. */
    record IntroduceNode(int nodeId, Set<Integer> ports) implements FaultCommand {
        public IntroduceNode {
            ports = Set.copyOf(ports);
        }

        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.introduce(nodeId, ports);
            return done();
        }
    }

    /**
     * Redirects the links to some ports of the loopback address to another host. A node in a container needs this,
     * because it knows the other nodes by their addresses on the machine of the test.
     */
    record RouteLinks(Set<Integer> ports, String host) implements FaultCommand {
        public RouteLinks {
            ports = Set.copyOf(ports);
        }

        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.routeLinks(ports, host);
            return done();
        }
    }

    /** Holds back the traffic on links that the node has opened or will open. */
    record HoldLinks(long holdId, LinkScope scope) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.holdLinks(holdId, scope);
            return done();
        }
    }

    /** Delivers the traffic that was held back, in order, and ends the hold. */
    record ReleaseLinks(long holdId) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.releaseLinks(holdId);
            return done();
        }
    }

    /** Discards the held traffic that another node has sent. That node has ended, and cannot retransmit it. */
    record DropHeldTraffic(int senderId) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.dropHeldTraffic(senderId);
            return done();
        }
    }

    /** Injects a fault into the node's disk. Does nothing if the disk already has the fault with this id. */
    record InjectDiskFault(long faultId, DiskFault fault) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.disk().inject(faultId, fault);
            return done();
        }
    }

    /** Ends all faults of the node's disk. */
    record HealDisk() implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.disk().heal();
            return done();
        }
    }

    /** Makes the node's wall clock differ from the clock of its cluster. */
    record SkewClock(long aheadMs) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.skewClock(aheadMs);
            return done();
        }
    }

    /**
     * Sets the clock of the cluster. The offsets are absolute, because nodes in one process may share a clock.
     *
     * @param wallOffsetMs how far the wall time is ahead of the system's
     * @param pushedMs how much time the test has added to the monotonic time
     */
    record SetClock(long wallOffsetMs, long pushedMs) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.setClock(wallOffsetMs, pushedMs);
            return done();
        }
    }

    /** Applies a fault to the node's calls to the remote store. */
    record InjectRemoteFault(long faultId, RemoteFault fault) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.remote().put(faultId, fault);
            return done();
        }
    }

    /** Ends a fault of the remote store. The calls that it holds continue. */
    record HealRemoteFault(long faultId) implements FaultCommand {
        @Override
        public CompletableFuture<Void> applyTo(NodeFaults faults) {
            faults.remote().remove(faultId);
            return done();
        }
    }
}
