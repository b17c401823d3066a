package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The current bytes of a file. Bytes beyond its end count as zeros. */
@FunctionalInterface
interface ReadableFile {
    int CHUNK_BYTES = 16 * 1024;

    /** Fills a buffer from a position of the file, or as much of it as the file has. */
    void copyTo(ByteBuffer target, int position) throws IOException;

    static ReadableFile of(DiskFile open) {
        return open::read;
    }

    static ReadableFile of(byte[] bytes) {
        return (target, position) -> {
            int from = Math.min(position, bytes.length);
            target.put(bytes, from, Math.min(target.remaining(), bytes.length - from));
        };
    }

    default byte[] read(int from, int to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(to - from);
        copyTo(bytes, from);
        return bytes.array();
    }

    /**
     * Returns the position after the last byte of a range that is not zero, or its start if there is none. An index file
     * has megabytes of zeros, so the range is read in chunks.
     */
    default int endOfData(int from, int to) throws IOException {
        byte[] chunk = new byte[Math.min(CHUNK_BYTES, to - from)];
        byte[] zeros = new byte[chunk.length];
        for (int end = to; end > from; end -= chunk.length) {
            int start = Math.max(from, end - chunk.length);
            copyTo(ByteBuffer.wrap(chunk, 0, end - start), start);
            if (!Arrays.equals(chunk, zeros)) {
                int length = end - start;
                while (chunk[length - 1] == 0) {
                    length--;
                }
                return start + length;
            }
        }
        return from;
    }
}
