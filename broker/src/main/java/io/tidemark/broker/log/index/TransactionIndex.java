package io.tidemark.broker.log.index;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The transaction index of a segment, {@code .txnindex}: the transactions whose abort marker is in the segment, ordered
 * by their markers. Segments without such a marker do not have the file.
 *
 * <pre>
 * position  size  field of an entry
 *        0     2  version, 0
 *        2     8  producer id
 *       10     8  first offset of the transaction, which may lie in an older segment
 *       18     8  last offset: that of the marker
 *       26     8  last stable offset after the marker
 * </pre>
 *
 * <p>Crash policy: rebuilt from the log and the producers' state after an unclean shutdown. A segment below the
 * recovery point was forced together with its index.
 */
public final class TransactionIndex {
    static final int ENTRY_BYTES = 34;
    private static final short VERSION = 0;

    private final Disk disk;
    private final long baseOffset;
    private final List<AbortedTransaction> entries = new ArrayList<>();
    private Path path;
    private @Nullable DiskFile file;

    public TransactionIndex(Disk disk, Path path, long baseOffset) {
        this.disk = disk;
        this.path = path;
        this.baseOffset = baseOffset;
    }

    /**
     * Loads the index after a clean shutdown. A missing file counts as an empty index.
     *
     * @return false if the index is invalid and must be rebuilt
     */
    public boolean load() throws IOException {
        entries.clear();
        if (!disk.exists(path)) {
            return true;
        }
        ByteBuffer bytes = ByteBuffer.wrap(disk.readAll(path));
        while (bytes.remaining() >= ENTRY_BYTES) {
            short version = bytes.getShort();
            AbortedTransaction entry = readFields(bytes);
            if (version != VERSION || !follows(entry)) {
                return false;
            }
            entries.add(entry);
        }
        return !bytes.hasRemaining();
    }

    /** Returns the entries in the content of an index file. */
    public static List<AbortedTransaction> parse(byte[] content) throws IOException {
        List<AbortedTransaction> parsed = new ArrayList<>();
        ByteBuffer bytes = ByteBuffer.wrap(content);
        while (bytes.hasRemaining()) {
            if (bytes.remaining() < ENTRY_BYTES || bytes.getShort() != VERSION) {
                throw new IOException("Entry " + parsed.size() + " of a transaction index of " + content.length
                        + " bytes is damaged; expected " + ENTRY_BYTES + " bytes of version " + VERSION);
            }
            parsed.add(readFields(bytes));
        }
        return parsed;
    }

    private static AbortedTransaction readFields(ByteBuffer bytes) {
        return new AbortedTransaction(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    private boolean follows(AbortedTransaction entry) {
        long above = entries.isEmpty() ? baseOffset - 1 : entries.getLast().lastOffset();
        return entry.firstOffset() >= 0 && entry.firstOffset() <= entry.lastOffset() && entry.lastOffset() > above;
    }

    public Path path() {
        return path;
    }

    /** Returns all entries, ordered by their markers. */
    public List<AbortedTransaction> entries() {
        return Collections.unmodifiableList(entries);
    }

    /** Adds a transaction whose marker is above those of all entries. */
    public void append(AbortedTransaction entry) throws IOException {
        if (!follows(entry)) {
            throw new IllegalArgumentException("Index " + path + " cannot take " + entry + " after " + entries.size()
                    + " entries: its offsets are" + " not in order");
        }
        DiskFile open = file;
        if (open == null) {
            open = disk.open(path);
            file = open;
        }
        ByteBuffer bytes = ByteBuffer.allocate(ENTRY_BYTES)
                .putShort(VERSION)
                .putLong(entry.producerId())
                .putLong(entry.firstOffset())
                .putLong(entry.lastOffset())
                .putLong(entry.lastStableOffset());
        open.write(bytes.flip(), (long) entries.size() * ENTRY_BYTES);
        entries.add(entry);
    }

    /** Removes the transactions whose marker is at or above an offset. */
    public void truncateTo(long offset) throws IOException {
        int count = entries.size();
        while (count > 0 && entries.get(count - 1).lastOffset() >= offset) {
            count--;
        }
        if (count == entries.size()) {
            return;
        }
        entries.subList(count, entries.size()).clear();
        if (count == 0) {
            reset();
            return;
        }
        DiskFile open = file == null ? disk.open(path) : file;
        file = open;
        open.truncate((long) count * ENTRY_BYTES);
    }

    /** Removes all entries and deletes the file. */
    public void reset() throws IOException {
        release();
        entries.clear();
        disk.delete(path);
    }

    /** Closes the file as it is, as a killed process does. */
    public void release() throws IOException {
        DiskFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }

    public void moved(Path newPath) {
        path = newPath;
    }
}
