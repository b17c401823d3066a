package io.tidemark.backend;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.disk.FileTree;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.disk.FaultyDisk;
import io.tidemark.broker.faults.disk.PowerLossDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The disk of a node: the file system, a layer that records what was forced, and a layer that causes faults. */
record InProcessDisk(int nodeId, PowerLossDisk power, FaultyDisk faulty) {
    static InProcessDisk of(BrokerConfig config) {
        int nodeId = config.nodeId();
        Path folder = config.metadataLogDir().toAbsolutePath();
        // The simulated power loss only depends on what the node has forced. The tests need no data after a real
        // power loss, so real forces are skipped.
        Path deleted = folder.resolveSibling(".node-" + nodeId + "-not-forced");
        if (deleted.toFile().exists()) {
            deleteRemains(deleted);
        }
        PowerLossDisk power = new PowerLossDisk(FileSystemDisk.withoutForces(), deleted);
        return new InProcessDisk(nodeId, power, new FaultyDisk(power, new DiskFaults(InProcessDisk::pause)));
    }

    /** Deletes what a node has left there whose process was killed. */
    private static void deleteRemains(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not delete [" + folder + "] of a killed node", e);
        }
    }

    private static void pause(long ms) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /** Changes the files to a state that a power loss could have left. */
    void losePower(long seed) {
        try {
            power.losePower(seed);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not simulate a power loss of node " + nodeId, e);
        }
    }

    /** Removes the copies of deleted files that were kept for a power loss. */
    void settle() {
        try {
            power.settleNames();
        } catch (IOException e) {
            throw new UncheckedIOException("Node " + nodeId + " could not delete its temporary files", e);
        }
    }
}
