package io.tidemark.broker.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/** Records in memory: a view of a buffer with another owner. Two are equal if their bytes are equal. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class BufferRecords implements Records {
    public static final BufferRecords EMPTY = new BufferRecords(Unpooled.EMPTY_BUFFER);

    private final ByteBuf buffer;

    /** Creates a view of the buffer's readable bytes, without retaining the buffer. */
    public BufferRecords(ByteBuf buffer) {
        this.buffer = buffer.slice();
    }

    @Override
    public int sizeInBytes() {
        return buffer.readableBytes();
    }

    @Override
    public long transferTo(WritableByteChannel target, long position, long count) throws IOException {
        int from = Math.toIntExact(position);
        int length = (int) Math.min(count, sizeInBytes() - from);
        return length <= 0 ? 0 : target.write(buffer.nioBuffer(buffer.readerIndex() + from, length));
    }

    @Override
    public ByteBuf toByteBuf() {
        return buffer.slice();
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof BufferRecords other && buffer.equals(other.buffer);
    }

    @Override
    public int hashCode() {
        return buffer.hashCode();
    }

    @Override
    public String toString() {
        return sizeInBytes() + " bytes of records";
    }
}
