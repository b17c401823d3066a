package io.tidemark.broker.protocol;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Record batches in a message: bytes in memory, or a part of a segment file. */
@org.jetbrains.annotations.ApiStatus.Internal
public interface Records {
    int sizeInBytes();

    /**
     * Writes bytes to a channel. Records in a file are transferred without copying them through this process, if the
     * system supports it.
     *
     * @param position where to start, in bytes from the start of these records
     * @param count the maximum number of bytes to write
     * @return the number of bytes written; 0 if the channel accepts none now
     * @throws IOException if the bytes no longer exist, or the channel fails
     */
    long transferTo(WritableByteChannel target, long position, long count) throws IOException;

    /**
     * Copies bytes into a buffer until it is full.
     *
     * @param position where to start, in bytes from the start of these records
     * @throws IOException if the bytes no longer exist
     */
    default void copyTo(ByteBuffer target, int position) throws IOException {
        ByteBuf all = toByteBuf();
        all.getBytes(all.readerIndex() + position, target);
    }

    /** Returns the bytes: a view if they are in memory, otherwise a copy. The caller does not own a reference. */
    ByteBuf toByteBuf() throws IOException;
}
