package io.tidemark.broker.protocol;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A frame to send. It consists of buffers and of records, which may be in a file and are then sent by sendfile.
 *
 * @param parts the parts in order, without the four length bytes, which the network door writes
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record OutboundFrame(List<Part> parts) {
    public OutboundFrame {
        parts = List.copyOf(parts);
    }

    /** Returns the frame's length in bytes, which is also the value of its length field. */
    public int sizeInBytes() {
        int size = 0;
        for (Part part : parts) {
            size = Math.addExact(size, part.sizeInBytes());
        }
        return size;
    }

    /**
     * Returns a copy of the frame's bytes, without the length. The frame keeps its buffers.
     *
     * @throws IOException if records in a file cannot be read
     */
    public byte[] toByteArray() throws IOException {
        byte[] all = new byte[sizeInBytes()];
        int position = 0;
        for (Part part : parts) {
            if (part instanceof Bytes bytes) {
                bytes.buffer().getBytes(bytes.buffer().readerIndex(), all, position, part.sizeInBytes());
            } else if (part instanceof RecordBytes records) {
                ByteBuffer target = ByteBuffer.wrap(all, position, part.sizeInBytes());
                records.records().copyTo(target.slice(), 0);
            }
            position += part.sizeInBytes();
        }
        return all;
    }

    /** Releases every buffer of a frame that will not be sent. */
    public void release() {
        for (Part part : parts) {
            if (part instanceof Bytes bytes) {
                bytes.buffer().release();
            }
        }
    }

    /** A part of a frame. */
    public sealed interface Part permits Bytes, RecordBytes {
        int sizeInBytes();
    }

    /** A part in memory; the frame owns one reference. */
    public record Bytes(ByteBuf buffer) implements Part {
        @Override
        public int sizeInBytes() {
            return buffer.readableBytes();
        }
    }

    /** A part that consists of records, in memory or in a file. */
    public record RecordBytes(Records records) implements Part {
        @Override
        public int sizeInBytes() {
            return records.sizeInBytes();
        }
    }
}
