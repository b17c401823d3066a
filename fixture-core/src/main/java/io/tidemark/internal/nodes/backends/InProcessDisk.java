package io.tidemark.internal.nodes.backends;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.disk.FileTree;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.disk.FaultyDisk;
import io.tidemark.broker.faults.disk.PowerLossDisk;
import io.tidemark.broker.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The disk of a node: the file system, a layer that records what was forced, and a layer that causes faults. */
record InProcessDisk(int nodeId, PowerLossDisk power, FaultyDisk faulty) {
    static InProcessDisk of(BrokerConfig config, Clock clock) {
        int nodeId = config.nodeId();
        Path folder = config.metadataLogDir().toAbsolutePath();
        // The simulated power loss only depends on what the node has forced. The tests need no data after a real
        // power loss, so real forces are skipped.
        Path deleted = folder.resolveSibling(".node-" + nodeId + "-not-forced");
        if (deleted.toFile().exists()) {
            deleteRemains(deleted);
        }
        PowerLossDisk power = new PowerLossDisk(FileSystemDisk.withoutForces(), deleted);
        return new InProcessDisk(
                nodeId,
                power,
                new FaultyDisk(power, DiskFaults.pausingWith((ms, isHealed) -> pause(ms, isHealed, clock))));
    }

    /** Deletes what a node has left there whose process was killed. */
    private static void deleteRemains(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not delete [" + folder + "] of a killed node", e);
        }
    }

    /** Reads the clock meanwhile, which would otherwise take the only node of a JVM for frozen. */
    private static void pause(long ms, BooleanSupplier isHealed, Clock clock) {
        long endMs = clock.elapsedMs() + ms;
        for (long leftMs = ms;
                leftMs > 0
                        && !isHealed.getAsBoolean()
                        && !Thread.currentThread().isInterrupted();
                leftMs = endMs - clock.elapsedMs()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Math.min(leftMs, 10)));
        }
    }

    /**
     * Changes the files to a state that a power loss could have left. The folders stay formatted, however young the node is:
     * Kafka's are formatted before its first start.
     */
    void losePower(long seed, BrokerConfig config) {
        List<Path> folders = new ArrayList<>(config.logDirs());
        folders.add(config.metadataLogDir());
        try {
            Map<Path, byte[]> formats = new LinkedHashMap<>();
            for (Path folder : folders) {
                Path file = folder.resolve("meta.properties");
                if (power.exists(file)) {
                    formats.put(file, power.readAll(file));
                }
            }
            power.losePower(seed);
            for (Map.Entry<Path, byte[]> format : formats.entrySet()) {
                power.replace(format.getKey(), format.getValue());
            }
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
