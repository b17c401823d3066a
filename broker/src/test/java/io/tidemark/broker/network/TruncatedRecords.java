package io.tidemark.broker.network;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.Records;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** Records whose log was truncated before they were sent. */
final class TruncatedRecords implements Records {
    @Override
    public int sizeInBytes() {
        return 100;
    }

    @Override
    public long transferTo(WritableByteChannel target, long position, long count) throws IOException {
        throw new IOException("truncated meanwhile");
    }

    @Override
    public ByteBuf toByteBuf() throws IOException {
        throw new IOException("truncated meanwhile");
    }
}
