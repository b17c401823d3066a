package io.tidemark.internal.content.files;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.log.directory.PartitionMetadata;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the records of a replica from its segment files. The broker need not run. */
public final class ReplicaFiles {
    static final String SEGMENT_SUFFIX = ".log";
    private static final int CHUNK_BYTES = 1 << 20;
    private static final Pattern FILE_OF_SEGMENT =
            Pattern.compile("(\\d{20})\\.(log|index|timeindex|txnindex|snapshot)");

    private ReplicaFiles() {}

    /** Returns all records, without transaction markers, of a source that passes all its batches to its argument. */
    public static List<ReplicaRecord> records(Consumer<Consumer<RecordBatch>> batches) {
        List<ReplicaRecord> records = new ArrayList<>();
        Map<Long, List<Integer>> undecided = new HashMap<>();
        batches.accept(batch -> {
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            if (marker != null) {
                TransactionOutcome outcome =
                        marker.commit() ? TransactionOutcome.COMMITTED : TransactionOutcome.ABORTED;
                List<Integer> decided = undecided.remove(batch.producerId());
                if (decided != null) {
                    decided.forEach(i -> records.set(i, records.get(i).withOutcome(outcome)));
                }
                return;
            }
            int first = records.size();
            addRecords(batch, records);
            if (batch.isTransactional() && !batch.isControl()) {
                List<Integer> indexes = undecided.computeIfAbsent(batch.producerId(), id -> new ArrayList<>());
                IntStream.range(first, records.size()).forEach(indexes::add);
            }
        });
        return records;
    }

    /** Returns true unless the record belongs to an open or aborted transaction. */
    public static boolean isCommitted(ReplicaRecord record) {
        return record.transactionOutcome() == TransactionOutcome.PLAIN
                || record.transactionOutcome() == TransactionOutcome.COMMITTED;
    }

    /** Passes every batch in the segments to {@code take}, in order, including transaction markers. */
    public static void forEachBatch(Path folder, Consumer<RecordBatch> take) {
        new SegmentWalk(folder, take).run();
    }

    /** Like {@link #forEachBatch}, but ends before the first damaged batch, as the recovery after a power loss does. */
    public static void forEachIntactBatch(Path folder, Consumer<RecordBatch> take) {
        AtomicBoolean isIntact = new AtomicBoolean(true);
        try {
            forEachBatch(folder, batch -> {
                isIntact.set(isIntact.get() && batch.isValid());
                if (isIntact.get()) {
                    take.accept(batch);
                }
            });
        } catch (ClusterException e) {
            if (!(e.getCause() instanceof CorruptBatchException)) {
                throw e;
            }
        }
    }

    /**
     * Reads a segment in chunks, since it may be larger than the heap. Each has its own array, so batches stay valid.
     *
     * @return false if the file does not exist, in which case no batch was passed on
     */
    static boolean forEachBatchOf(Path segment, Consumer<RecordBatch> take) {
        long position = 0;
        try {
            long size = Files.size(segment);
            ByteBuf chunk = Unpooled.EMPTY_BUFFER;
            try (InputStream in = Files.newInputStream(segment)) {
                // Compaction may have replaced the file just before or after it was opened.
                size = Math.max(size, Files.size(segment));
                do {
                    position += takeBatches(chunk, take);
                    long batchBytes = chunk.readableBytes() < RecordBatch.HEADER_BYTES
                            ? 0
                            : new RecordBatch(chunk, chunk.readerIndex()).sizeInBytes();
                    if (batchBytes < 0 || batchBytes > size - position) {
                        return true;
                    }
                    byte[] bytes = new byte[(int) Math.min(size - position, Math.max(CHUNK_BYTES, batchBytes))];
                    int rest = chunk.readableBytes();
                    chunk.readBytes(bytes, 0, rest);
                    chunk = Unpooled.wrappedBuffer(bytes, 0, rest + in.readNBytes(bytes, rest, bytes.length - rest));
                    if (chunk.readableBytes() < bytes.length) {
                        break;
                    }
                } while (position + chunk.readableBytes() < size);
            }
            // Most segments are one chunk. They are closed by now: Windows cannot rename a folder with an open file.
            takeBatches(chunk, take);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException | CorruptBatchException e) {
            throw new ClusterException(
                    "Cannot read the records of " + segment + (position == 0 ? "" : " from byte " + position) + ": "
                            + e.getMessage(),
                    e);
        }
    }

    /** Consumes the complete batches of a chunk, and returns their size. */
    private static int takeBatches(ByteBuf chunk, Consumer<RecordBatch> take) {
        int bytes = 0;
        for (RecordBatch batch : RecordBatches.of(chunk)) {
            take.accept(batch);
            bytes += batch.sizeInBytes();
        }
        chunk.skipBytes(bytes);
        return bytes;
    }

    /** Returns the records of one segment, without transaction markers. */
    public static List<ReplicaRecord> recordsOfSegment(Path folder, long baseOffset) {
        List<ReplicaRecord> records = new ArrayList<>();
        forEachBatchOf(segment(folder, baseOffset), batch -> addRecords(batch, records));
        return records;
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
        return String.format(Locale.ROOT, "%020d", baseOffset);
    }

    private static void addRecords(RecordBatch batch, List<ReplicaRecord> records) {
        if (!batch.isControl()) {
            for (LogRecord record : batch.records()) {
                records.add(ReplicaRecords.of(batch, record));
            }
        }
    }
}
