package io.tidemark;

import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.nodes.node.NodeDiskFaults;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.NodeState;
import java.time.Duration;

/**
 * Causes faults on the disk of a node while the node uses it. A broker reacts as Kafka does: the first failed write
 * takes the log directory offline, and a broker without a log directory stops. Its state is then
 * {@link NodeState#FAILED}, and its log names the file and the cause. Thread-safe.
 *
 * <p>In a test, prefer {@code chaos.disk(id)}, which is built on this class.
 *
 * <pre>{@code
 * cluster.broker(2).disk().failWrites();
 * assertThat(cluster.partition("orders", 0)).eventually().hasIsr(1, 3);
 * cluster.broker(2).disk().heal();
 * cluster.broker(2).restart();
 * }</pre>
 */
@ApiStatus.Stable
public final class NodeDisk {
    private final NodeDiskFaults faults;

    NodeDisk(NodeDiskFaults faults) {
        this.faults = faults;
    }

    /** Makes every operation that changes a file or folder fail. */
    public NodeDisk failWrites() {
        faults.inject(new DiskFault.FailingWrites(DiskFault.EVERY_FOLDER), "writes fail");
        return this;
    }

    /** Makes every write and every force of the files of one partition fail. */
    public NodeDisk failWrites(String topic, int partition) {
        faults.inject(
                new DiskFault.FailingWrites(topic + "-" + partition), "writes to " + topic + "-" + partition + " fail");
        return this;
    }

    /**
     * Makes the writes to one log directory fail. The first of them takes it offline, and the broker continues with its
     * other ones.
     *
     * @param position its position in the config {@code log.dirs}, from 0
     * @throws IllegalArgumentException if the node has no such log directory
     */
    public NodeDisk failLogDirectory(int position) {
        faults.failLogDirectory(position);
        return this;
    }

    /**
     * Makes every read of a file fail, including data that is sent to clients directly from the page cache. As in
     * Kafka, fetches then fail but the broker remains the leader. A node that cannot read its files when it starts
     * stops. The metadata log of a broker stays readable.
     */
    public NodeDisk failReads() {
        faults.failReads();
        return this;
    }

    /** Makes every read of the files of one partition fail. */
    public NodeDisk failReads(String topic, int partition) {
        faults.inject(
                new DiskFault.FailingReads(topic + "-" + partition), "reads of " + topic + "-" + partition + " fail");
        return this;
    }

    /** Makes the disk full: no file can grow. */
    public NodeDisk full() {
        return fullAfter(0);
    }

    /** Makes the disk full after the given number of bytes has been added, counted over all files. */
    public NodeDisk fullAfter(long bytes) {
        faults.inject(new DiskFault.LimitedSpace(bytes), "full after " + bytes + " bytes");
        return this;
    }

    /** Delays every append to a partition, and every write and force in the background. The node does its other work meanwhile. */
    public NodeDisk slow(Duration by) {
        faults.inject(
                new DiskFault.SlowWrites(Deadline.capped(by).toMillis()),
                "slower by " + Deadline.capped(by).toMillis() + " ms");
        return this;
    }

    /**
     * Like {@link #slow}, for one log directory.
     *
     * @param position its position in the config {@code log.dirs}, from 0
     * @throws IllegalArgumentException if the node has no such log directory
     */
    public NodeDisk slowLogDirectory(int position, Duration by) {
        faults.slowLogDirectory(position, Deadline.capped(by).toMillis());
        return this;
    }

    /**
     * Delays a fetch for each partition of which it reads records, even those that were just written. If that takes longer
     * than {@code replica.lag.time.max.ms}, a leader removes its healthy followers from the ISR (KIP-501).
     */
    public NodeDisk slowReads(Duration by) {
        faults.inject(
                new DiskFault.SlowReads(Deadline.capped(by).toMillis()),
                "reads slower by " + Deadline.capped(by).toMillis() + " ms");
        return this;
    }

    /** Delays each part of its log that a new coordinator loads. It answers COORDINATOR_LOAD_IN_PROGRESS meanwhile. */
    public NodeDisk slowLoading(Duration by) {
        faults.inject(
                new DiskFault.SlowLoading(Deadline.capped(by).toMillis()),
                "coordinators load slower by " + Deadline.capped(by).toMillis() + " ms");
        return this;
    }

    /** Delays a fetch for each partition of which it reads records that {@link ReplicaPageCache#drop} has made cold. */
    public NodeDisk slowColdReads(Duration by) {
        faults.inject(
                new DiskFault.SlowColdReads(Deadline.capped(by).toMillis()),
                "cold reads slower by " + Deadline.capped(by).toMillis() + " ms");
        return this;
    }

    /**
     * Flips one bit of a record batch in this node's replica, as silent corruption of a disk does. No operation fails.
     * Consumers receive the batch unchanged and detect the wrong checksum; followers do not append it.
     *
     * @param offset an offset in the batch to damage
     * @throws IllegalArgumentException if the replica has no batch with this offset
     */
    public NodeDisk flipBit(String topic, int partition, long offset) {
        faults.flipBit(topic + "-" + partition, offset);
        return this;
    }

    /**
     * Heals all faults of the disk and reverts flipped bits whose batches still exist. A node that has failed must be
     * restarted separately.
     */
    public NodeDisk heal() {
        faults.heal();
        return this;
    }

    /**
     * Returns how many operations failed, were delayed or found the disk full since the node was created, including
     * faults that are healed.
     */
    public long triggerCount() {
        return faults.triggerCount();
    }

    @Override
    public String toString() {
        return faults.toString();
    }
}
