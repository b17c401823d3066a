package io.tidemark.backend;

import io.tidemark.broker.types.ApiStatus;

/**
 * An operation that a {@link Backend} may support. Unsupported operations fail at once with an exception that names the
 * capability.
 *
 * <pre>{@code
 * boolean mayPause = backend.capabilities().contains(Capability.PAUSE);
 * }</pre>
 */
@ApiStatus.Stable
public enum Capability {
    /**
     * Kill a node at once, in the middle of its work, as {@code kill -9} does. Apache Kafka's controllers notice that
     * only when the broker's session ends, after 3 s with Tidemark's settings, and the kill waits for that.
     */
    KILL,
    /**
     * Shut a node down cleanly. A process runs its shutdown hooks. Windows has no SIGTERM, so there Tidemark adds a
     * small Java agent to each process, which ends it.
     */
    STOP,
    /** Restart a killed or stopped node with the same address and data. */
    RESTART,
    /** Pause a node with its sockets open, as SIGSTOP does, and resume it. A process cannot be paused on Windows. */
    PAUSE,
    /** Read the internal state of a node: offsets, epochs and its metadata. */
    INSPECT,
    /**
     * Read the files of a node: its segments, its metadata log and the internal topics. Nodes in containers have this
     * only if the engine can see the folder of the cluster.
     */
    FILES,
    /** Change the cluster itself: add and remove nodes, move leaders, disturb groups, change users and ACLs. */
    MANAGE,
    /** Inspect, drop and warm the page cache of a replica's segments. */
    PAGE_CACHE,
    /** Cut links between nodes, and heal them. */
    CUT_LINKS,
    /** Read the metrics of a node. */
    METRICS,
    /** See which records the members of share groups have acquired, and end their locks. */
    SHARE_LOCKS,
    /** Append records of a transaction that no coordinator knows. */
    ORPHAN_TRANSACTIONS,
    /**
     * Simulate a power loss: the node stops at once, and part of the data that it has not forced to disk is lost.
     *
     * <p>A node in a process loses only what it has written since its last start. For Apache Kafka, Tidemark cuts each
     * log at a random position after the last offset that Kafka has forced to disk. Kafka does not report its flushes,
     * so a log that {@code flush.messages} or {@code flush.ms} may have flushed loses nothing.
     */
    LOSE_POWER,
    /**
     * Make the disk of a node fail, full or slow. After {@code fullAfter(bytes)}, the disk of a node in the test's JVM
     * stays full at a restart, but a restarted process can write that many bytes again.
     */
    DISK_FAULTS,
    /**
     * Cause faults on requests to a node and on their answers. For Apache Kafka, a proxy in front of each node injects
     * them, so they do not work with TLS.
     */
    REQUEST_FAULTS,
    /** Advance the clock of all nodes. */
    ADVANCE_CLOCK,
    /** Make the wall clock of one node differ from the others. */
    SKEW_CLOCK,
    /**
     * Remove the last of the controllers with which the cluster has started. Brokers of Apache Kafka only look for
     * controllers at the addresses in their configuration, so they would not find the others.
     */
    REPLACE_CONTROLLERS,
    /** Save the history of the cluster, to open any instant of it later. */
    RECORD,

    /** See and move the segments of tiered storage, and cause faults of its store. */
    TIERED_STORAGE,

    /** Restart a node as another release of Kafka, by changing its config {@code tidemark.kafka.release}. */
    CHANGE_RELEASE,

    /** Restart a broker at another address, and drop the connects to an address. */
    ADDRESS_FAULTS
}
