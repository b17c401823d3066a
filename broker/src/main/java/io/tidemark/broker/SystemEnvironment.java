package io.tidemark.broker;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.network.NettyHost;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.transport.NodeHost;
import java.util.function.Consumer;

/**
 * The real environment: Netty, the file system, and the system's clock with an offset that a test can change.
 *
 * @param clock the clock of every node in this environment
 * @param seed the seed for the nodes' randomness
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record SystemEnvironment(SystemClock clock, long seed) implements BrokerEnvironment {
    @Override
    public NodeHost newHost(String threadName, HostLimits limits, Consumer<Throwable> onFault) {
        return newHost(threadName, limits, onFault, NodeJournal.NONE);
    }

    /** Like {@link #newHost(String, HostLimits, Consumer)}, but also passes the node's log events to a journal. */
    public NodeHost newHost(String threadName, HostLimits limits, Consumer<Throwable> onFault, NodeJournal journal) {
        return new NettyHost(threadName, clock, limits.sockets(), onFault, journal);
    }

    @Override
    public Disk disk(int nodeId) {
        return new FileSystemDisk();
    }
}
