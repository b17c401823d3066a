package io.tidemark.broker.log;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.index.BatchHeaders;
import io.tidemark.broker.log.producer.CompletedTransaction;
import io.tidemark.broker.log.producer.ProducerSnapshot;
import io.tidemark.broker.log.producer.ProducerState;
import io.tidemark.broker.log.producer.ProducerStates;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Manages the producer snapshots of a log ({@code .snapshot} files) and rebuilds the producers' state from them and the
 * log.
 *
 * <p>As in Kafka, the state is that of the newest snapshot and the batches after it. A snapshot has only the last batch of each
 * producer, so the retry of an earlier one is no longer recognized.
 */
public final class ProducerSnapshots {
    private static final NodeLog LOG = NodeLog.of(ProducerSnapshots.class);

    private static final int CHUNK_BYTES = 8 * 1024;

    private final Disk disk;
    private final TreeSet<Long> offsets = new TreeSet<>();
    private Path directory;

    ProducerSnapshots(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Registers an existing snapshot file. */
    void found(long offset) {
        offsets.add(offset);
    }

    /** Returns the offset of the newest snapshot, or -1. */
    long newest() {
        return offsets.isEmpty() ? -1 : offsets.last();
    }

    void write(long offset, ProducerStates states) throws IOException {
        disk.rewrite(pathOf(offset), ProducerSnapshot.format(states.all()));
        offsets.add(offset);
    }

    /**
     * Deletes the snapshots above the log end offset after a truncation: they describe records that no longer exist.
     */
    void deleteAbove(long logEndOffset) throws IOException {
        if (offsets.isEmpty() || offsets.last() <= logEndOffset) {
            return;
        }
        while (!offsets.isEmpty() && offsets.last() > logEndOffset) {
            delete(offsets.last());
        }
        disk.forceDirectory(directory);
    }

    void writeDurably(long offset, byte[] content) throws IOException {
        disk.replace(pathOf(offset), content);
        offsets.add(offset);
    }

    /**
     * Returns the content of the snapshot at the base offset of a segment. If a power loss has taken the file, the state is
     * computed from the segments before it.
     *
     * @param scratch an empty state, which is changed
     */
    byte[] contentAt(long offset, ProducerStates scratch, NavigableMap<Long, LogSegment> segments) throws IOException {
        long from = segments.firstKey();
        for (long baseOffset : segments.headMap(offset, true).descendingKeySet()) {
            Optional<List<ProducerState>> snapshot = offsets.contains(baseOffset)
                    ? parse(baseOffset, disk.readAll(pathOf(baseOffset)))
                    : Optional.empty();
            if (snapshot.isPresent()) {
                scratch.restore(snapshot.get());
                from = baseOffset;
                break;
            }
        }
        for (LogSegment segment : segments.subMap(from, offset).values()) {
            BatchScanner scanner = segment.scan(0, CHUNK_BYTES);
            while (scanner.next()) {
                RecordBatch header = scanner.header();
                if (header.hasProducerId()) {
                    scratch.append(header, header.isControl() ? markerAt(segment, scanner.position(), header) : null);
                }
            }
        }
        return ProducerSnapshot.format(scratch.all());
    }

    void deleteAll() throws IOException {
        deleteAbove(-1);
    }

    /** Deletes all snapshots except the newest and those at the base offset of a segment. */
    void prune(NavigableMap<Long, LogSegment> segments) throws IOException {
        for (long offset : new TreeSet<>(offsets)) {
            if (offset != offsets.last() && !segments.containsKey(offset)) {
                delete(offset);
            }
        }
    }

    private void delete(long offset) throws IOException {
        disk.delete(pathOf(offset));
        offsets.remove(offset);
    }

    /** Rebuilds the state of the log's producers. */
    void rebuild(ProducerStates states, NavigableMap<Long, LogSegment> segments) throws IOException {
        while (true) {
            states.clear();
            long from = startOfReplay(segments);
            Optional<List<ProducerState>> snapshot = offsets.contains(from) ? read(from) : Optional.of(List.of());
            if (snapshot.isPresent()) {
                states.restore(snapshot.get());
                replay(states, segments, from);
                return;
            }
        }
    }

    /** Returns an empty result for a damaged snapshot. A failed read is no damage, since the file may be the only source. */
    private Optional<List<ProducerState>> parse(long offset, byte[] content) {
        try {
            return Optional.of(ProducerSnapshot.parse(pathOf(offset), content));
        } catch (IOException e) {
            LOG.warn("Ignoring a damaged producer snapshot: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private long startOfReplay(NavigableMap<Long, LogSegment> segments) {
        long from = Math.max(newest(), segments.firstKey());
        for (LogSegment segment : segments.values()) {
            if (segment.indexes().needsTransactionRebuild()) {
                // A transaction that this segment's markers abort may have begun in an earlier segment.
                Long known = offsets.floor(segment.baseOffset());
                return Math.min(from, known == null ? segments.firstKey() : Math.max(known, segments.firstKey()));
            }
        }
        return from;
    }

    /** Reads a snapshot. If the file is damaged, it is deleted and the result is empty. */
    private Optional<List<ProducerState>> read(long offset) throws IOException {
        Path path = pathOf(offset);
        try {
            return Optional.of(ProducerSnapshot.parse(path, disk.readAll(path)));
        } catch (IOException e) {
            LOG.warn("Deleted a damaged producer snapshot: {}", e.getMessage());
            delete(offset);
            return Optional.empty();
        }
    }

    /** Reads the newest intact snapshot above an offset, if there is one, and deletes the damaged ones after it. */
    private List<ProducerState> readNewestAbove(long offset) throws IOException {
        while (offsets.higher(offset) != null) {
            Optional<List<ProducerState>> snapshot = read(offsets.last());
            if (snapshot.isPresent()) {
                return snapshot.get();
            }
        }
        return List.of();
    }

    /** Applies the batches from the one that contains an offset on. */
    void replay(ProducerStates states, NavigableMap<Long, LogSegment> segments, long from) throws IOException {
        Replay replay = new Replay(states, from);
        Long floor = segments.floorKey(from);
        for (LogSegment segment :
                segments.tailMap(floor == null ? from : floor, true).values()) {
            replay.read(segment);
        }
        replay.reach(Long.MAX_VALUE);
    }

    /** Applies the batches from an offset on to the state of the producers, and the newest snapshot at its offset. */
    private final class Replay {
        private final ProducerStates states;
        private final long from;
        private final long newest;
        private final List<ProducerState> newestStates;
        private boolean isNewestApplied;

        Replay(ProducerStates states, long from) throws IOException {
            this.states = states;
            this.from = from;
            this.newestStates = readNewestAbove(from);
            this.newest = offsets.isEmpty() ? from : offsets.last();
            this.isNewestApplied = newest <= from;
        }

        void read(LogSegment segment) throws IOException {
            boolean fillsIndex = segment.indexes().needsTransactionRebuild();
            if (fillsIndex) {
                segment.indexes().restartTransactions();
            }
            BatchHeaders recovered = segment.takeProducerBatches();
            if (recovered != null) {
                recovered.forEach((batch, position) -> apply(segment, batch, position, fillsIndex));
            } else if (from < segment.nextOffset() || fillsIndex) {
                BatchScanner scanner = fillsIndex || from <= segment.baseOffset()
                        ? segment.scan(0, CHUNK_BYTES)
                        : segment.search().scanTowards(from);
                while (scanner.next()) {
                    apply(segment, scanner.header(), scanner.position(), fillsIndex);
                }
            }
        }

        private void apply(LogSegment segment, RecordBatch batch, int position, boolean fillsIndex) throws IOException {
            reach(batch.baseOffset());
            if (batch.lastOffset() >= from && batch.hasProducerId()) {
                CompletedTransaction completed =
                        states.append(batch, batch.isControl() ? markerAt(segment, position, batch) : null);
                if (fillsIndex && completed != null && completed.aborted()) {
                    segment.indexes().addAborted(completed.toIndexEntry());
                }
            }
        }

        void reach(long offset) {
            if (!isNewestApplied && offset >= newest) {
                states.supplement(newestStates);
                isNewestApplied = true;
            }
        }
    }

    private static @Nullable EndTransactionMarker markerAt(LogSegment segment, int position, RecordBatch header)
            throws IOException {
        ByteBuf whole = new LogSlice(segment, position, header.sizeInBytes()).toByteBuf();
        return EndTransactionMarker.of(new RecordBatch(whole, 0));
    }

    private Path pathOf(long offset) {
        return LogFiles.of(directory, offset, LogFiles.PRODUCER_SNAPSHOT);
    }

    void moved(Path newDirectory) {
        directory = newDirectory;
    }
}
