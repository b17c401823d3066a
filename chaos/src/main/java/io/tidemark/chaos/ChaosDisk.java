package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.NodeDisk;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;

/**
 * Injects faults into the disk of a running node. As in Kafka, the first failed write takes the log directory offline,
 * and a broker without another log directory stops. {@link Chaos#heal()} heals the disk, and restarts the broker in
 * both cases. Thread-safe.
 *
 * <pre>{@code
 * chaos.disk(2).full();
 * chaos.disk(3).slow(Duration.ofMillis(50));
 * chaos.disk(1).flipBit("orders", 0, 42);
 * }</pre>
 */
@ApiStatus.Stable
public final class ChaosDisk {
    private final ActiveFaults faults;
    private final int nodeId;
    private final NodeDisk disk;

    ChaosDisk(ActiveFaults faults, int nodeId, Cluster cluster) {
        this.faults = faults;
        this.nodeId = nodeId;
        this.disk = cluster.node(nodeId).disk();
    }

    /**
     * Drops the segments of one partition from the page cache, so that the next fetch reads from the disk. There is
     * nothing to heal. See {@link io.tidemark.ReplicaPageCache#drop}.
     *
     * <p>If the test also restarts the broker, call this method after the restart, because a broker in a process of its
     * own forgets what was dropped.
     */
    public ChaosDisk evict(String topic, int partition) {
        faults.evict(nodeId, topic, partition);
        return this;
    }

    /** Makes every operation that changes a file or folder fail. */
    public ChaosDisk failWrites() {
        return waiting("fail writes of the disk", disk::failWrites);
    }

    /** Makes every operation that changes a file of one partition fail. */
    public ChaosDisk failWrites(String topic, int partition) {
        return ofReplica("fail writes to ", topic, partition, () -> disk.failWrites(topic, partition));
    }

    /**
     * Makes the writes to one log directory fail. See {@link NodeDisk#failLogDirectory}.
     *
     * <p>As in Kafka, only a restart brings the directory back, so {@link Chaos#heal()} restarts the broker. The
     * metadata log is in a separate directory.
     *
     * <p>To only keep new replicas out of a directory, name it in {@code cordoned.log.dirs}. A broker whose directories
     * are all cordoned gets no new replicas. To cordon a directory of a running broker, call
     * {@code Admin.incrementalAlterConfigs} with a path from {@code ClusterNode.logDirectories()}, or with an asterisk
     * for all of them.
     */
    public ChaosDisk failLogDirectory(int position) {
        return waiting(
                "fail writes to log directory " + position + " of the disk", () -> disk.failLogDirectory(position));
    }

    /**
     * Makes every read of a file fail, except those of a broker's metadata log.
     *
     * <p>A fetch then gets the error UNKNOWN_SERVER_ERROR. If the broker has already begun to send the response, it
     * closes the connection instead. If a coordinator cannot read its partition, the log directory goes offline, unlike
     * in Kafka.
     */
    public ChaosDisk failReads() {
        return waiting("fail reads of the disk", disk::failReads);
    }

    /** Makes every read of a file of one partition fail. */
    public ChaosDisk failReads(String topic, int partition) {
        return ofReplica("fail reads of ", topic, partition, () -> disk.failReads(topic, partition));
    }

    /** Makes the disk full: no file can grow. */
    public ChaosDisk full() {
        return fullAfter(0);
    }

    /** Limits the free space of the disk: all files together can grow by this many bytes. */
    public ChaosDisk fullAfter(long bytes) {
        return waiting("fill the disk after " + bytes + " bytes", () -> disk.fullAfter(bytes));
    }

    /**
     * Delays the work that writes to the disk by this time. See {@link NodeDisk#slow}.
     *
     * <p>This work waits for the disk:
     *
     * <ul>
     *   <li>each append of a producer's records or of a transaction marker, one after the other in a partition;
     *   <li>each append of a follower, which therefore leaves the ISR after {@code replica.lag.time.max.ms};
     *   <li>during such an append, a fetch that returns records from the newest segment of that replica;
     *   <li>the answers of a coordinator that has written something, such as the answer to an offset commit;
     *   <li>each write and force in the background: flushes, compaction, and the commits of a controller.
     * </ul>
     *
     * <p>This work goes on: metadata requests, the broker's heartbeats, other log directories, what the test itself
     * reads, fetches of older segments or of other partitions, fetches that return no records, the creation of
     * replicas, checkpoints, and a broker's copy of the metadata log.
     *
     * <p>As in Kafka, a leader that is replaced first finishes the appends that have already arrived. Until then, later
     * writes and all fetches of that partition wait on this broker.
     *
     * <p>A write with {@code acks=1} among these appends is acknowledged and then lost. One with {@code acks=all} gets
     * NOT_LEADER_OR_FOLLOWER, and the producer sends it again. The metric {@code LocalTimeMs} shows slow appends and
     * slow reads.
     */
    public ChaosDisk slow(Duration by) {
        return waiting("slow the disk by " + Deadline.capped(by).toMillis() + " ms", () -> disk.slow(by));
    }

    /** Delays the work that writes to one log directory. See {@link NodeDisk#slowLogDirectory}. */
    public ChaosDisk slowLogDirectory(int position, Duration by) {
        return waiting(
                "slow log directory " + position + " of the disk by "
                        + Deadline.capped(by).toMillis() + " ms",
                () -> disk.slowLogDirectory(position, by));
    }

    /** Delays every fetch of records, also those of followers. See {@link NodeDisk#slowReads}. */
    public ChaosDisk slowReads(Duration by) {
        return waiting("slow reads by " + Deadline.capped(by).toMillis() + " ms on the disk", () -> disk.slowReads(by));
    }

    /**
     * Delays the reads with which a new coordinator loads its log. See {@link NodeDisk#slowLoading}.
     *
     * <p>Clients get COORDINATOR_LOAD_IN_PROGRESS meanwhile. To see that, kill the old coordinator, because
     * {@link ChaosGroup#moveCoordinator()} waits until the new one is ready.
     */
    public ChaosDisk slowLoading(Duration by) {
        return waiting(
                "slow loading by " + Deadline.capped(by).toMillis() + " ms on the disk", () -> disk.slowLoading(by));
    }

    /**
     * Delays fetches of what {@link #evict} has dropped. Records that were written or read since then stay fast.
     *
     * <p>A fetch waits once for each partition from which it reads dropped records. Lookups of an offset by time and
     * the loading of coordinators do not wait.
     */
    public ChaosDisk slowColdReads(Duration by) {
        faults.waitingDiskFault(
                "slow reads of evicted records by " + Deadline.capped(by).toMillis() + " ms on the disk",
                nodeId,
                () -> faults.hasEvicted(nodeId),
                () -> disk.slowColdReads(by));
        return this;
    }

    /**
     * Flips one bit in the record batch that contains an offset, in the log of this node's replica. Nothing fails at
     * that moment; consumers find a wrong checksum when they fetch the batch. {@link #heal()} restores the bit.
     *
     * <p>As in Kafka, compaction ignores the checksum. If it cannot parse a record, it stops compacting that log.
     *
     * @throws IllegalArgumentException if the replica has no such offset
     */
    public ChaosDisk flipBit(String topic, int partition, long offset) {
        String kind = "flip a bit of " + topic + "-" + partition + " at offset " + offset + " on the disk";
        faults.diskFault(kind, nodeId, () -> disk.flipBit(topic, partition, offset));
        faults.hit();
        return this;
    }

    /** Heals all faults of this disk and restores flipped bits. Does not restart a broker that has stopped. */
    public ChaosDisk heal() {
        faults.fault("heal the disk", nodeId, node -> disk.heal());
        return this;
    }

    private ChaosDisk waiting(String kind, Runnable doIt) {
        faults.waitingDiskFault(kind, nodeId, () -> true, doIt);
        return this;
    }

    private ChaosDisk ofReplica(String action, String topic, int partition, Runnable doIt) {
        String kind = action + topic + "-" + partition + " on the disk";
        faults.replicaFault(kind, nodeId, topic, partition, doIt);
        return this;
    }
}
