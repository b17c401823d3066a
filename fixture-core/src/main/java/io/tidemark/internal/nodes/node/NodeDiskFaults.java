package io.tidemark.internal.nodes.node;

import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.internal.content.files.SegmentCorruption;
import io.tidemark.internal.nodes.control.DiskControl;
import io.tidemark.internal.support.waiting.Uninterrupted;
import java.nio.file.Path;
import java.util.List;

/** The faults of a node's disk. They remain in effect when the node is killed and restarted. Thread-safe. */
public final class NodeDiskFaults {
    private final Node node;
    private final DiskControl faults;
    private final List<SegmentCorruption> corruptions;
    private volatile boolean hasFault;

    /** @param corruptions the bit flips that have not been reverted; they are added and removed here */
    NodeDiskFaults(Node node, DiskControl faults, List<SegmentCorruption> corruptions) {
        this.node = node;
        this.faults = faults;
        this.corruptions = corruptions;
        faults.onTriggered((how, what) -> node.recordTrigger(
                "disk: " + how, what, "hit a fault of its disk (" + how + ") at this operation: " + what));
    }

    /**
     * Injects a fault.
     *
     * @param text describes the fault in the timeline, for example {@code writes fail}
     */
    public void inject(DiskFault fault, String text) {
        faults.inject(fault);
        hasFault = true;
        node.recordAction("disk: " + text, "now has a disk " + effectOf(fault, text));
    }

    private static String effectOf(DiskFault fault, String text) {
        if (fault instanceof DiskFault.LimitedSpace) {
            return "that is " + text;
        }
        if (fault instanceof DiskFault.SlowWrites slow) {
            return "on which writes take " + slow.delayMs() + " ms longer";
        }
        if (fault instanceof DiskFault.SlowReads slow) {
            return "on which reads take " + slow.delayMs() + " ms longer";
        }
        if (fault instanceof DiskFault.SlowColdReads slow) {
            return "on which reads outside the page cache take " + slow.delayMs() + " ms longer";
        }
        if (fault instanceof DiskFault.SlowFolder slow) {
            return "on which one log directory takes " + slow.delayMs() + " ms longer";
        }
        return "on which " + text;
    }

    /** Makes reads fail. A broker reads a new record of its metadata log twice a second, and would stop at the next one. */
    public void failReads() {
        inject(
                new DiskFault.FailingReads(node.isBroker() ? DiskFault.ALL_BUT_METADATA : DiskFault.EVERY_FOLDER),
                "reads fail");
    }

    /**
     * Makes the writes to one log directory fail.
     *
     * @throws IllegalArgumentException if the node has no log directory at this position
     */
    public void failLogDirectory(int position) {
        inject(new DiskFault.FailingWrites(folderOf(position)), "writes to log directory " + position + " fail");
    }

    /** Delays the writes to one log directory. */
    public void slowLogDirectory(int position, long delayMs) {
        inject(
                new DiskFault.SlowFolder(folderOf(position), delayMs),
                "log directory " + position + " slower by " + delayMs + " ms");
    }

    private String folderOf(int position) {
        List<Path> all = node.logDirectories();
        if (position < 0 || position >= all.size()) {
            throw new IllegalArgumentException("The " + node + " has no log directory [" + position + "]: it has "
                    + all.size() + ", counted from 0. Declare more with the config log.dirs");
        }
        return all.size() == 1
                ? DiskFault.EVERY_FOLDER
                : String.valueOf(all.get(position).getFileName());
    }

    /**
     * Flips one bit of a record batch.
     *
     * @param partition the partition whose replica is damaged, as in {@code orders-0}
     * @param offset an offset in the batch
     * @throws IllegalArgumentException if the replica has no batch with this offset
     */
    public void flipBit(String partition, long offset) {
        Path folder = node.readableFolder(partition);
        node.onBitFlipped();
        corruptions.add(Uninterrupted.get(() -> SegmentCorruption.flipBit(folder, offset)));
        faults.onBitFlipped(partition, offset);
        hasFault = true;
        node.recordAction(
                "disk: bit flipped in " + partition + " at offset " + offset,
                "now has a flipped bit in the batch at offset " + offset + " of " + partition);
    }

    /** Heals all faults and reverts flipped bits whose batches still exist. */
    public void heal() {
        faults.heal();
        node.claims().clear(FaultClaims.DISK);
        for (SegmentCorruption corruption : corruptions) {
            Uninterrupted.run(corruption::heal);
            corruptions.remove(corruption);
        }
        node.recordAction("disk: healed", hasFault ? "has a healthy disk again" : "");
        hasFault = false;
    }

    /** Returns how many operations the faults have affected, including faults that are healed. */
    public long triggerCount() {
        return faults.triggerCount();
    }

    @Override
    public String toString() {
        return "disk of " + node;
    }
}
