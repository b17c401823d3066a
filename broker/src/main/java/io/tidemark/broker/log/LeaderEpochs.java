package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.directory.CheckpointFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The start offset of each leader epoch in a log (KIP-101). Epochs and start offsets are strictly increasing. Stored in
 * {@code leader-epoch-checkpoint}, a {@link CheckpointFile} of {@code epoch startOffset} lines.
 *
 * <p>Crash policy: written before an epoch's first record is appended, so that after a process crash the file has the
 * epoch of every batch. Not forced: after a power loss the file may be outdated or unreadable, but recovery reads the
 * batches that survived and restores their epochs. At most an epoch without records is lost, which does no harm. A
 * clean shutdown forces the file. So does each write for a log that lacks batches, because of tiering or compaction.
 */
final class LeaderEpochs {
    private static final NodeLog LOG = NodeLog.of(LeaderEpochs.class);
    private static final int FIELDS = 2;

    private final Disk disk;
    private final TreeMap<Integer, Long> startOffsets = new TreeMap<>();

    /** Null while the log has no folder. */
    private @Nullable Path path;

    /** Whether the file contains all entries. */
    private boolean isWritten = true;

    private boolean isDurable;
    private boolean isCompacted;
    private boolean wasRewritten;

    private @Nullable IOException damage;

    private LeaderEpochs(Disk disk, @Nullable Path path) {
        this.disk = disk;
        this.path = path;
    }

    /** Creates the epochs of a new log. They stay in memory until {@link #storeIn} names their file. */
    static LeaderEpochs withoutFolder(Disk disk) {
        return new LeaderEpochs(disk, null);
    }

    /** Reads the file. If it is unreadable or its entries are not increasing, the result is empty. */
    static LeaderEpochs load(Disk disk, Path path) throws IOException {
        LeaderEpochs epochs = new LeaderEpochs(disk, path);
        if (!disk.exists(path)) {
            return epochs;
        }
        byte[] content = disk.readAll(path);
        try {
            for (String[] fields : CheckpointFile.parse(path, content, FIELDS)) {
                int epoch = (int) CheckpointFile.number(path, 0, fields[0]);
                long start = CheckpointFile.number(path, 0, fields[1]);
                Map.Entry<Integer, Long> last = epochs.startOffsets.lastEntry();
                if (last != null && (epoch <= last.getKey() || start <= last.getValue())) {
                    LOG.warn("Rebuilding the leader epochs from the log: those in {} do not rise", path);
                    return new LeaderEpochs(disk, path);
                }
                epochs.startOffsets.put(epoch, start);
            }
        } catch (IOException e) {
            epochs.damage = e;
            epochs.isWritten = false;
            epochs.startOffsets.clear();
        }
        return epochs;
    }

    /**
     * Reports a file that was unreadable.
     *
     * @throws IOException if it was forced, so that no power loss explains the damage. Kafka fails then too
     */
    void checkDamage(boolean wasForced) throws IOException {
        if (damage != null && wasForced) {
            throw new IOException(damage.getMessage() + ". Delete the file to rebuild it from the log", damage);
        }
        if (damage != null) {
            LOG.warn("Rebuilding the leader epochs from the log: {}", damage.getMessage());
        }
    }

    /** Sets whether writes are forced. A tiered log needs that: recovery cannot read the epochs of its remote batches. */
    void writeDurably(boolean durably) {
        isDurable = durably;
    }

    /** Forces all later writes: recovery cannot find the start of an epoch whose first batches are removed. */
    void onCompacted() {
        isCompacted = true;
    }

    /** Returns whether the file was ever written without a force. */
    boolean wasRewritten() {
        return wasRewritten;
    }

    boolean isEmpty() {
        return startOffsets.isEmpty();
    }

    OptionalInt latest() {
        return startOffsets.isEmpty() ? OptionalInt.empty() : OptionalInt.of(startOffsets.lastKey());
    }

    /** Returns all entries in order. */
    Map<Integer, Long> entries() {
        return new TreeMap<>(startOffsets);
    }

    OptionalInt epochFor(long offset) {
        OptionalInt found = OptionalInt.empty();
        for (Map.Entry<Integer, Long> entry : startOffsets.entrySet()) {
            if (entry.getValue() > offset) {
                break;
            }
            found = OptionalInt.of(entry.getKey());
        }
        return found;
    }

    /** Returns whether an offset is known to belong to an epoch. */
    private boolean isOf(int epoch, long offset) {
        Long start = startOffsets.get(epoch);
        Map.Entry<Integer, Long> next = startOffsets.higherEntry(epoch);
        return start != null && start <= offset && (next == null || next.getValue() > offset);
    }

    /**
     * Adds the epoch of a batch that recovery has read. If the checkpoint file disagrees, the log is right: a power
     * loss can bring back a file that describes records truncated since. A batch below all entries does not contradict
     * them; the log start offset was merely higher once.
     */
    void noteFound(int epoch, long offset) {
        boolean isBeforeAll = !startOffsets.isEmpty() && offset < knownFrom() && epoch <= startOffsets.firstKey();
        if (epoch >= 0 && !isBeforeAll && !isOf(epoch, offset)) {
            note(epoch, offset);
        }
    }

    /** Adds the start of an epoch like {@link #note}, and writes the file if anything changed. */
    boolean assign(int epoch, long startOffset) throws IOException {
        boolean changed = note(epoch, startOffset);
        if (changed) {
            write();
        }
        return changed;
    }

    /**
     * Adds the start of an epoch without writing the file. Removes every entry whose epoch or start offset is not
     * lower: it contradicts the new one, or its epoch has no records.
     *
     * @return true if anything changed
     */
    boolean note(int epoch, long startOffset) {
        Map.Entry<Integer, Long> last = startOffsets.lastEntry();
        if (epoch < 0 || (last != null && last.getKey() == epoch && startOffset >= last.getValue())) {
            return false;
        }
        while (last != null && (last.getKey() >= epoch || last.getValue() >= startOffset)) {
            startOffsets.remove(last.getKey());
            last = startOffsets.lastEntry();
        }
        startOffsets.put(epoch, startOffset);
        isWritten = false;
        return true;
    }

    /** Returns the lowest offset whose epoch is known, or {@link Long#MAX_VALUE}. */
    long knownFrom() {
        return startOffsets.isEmpty()
                ? Long.MAX_VALUE
                : startOffsets.firstEntry().getValue();
    }

    /** Adds the epoch of a batch that lies before all known entries. */
    void noteEarlier(int epoch, long startOffset) {
        if (epoch >= 0 && (startOffsets.isEmpty() || epoch <= startOffsets.firstKey())) {
            startOffsets.put(epoch, startOffset);
            isWritten = false;
        }
    }

    EpochEndOffset endOffsetFor(int epoch, long logEndOffset) {
        if (epoch < 0 || startOffsets.isEmpty()) {
            return EpochEndOffset.UNDEFINED;
        }
        if (startOffsets.lastKey() == epoch) {
            return new EpochEndOffset(epoch, logEndOffset);
        }
        Map.Entry<Integer, Long> higher = startOffsets.higherEntry(epoch);
        if (higher == null) {
            // This log has not seen the epoch, because it is newer than all of its records (KAFKA-6857).
            return EpochEndOffset.UNDEFINED;
        }
        Map.Entry<Integer, Long> floor = startOffsets.floorEntry(epoch);
        return new EpochEndOffset(floor == null ? epoch : floor.getKey(), higher.getValue());
    }

    /** Removes the epochs that start at or above the new log end offset. */
    void truncateTo(long logEndOffset) throws IOException {
        if (startOffsets.values().removeIf(start -> start >= logEndOffset)) {
            write();
        }
    }

    /**
     * Adapts the entries to a new log start offset: only the last of the epochs that start below it stays, with the new
     * offset.
     */
    void startAt(long logStartOffset) throws IOException {
        List<Integer> before = new ArrayList<>();
        for (Map.Entry<Integer, Long> entry : startOffsets.entrySet()) {
            if (entry.getValue() < logStartOffset) {
                before.add(entry.getKey());
            }
        }
        if (before.isEmpty()) {
            return;
        }
        int kept = before.getLast();
        before.forEach(startOffsets::remove);
        if (!startOffsets.containsValue(logStartOffset)) {
            startOffsets.put(kept, logStartOffset);
        }
        write();
    }

    void clear() throws IOException {
        if (!startOffsets.isEmpty()) {
            startOffsets.clear();
            write();
        }
    }

    void write() throws IOException {
        if (path == null) {
            isWritten = false;
            return;
        }
        List<String> lines = new ArrayList<>(startOffsets.size());
        for (Map.Entry<Integer, Long> entry : startOffsets.entrySet()) {
            lines.add(entry.getKey() + " " + entry.getValue());
        }
        if (isDurable || isCompacted) {
            disk.replace(path, CheckpointFile.format(lines));
        } else {
            wasRewritten = true;
            disk.rewrite(path, CheckpointFile.format(lines));
        }
        isWritten = true;
    }

    /**
     * Writes the file if recovery has changed the entries. Needed before the next shutdown, which may be a clean one.
     */
    void writeIfChanged() throws IOException {
        if (!isWritten) {
            write();
        }
    }

    /** Starts to use a file, and writes the epochs that were assigned while the log had no folder. */
    void storeIn(Path file) throws IOException {
        path = file;
        writeIfChanged();
    }

    void moved(Path newPath) {
        path = newPath;
    }
}
