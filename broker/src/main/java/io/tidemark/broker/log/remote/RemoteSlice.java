package io.tidemark.broker.log.remote;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.log.BatchSlice;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.util.function.Consumer;

/** Complete batches from a remote segment, on the heap. */
public record RemoteSlice(ByteBuf batches) implements BatchSlice {
    /** Returns the first batches that fit into {@code maxBytes}; with {@code minOneBatch} at least one (KIP-74). */
    public RemoteSlice limit(int maxBytes, boolean minOneBatch) {
        int size = 0;
        for (RecordBatch batch : RecordBatches.of(batches)) {
            if (size + batch.sizeInBytes() > maxBytes && !(minOneBatch && size == 0)) {
                break;
            }
            size += batch.sizeInBytes();
        }
        return part(0, size);
    }

    /** Returns the offset after the last batch, or -1 if there is none. */
    public long endOffset() {
        long end = -1;
        for (RecordBatch batch : RecordBatches.of(batches)) {
            end = batch.nextOffset();
        }
        return end;
    }

    @Override
    public void forEachHeader(Consumer<RecordBatch> visitor) {
        RecordBatches.of(batches).forEach(visitor);
    }

    @Override
    public RemoteSlice part(int fromPosition, int toPosition) {
        return new RemoteSlice(batches.slice(fromPosition, toPosition - fromPosition));
    }

    @Override
    public int sizeInBytes() {
        return batches.readableBytes();
    }

    @Override
    public long transferTo(WritableByteChannel target, long position, long count) throws IOException {
        return new BufferRecords(batches).transferTo(target, position, count);
    }

    @Override
    public ByteBuf toByteBuf() {
        return batches.slice();
    }
}
