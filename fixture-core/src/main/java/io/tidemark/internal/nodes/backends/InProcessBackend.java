package io.tidemark.internal.nodes.backends;

import io.tidemark.backend.Capability;
import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.SystemEnvironment;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.time.NodeStalls;
import io.tidemark.broker.time.SystemClock;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs each node on its own event loop in this JVM. This is the fastest backend, and the default.
 *
 * <pre>{@code
 * BackendNode node = new InProcessBackend().create(spec, listener);
 * node.start().get();
 * }</pre>
 */
public final class InProcessBackend implements NodeRunner {
    private static final Set<Capability> CAPABILITIES = Collections.unmodifiableSet(EnumSet.allOf(Capability.class));

    private final NodeStalls stalls = new NodeStalls();

    /** Shared by all nodes, so that they agree on the time at every moment. */
    private final SystemClock clock = new SystemClock(stalls::hasPulse);

    /** The disks by node id. They are kept when a node is restarted, with the knowledge of what was forced. */
    private final Map<Integer, InProcessDisk> disks = new ConcurrentHashMap<>();

    @Override
    public String name() {
        return "in-process";
    }

    @Override
    public boolean noticesCrashes() {
        return true;
    }

    @Override
    public Set<Capability> capabilities() {
        return CAPABILITIES;
    }

    @Override
    public BackendNode create(NodeSpec spec, NodeListener listener) {
        BrokerConfig config = BrokerConfig.of(spec.properties(), BrokerConfig.UnknownNames.REJECT);
        InProcessDisk disk = disks.computeIfAbsent(spec.nodeId(), id -> InProcessDisk.of(config, clock));
        return new InProcessNode(config, new SystemEnvironment(clock, spec.seed()), disk, stalls, listener);
    }

    @Override
    public void forget(int nodeId) {
        InProcessDisk disk = disks.remove(nodeId);
        if (disk != null) {
            disk.settle();
        }
    }
}
