package io.tidemark.internal.content.files;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * One pass over a segment file. It reads in chunks, since the file may be larger than the heap. Each chunk has its own array,
 * so batches stay valid.
 */
final class SegmentFile {
    /** G1 allocates an array slowly if it fills half a region, and the smallest region has 1 MiB. */
    static final int CHUNK_BYTES = 1 << 18;

    private static final int INDEX_ENTRY_BYTES = 8;

    private final Path file;
    private final Predicate<RecordBatch> take;
    /** The position of the first batch of the current chunk. */
    private long position;
    /** The last offset of the first batch according to the index; -1 if the index is not used. */
    private long indexedOffset = -1;

    private SegmentFile(Path file, Predicate<RecordBatch> take) {
        this.file = file;
        this.take = take;
    }

    /**
     * Passes on the batches until {@code take} returns false. Skips as many of those before {@code fromOffset} as the offset
     * index allows.
     *
     * @return false if the file does not exist, in which case no batch was passed on
     */
    static boolean read(Path file, long fromOffset, Predicate<RecordBatch> take) {
        SegmentFile segment = new SegmentFile(file, take);
        try {
            long size = Files.size(file);
            if (fromOffset > 0 && size > CHUNK_BYTES) {
                segment.lookUp(fromOffset);
            }
            return segment.readChunks(size) || read(file, BatchSource.START, take);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException | CorruptBatchException e) {
            throw new ClusterException(
                    "Cannot read the records of " + file
                            + (segment.position == 0 ? "" : " from byte " + segment.position) + ": " + e.getMessage(),
                    e);
        }
    }

    /** Moves to the last entry of the index at or below an offset. The index of an active segment ends in zeros. */
    private void lookUp(long offset) {
        String name = String.valueOf(file.getFileName());
        String base = name.substring(0, name.indexOf('.'));
        try (FileChannel index = FileChannel.open(file.resolveSibling(base + ".index"))) {
            long baseOffset = Long.parseLong(base);
            ByteBuffer entry = ByteBuffer.allocate(INDEX_ENTRY_BYTES);
            long low = 0;
            long high = offset > baseOffset ? index.size() / INDEX_ENTRY_BYTES : 0;
            while (low < high) {
                long middle = (low + high) >>> 1;
                boolean isEntry = index.read(entry.clear(), middle * INDEX_ENTRY_BYTES) == INDEX_ENTRY_BYTES
                        && entry.getInt(0) >= 0
                        && entry.getInt(Integer.BYTES) > 0;
                if (isEntry && baseOffset + entry.getInt(0) <= offset) {
                    indexedOffset = baseOffset + entry.getInt(0);
                    position = entry.getInt(Integer.BYTES);
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
        } catch (IOException | NumberFormatException e) {
            // An index only saves time. A copy of a log has none, and a broker may be replacing it.
        }
    }

    /** Returns false, and passes on nothing, if the entry of the index is stale or damaged. */
    private boolean readChunks(long sizeBefore) throws IOException {
        ByteBuf chunk = Unpooled.EMPTY_BUFFER;
        // Unlike a channel, this stream also works in a thread that is interrupted.
        try (InputStream in = Files.newInputStream(file)) {
            // Compaction may have replaced the file just before or after it was opened.
            long size = Math.max(sizeBefore, Files.size(file));
            if (indexedOffset >= 0) {
                chunk = Unpooled.wrappedBuffer(
                        in.skip(position) == position ? in.readNBytes(RecordBatch.HEADER_BYTES) : new byte[0]);
                if (!isIndexedBatch(chunk, size)) {
                    return false;
                }
            }
            do {
                if (!takeBatches(chunk)) {
                    return true;
                }
                long batchBytes = chunk.readableBytes() < RecordBatch.HEADER_BYTES
                        ? 0
                        : new RecordBatch(chunk, chunk.readerIndex()).sizeInBytes();
                if (batchBytes < 0 || batchBytes > size - position) {
                    return true;
                }
                // The header of the next batch tells the size of the next chunk.
                long wanted = Math.max(CHUNK_BYTES, batchBytes + RecordBatch.HEADER_BYTES);
                byte[] bytes = new byte[(int) Math.min(size - position, wanted)];
                int rest = chunk.readableBytes();
                chunk.readBytes(bytes, 0, rest);
                chunk = Unpooled.wrappedBuffer(bytes, 0, rest + in.readNBytes(bytes, rest, bytes.length - rest));
                if (chunk.readableBytes() < bytes.length) {
                    break;
                }
            } while (position + chunk.readableBytes() < size);
        }
        // Most segments are one chunk. They are closed by now: Windows cannot rename a folder with an open file.
        takeBatches(chunk);
        return true;
    }

    private boolean isIndexedBatch(ByteBuf header, long size) {
        RecordBatch batch = new RecordBatch(header, 0);
        return header.readableBytes() == RecordBatch.HEADER_BYTES
                && batch.magic() == RecordBatch.MAGIC
                && batch.lastOffset() == indexedOffset
                && batch.sizeInBytes() >= RecordBatch.HEADER_BYTES
                && batch.sizeInBytes() <= size - position;
    }

    /** Consumes the complete batches of a chunk. Returns false if no more are wanted. */
    private boolean takeBatches(ByteBuf chunk) {
        int bytes = 0;
        for (RecordBatch batch : RecordBatches.of(chunk)) {
            if (!take.test(batch)) {
                return false;
            }
            bytes += batch.sizeInBytes();
        }
        chunk.skipBytes(bytes);
        position += bytes;
        return true;
    }
}
