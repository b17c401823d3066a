package io.tidemark.internal.content.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Copies the files of a log without their unused ends. The indexes of an active segment, and with {@code preallocate} the segment
 * itself, are sparse files of their greatest size, which a plain copy fills with zeros. Tidemark and Apache Kafka both recover
 * such a segment, and rebuild its indexes.
 */
final class UsedBytes {
    private static final int OFFSET_ENTRY_BYTES = 8;
    private static final int TIME_ENTRY_BYTES = 12;
    /** A batch begins with its base offset, and the length of what follows. */
    private static final int BATCH_PREFIX_BYTES = 12;

    private UsedBytes() {}

    static void copy(Path from, Path to) throws IOException {
        String name = String.valueOf(from.getFileName());
        if (name.endsWith(".index")) {
            copy(from, to, file -> endOfEntries(file, OFFSET_ENTRY_BYTES));
        } else if (name.endsWith(".timeindex")) {
            copy(from, to, file -> endOfEntries(file, TIME_ENTRY_BYTES));
        } else if (name.endsWith(".log")) {
            copy(from, to, UsedBytes::endOfBatches);
        } else if (name.endsWith(".deleted")) {
            // A start deletes the file, and needs only its name.
            Files.createFile(to);
        } else {
            Files.copy(from, to);
        }
    }

    private interface End {
        long of(FileChannel file) throws IOException;
    }

    private static void copy(Path from, Path to, End end) throws IOException {
        try (FileChannel in = FileChannel.open(from);
                FileChannel out = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long endPosition = end.of(in);
            long position = 0;
            while (position < endPosition && position < in.size()) {
                position += in.transferTo(position, endPosition - position, out);
            }
        }
    }

    /** Returns the position after the last entry. Entries increase, so two in a row that consist of zeros are unused. */
    private static long endOfEntries(FileChannel index, int entryBytes) throws IOException {
        long size = index.size();
        long unused = size / entryBytes - 1;
        if (unused < 1 || size % entryBytes != 0 || !isZero(index, unused * entryBytes, entryBytes)) {
            return size;
        }
        long used = -1;
        while (unused - used > 1) {
            // Most indexes have few entries, and each read of a hole costs a page of the cache.
            long next = Math.min(2 * used + 2, (used + unused) / 2);
            if (isZero(index, next * entryBytes, 2 * entryBytes)) {
                unused = next;
            } else {
                used = next;
            }
        }
        return unused * entryBytes;
    }

    /** Returns the position after the last batch. A segment with a damaged or unfinished batch counts as a whole. */
    private static long endOfBatches(FileChannel segment) throws IOException {
        long size = segment.size();
        if (size < BATCH_PREFIX_BYTES || !isZero(segment, size - BATCH_PREFIX_BYTES, BATCH_PREFIX_BYTES)) {
            return size;
        }
        long position = 0;
        while (position < size) {
            ByteBuffer prefix = read(segment, position, BATCH_PREFIX_BYTES);
            int length = prefix.getInt(Long.BYTES);
            if (length <= 0) {
                return length == 0 && prefix.getLong(0) == 0 ? position : size;
            }
            position += BATCH_PREFIX_BYTES + (long) length;
        }
        return size;
    }

    private static boolean isZero(FileChannel file, long position, int bytes) throws IOException {
        return read(file, position, bytes).equals(ByteBuffer.allocate(bytes));
    }

    /** Returns zeros for the bytes beyond the end of the file. */
    private static ByteBuffer read(FileChannel file, long position, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        file.read(buffer, position);
        return buffer.clear();
    }
}
