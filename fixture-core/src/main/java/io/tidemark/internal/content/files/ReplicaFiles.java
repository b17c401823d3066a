package io.tidemark.internal.content.files;

import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.log.directory.PartitionMetadata;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the records of a replica from its segment files. The broker need not run. */
public final class ReplicaFiles {
    static final String SEGMENT_SUFFIX = ".log";
    private static final int NAME_DIGITS = 20;
    private static final Pattern FILE_OF_SEGMENT =
            Pattern.compile("(\\d{20})\\.(log|index|timeindex|txnindex|snapshot)");

    private ReplicaFiles() {}

    /** Returns the batches in the segments of a folder. */
    public static BatchSource batches(Path folder) {
        return (fromOffset, take) -> new SegmentWalk(folder, fromOffset, take).run();
    }

    /** Returns the batches before the first damaged one, which the recovery after a power loss keeps. The files must not change. */
    public static BatchSource intactBatches(Path folder) {
        AtomicLong checkedEndOffset = new AtomicLong(BatchSource.START);
        return (fromOffset, take) -> {
            try {
                batches(folder).read(Math.min(fromOffset, checkedEndOffset.get()), batch -> {
                    if (!batch.isValid()) {
                        return false;
                    }
                    checkedEndOffset.accumulateAndGet(batch.nextOffset(), Math::max);
                    return batch.nextOffset() <= fromOffset || take.test(batch);
                });
            } catch (ClusterException e) {
                if (!(e.getCause() instanceof CorruptBatchException)) {
                    throw e;
                }
            }
        };
    }

    /** Passes every batch in the segments to {@code take}, in order, including transaction markers. */
    public static void forEachBatch(Path folder, Consumer<RecordBatch> take) {
        batches(folder).forEach(take);
    }

    /** Passes on all {@link #intactBatches}. */
    public static void forEachIntactBatch(Path folder, Consumer<RecordBatch> take) {
        intactBatches(folder).forEach(take);
    }

    /** Returns the id of the topic to which a folder belongs; empty if the folder does not say. */
    public static Optional<Uuid> topicId(Path folder) {
        try {
            return Optional.of(PartitionMetadata.read(
                            FileSystemDisk.withoutForces(), folder.resolve("partition.metadata")))
                    .filter(id -> !id.equals(Uuid.ZERO));
        } catch (IOException e) {
            // The broker is just replacing or deleting the file, or a test has damaged it.
            return Optional.empty();
        }
    }

    /** Returns the size of all segments, without their indexes. */
    public static long sizeInBytes(Path folder) {
        return SegmentWalk.list(folder).stream()
                .mapToLong(segment -> segment.toFile().length())
                .sum();
    }

    /** Returns the segment file whose first record has this offset. It need not exist. */
    public static Path segment(Path folder, long baseOffset) {
        return folder.resolve(nameOf(baseOffset) + SEGMENT_SUFFIX);
    }

    /** Returns the size of each file by name, grouped by the base offset of its segment. */
    public static SortedMap<Long, SortedMap<String, Long>> segmentFiles(Path folder) {
        SortedMap<Long, SortedMap<String, Long>> all = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                Matcher name = FILE_OF_SEGMENT.matcher(String.valueOf(file.getFileName()));
                if (name.matches()) {
                    addSize(file, all.computeIfAbsent(Long.parseLong(name.group(1)), offset -> new TreeMap<>()));
                }
            }
        } catch (NoSuchFileException e) {
            return all;
        } catch (IOException | DirectoryIteratorException e) {
            throw new ClusterException("Cannot list the segments in " + folder + ": " + e.getMessage(), e);
        }
        // A producer snapshot may be named after the log end offset, where no segment exists.
        all.values().removeIf(files -> files.keySet().stream().noneMatch(name -> name.endsWith(SEGMENT_SUFFIX)));
        return all;
    }

    private static void addSize(Path file, SortedMap<String, Long> sizes) throws IOException {
        try {
            sizes.put(String.valueOf(file.getFileName()), Files.size(file));
        } catch (NoSuchFileException e) {
            // The file was renamed or deleted after it was listed.
        }
    }

    private static String nameOf(long baseOffset) {
        String digits = Long.toString(baseOffset);
        return "0".repeat(NAME_DIGITS - digits.length()) + digits;
    }
}
