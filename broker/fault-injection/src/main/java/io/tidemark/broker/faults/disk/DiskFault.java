package io.tidemark.broker.faults.disk;

import io.tidemark.broker.faults.disk.DiskOperation.Kind;
import io.tidemark.broker.types.InternalTopics;
import java.nio.file.Path;

/**
 * A fault of a disk as plain values.
 *
 * <p>For a new kind of fault, add a record here and a method to the fixture's {@code NodeDisk}.
 */
public sealed interface DiskFault {
    /** The folder name that stands for all folders. */
    String EVERY_FOLDER = "";

    /** Stands for every folder but that of the metadata log. */
    String ALL_BUT_METADATA = "*";

    void injectInto(DiskFaults faults);

    /**
     * Makes every operation fail that changes a file or folder.
     *
     * @param folder the name of the folder whose files are affected, for example {@code orders-0} or that
     *     of a log directory, or
     *     {@link #EVERY_FOLDER}
     */
    record FailingWrites(String folder) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            faults.failWhere(DiskMatch.changes().on(path -> isIn(folder, path)));
        }
    }

    /**
     * Makes every read of a file fail.
     *
     * @param folder the name of the folder whose files are affected, or {@link #EVERY_FOLDER}
     */
    record FailingReads(String folder) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            faults.failWhere(DiskMatch.of(Kind.READ).on(path -> isIn(folder, path)));
        }
    }

    /** Delays every write and every force. */
    record SlowWrites(long delayMs) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            new SlowFolder(EVERY_FOLDER, delayMs).injectInto(faults);
        }
    }

    /** Delays every write and every force in a folder, which is named as for {@link FailingWrites}. */
    record SlowFolder(String folder, long delayMs) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            faults.slowWhere(
                    DiskMatch.of(Kind.WRITE, Kind.FORCE, Kind.FORCE_FOLDER).on(path -> isIn(folder, path)), delayMs);
        }
    }

    /** Delays every fetch of bytes, whether they are in the page cache or not. */
    record SlowReads(long delayMs) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            faults.slowReads(delayMs);
        }
    }

    /** Delays each part of a log that a coordinator loads. */
    record SlowLoading(long delayMs) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            faults.slowLoading(delayMs);
        }
    }

    /** Delays every fetch of bytes that were dropped from the page cache. */
    record SlowColdReads(long delayMs) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            faults.slowColdReads(delayMs);
        }
    }

    /** Limits how many bytes all files together may still grow. */
    record LimitedSpace(long freeBytes) implements DiskFault {
        @Override
        public void injectInto(DiskFaults faults) {
            faults.limitFreeBytes(freeBytes, freeBytes > 0);
        }
    }

    private static boolean isIn(String folder, Path path) {
        if (folder.equals(ALL_BUT_METADATA)) {
            return !isIn(InternalTopics.CLUSTER_METADATA + "-0", path);
        }
        Path parent = path.getParent();
        // A log directory has files of its own, and the folders of replicas.
        Path above = parent == null ? null : parent.getParent();
        return folder.equals(EVERY_FOLDER)
                || (parent != null && parent.endsWith(folder))
                || (above != null && above.endsWith(folder) && !folder.contains("-"));
    }
}
