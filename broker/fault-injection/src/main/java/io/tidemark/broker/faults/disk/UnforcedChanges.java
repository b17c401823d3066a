package io.tidemark.broker.faults.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The changes to a real file since it was last forced: just enough to compute what a power loss may leave. Appends, the
 * usual case, take two numbers in total. Bytes that are truncated or overwritten are kept until the next force.
 *
 * <p>Guarded by the lock of its {@link TrackedFile}.
 */
final class UnforcedChanges {
    private static final int NOWHERE = Integer.MAX_VALUE;

    /**
     * After many appends, a power loss scatters only this many bytes at the end; the part before them is lost or kept
     * as a whole.
     */
    private static final int WINDOW_BYTES = 4 * 1024 * 1024;

    /** The number of moments within a series of appends at which the power may be lost. */
    private static final int MOMENTS = 16;

    private final List<FileChange> changes = new ArrayList<>();
    private int size;
    private int durableSize;

    /** Below this position, the file has not changed since it was forced. */
    private int base = NOWHERE;

    /** The forced content from {@link #base} on, without zeros at its end. */
    private byte[] durable = {};

    /** The position from which the file consists of appends that are not in {@link #changes}. */
    private int appendedFrom = NOWHERE;

    /** Whether bytes may have changed through a mapping since they were last read. */
    private boolean mapped;

    /** Creates the record of a file without unforced changes. */
    UnforcedChanges(int size) {
        this.size = size;
        this.durableSize = size;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return base == NOWHERE && !mapped;
    }

    /** Returns whether a write is an append, which can be recorded after it was done. */
    boolean isAppend(long position) {
        return position == size && !mapped;
    }

    void appended(int newSize) {
        if (newSize > size) {
            base = Math.min(base, size);
            appendedFrom = Math.min(appendedFrom, size);
            size = newSize;
        }
    }

    /** Call this before bytes are overwritten, or written beyond the end. */
    void beforeWrite(int position, ReadableFile file) throws IOException {
        settle(file);
        keepFrom(Math.min(position, size), file);
    }

    void written(int position, byte[] data) {
        changes.add(new FileChange.Write(position, data));
        size = Math.max(size, position + data.length);
    }

    /** Call this before the file is truncated. */
    void beforeCut(int newSize, ReadableFile file) throws IOException {
        settle(file);
        keepFrom(newSize, file);
    }

    void resized(int newSize) {
        changes.add(new FileChange.Resize(newSize));
        size = newSize;
    }

    /** Call this before the file is mapped: from then on, any of its bytes may change. */
    void beforeMap(ReadableFile file) throws IOException {
        settle(file);
        keepFrom(0, file);
    }

    void mapped(int newSize) {
        if (newSize != size) {
            resized(newSize);
        }
        mapped = true;
    }

    /** Records everything that was written through the mapping as one write. Call this after the file was unmapped. */
    void unmapped(ReadableFile file) throws IOException {
        settle(file);
        mapped = false;
    }

    /**
     * Records a force. Everything that was there when it began is durable.
     *
     * @param forcedSize the length of the file when the force began
     */
    void forced(int forcedSize, ReadableFile file) throws IOException {
        changes.clear();
        durableSize = forcedSize;
        durable = new byte[0];
        base = forcedSize < size ? forcedSize : NOWHERE;
        appendedFrom = base;
        if (mapped) {
            keepFrom(0, file);
        }
    }

    private void settle(ReadableFile file) throws IOException {
        if (mapped) {
            changes.add(new FileChange.Write(0, mappedBytes(changes, 0, file)));
        } else if (appendedFrom < size) {
            changes.add(new FileChange.Write(appendedFrom, file.read(appendedFrom, size)));
        }
        appendedFrom = NOWHERE;
    }

    /** Returns the file's bytes, without zeros at the end unless something else was there before. */
    private byte[] mappedBytes(List<FileChange> before, int from, ReadableFile file) throws IOException {
        int extent = Math.max(file.endOfData(0, size), durable.length + (base == NOWHERE ? 0 : base));
        for (FileChange change : before) {
            if (change instanceof FileChange.Write write) {
                extent = Math.max(extent, from + write.position() + write.data().length);
            }
        }
        return file.read(Math.min(from, size), Math.min(extent, size));
    }

    private void keepFrom(int position, ReadableFile file) throws IOException {
        if (position >= base) {
            return;
        }
        int end = Math.min(base, durableSize);
        if (position < end) {
            byte[] before = file.read(position, durable.length == 0 ? file.endOfData(position, end) : end);
            byte[] kept = Arrays.copyOf(before, before.length + durable.length);
            System.arraycopy(durable, 0, kept, before.length, durable.length);
            durable = kept;
        }
        base = position;
    }

    /** The result of a power loss: everything below {@code from}, followed by these bytes. */
    record Remains(int from, byte[] tail) {}

    /** Decides what a power loss leaves. After that, discard this object: the file then has no unforced changes. */
    Remains losePower(RandomGenerator random, int blockBytes, ReadableFile file) throws IOException {
        int from = base;
        if (changes.isEmpty() && !mapped && size - appendedFrom > WINDOW_BYTES) {
            if (random.nextInt(4) == 0) {
                return new Remains(appendedFrom, new byte[0]);
            }
            // Older data has been written to disk by now.
            from = size - WINDOW_BYTES;
            durableSize = from;
            appendedFrom = from;
        }
        base = from;
        List<FileChange> all = new ArrayList<>();
        for (FileChange change : changes) {
            all.add(moved(change, from));
        }
        if (mapped) {
            all.add(new FileChange.Write(0, mappedBytes(all, from, file)));
        } else if (appendedFrom < size) {
            addPieces(random, all, appendedFrom - from, file.read(appendedFrom, size));
        }
        Bytes before = new Bytes(durable, durable.length).copy();
        before.resize(Math.max(0, durableSize - from));
        Bytes after = new LostWrites(before, all, blockBytes).survivors(random);
        return new Remains(from, Arrays.copyOf(after.array(), after.size()));
    }

    private static FileChange moved(FileChange change, int from) {
        return change instanceof FileChange.Write write
                ? new FileChange.Write(write.position() - from, write.data())
                : new FileChange.Resize(((FileChange.Resize) change).size() - from);
    }

    /** Divides appended bytes into random pieces, because the boundaries of the original appends are not recorded. */
    private static void addPieces(RandomGenerator random, List<FileChange> all, int position, byte[] data) {
        int[] ends = random.ints(Math.min(MOMENTS, data.length) - 1L, 1, Math.max(2, data.length))
                .sorted()
                .distinct()
                .toArray();
        int start = 0;
        for (int i = 0; i <= ends.length; i++) {
            int end = i < ends.length ? ends[i] : data.length;
            if (end > start) {
                all.add(new FileChange.Write(position + start, Arrays.copyOfRange(data, start, end)));
                start = end;
            }
        }
    }
}
