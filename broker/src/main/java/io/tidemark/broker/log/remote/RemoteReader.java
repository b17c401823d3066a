package io.tidemark.broker.log.remote;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.log.TimestampedOffset;
import io.tidemark.broker.log.directory.CheckpointFile;
import io.tidemark.broker.log.index.AbortedTransaction;
import io.tidemark.broker.log.index.TransactionIndex;
import io.tidemark.broker.log.producer.ProducerSnapshot;
import io.tidemark.broker.log.remote.RemoteLog.Span;
import io.tidemark.broker.log.remote.RemoteStore.Index;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads records and state from remote segments. It checks every batch, since the store may be a plugin under test. */
public record RemoteReader(RemoteStore store) {
    private static final int OFFSET_ENTRY_BYTES = 8;
    private static final int TIME_ENTRY_BYTES = 12;

    /** Returns the batches from the one with {@code offset} on that end at or below {@code endOffset}, until they have {@code bytes}. */
    public RemoteSlice read(RemoteSegment segment, long offset, long endOffset, int bytes) throws IOException {
        ByteBuf batches = Unpooled.buffer();
        scan(
                segment,
                offset,
                endOffset,
                batch -> batches.writeBytes(batch.bytes()).readableBytes() < bytes);
        return new RemoteSlice(batches);
    }

    /** Returns the transactions that are aborted in the spans and begin below {@code endOffset}, in the order of their markers. */
    public List<AbortedTransaction> abortedTransactions(List<Span> spans, long endOffset) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        for (Span span : spans) {
            byte[] index =
                    span.segment().hasAborts() ? store.readIndex(span.segment(), Index.TRANSACTION) : new byte[0];
            for (AbortedTransaction aborted : TransactionIndex.parse(index)) {
                if (aborted.lastOffset() < span.startOffset() || aborted.lastOffset() >= span.endOffset()) {
                    continue;
                }
                if (aborted.firstOffset() < endOffset) {
                    found.add(aborted);
                }
                if (aborted.lastStableOffset() >= endOffset) {
                    return found;
                }
            }
        }
        return found;
    }

    /** Returns the first record of a span with this timestamp or a later one. */
    public Optional<TimestampedOffset> offsetForTimestamp(Span span, long timestamp) throws IOException {
        ByteBuffer index = ByteBuffer.wrap(store.readIndex(span.segment(), Index.TIMESTAMP));
        long from = span.startOffset();
        while (index.remaining() >= TIME_ENTRY_BYTES && index.getLong() < timestamp) {
            from = Math.max(from, span.segment().startOffset() + index.getInt());
        }
        List<TimestampedOffset> found = new ArrayList<>();
        scan(span.segment(), from, span.endOffset(), batch -> {
            for (LogRecord record : batch.maxTimestamp() >= timestamp ? batch.records() : List.<LogRecord>of()) {
                if (record.timestamp() >= timestamp && record.offset() >= span.startOffset()) {
                    found.add(new TimestampedOffset(record.offset(), record.timestamp(), batch.partitionLeaderEpoch()));
                    return false;
                }
            }
            return true;
        });
        return found.stream().findFirst();
    }

    /** Returns the start offset of each leader epoch in the log up to the end of a segment. */
    public Map<Integer, Long> epochStarts(RemoteSegment segment) throws IOException {
        Path name = Path.of(segment.id().toString());
        Map<Integer, Long> starts = new TreeMap<>();
        for (String[] fields : CheckpointFile.parse(name, store.readIndex(segment, Index.LEADER_EPOCH), 2)) {
            starts.put((int) CheckpointFile.number(name, 0, fields[0]), CheckpointFile.number(name, 0, fields[1]));
        }
        return starts;
    }

    /** Returns the state of the producers at the end of a segment, as the content of a valid snapshot file. */
    public byte[] producerSnapshot(RemoteSegment segment) throws IOException {
        return ProducerSnapshot.format(ProducerSnapshot.parse(
                Path.of(segment.id().toString()), store.readIndex(segment, Index.PRODUCER_SNAPSHOT)));
    }

    /** Returns the content of a snapshot file for the start of a log. */
    public byte[] withoutProducers() {
        return ProducerSnapshot.format(List.of());
    }

    private void scan(RemoteSegment segment, long offset, long endOffset, Predicate<RecordBatch> wantsMore)
            throws IOException {
        ByteBuffer index = ByteBuffer.wrap(store.readIndex(segment, Index.OFFSET));
        int position = 0;
        while (index.remaining() >= OFFSET_ENTRY_BYTES && segment.startOffset() + index.getInt() <= offset) {
            position = index.getInt();
        }
        try (InputStream in = new BufferedInputStream(store.read(segment, position))) {
            while (position < segment.sizeInBytes()) {
                RecordBatch batch = readBatch(in, segment, position);
                position += batch.sizeInBytes();
                if (batch.nextOffset() > endOffset || (batch.lastOffset() >= offset && !wantsMore.test(batch))) {
                    return;
                }
            }
        }
    }

    private static RecordBatch readBatch(InputStream in, RemoteSegment segment, int position) throws IOException {
        byte[] header = in.readNBytes(RecordBatch.HEADER_BYTES);
        int size = header.length < RecordBatch.HEADER_BYTES
                ? -1
                : new RecordBatch(Unpooled.wrappedBuffer(header), 0).sizeInBytes();
        if (size >= RecordBatch.HEADER_BYTES && size <= segment.sizeInBytes() - position) {
            ByteBuf bytes = Unpooled.copiedBuffer(header, in.readNBytes(size - header.length));
            RecordBatch batch = new RecordBatch(bytes, 0);
            if (bytes.readableBytes() == size && batch.isValid()) {
                return batch;
            }
        }
        throw new IOException("the store has returned no complete batch with a valid checksum at byte " + position
                + " of " + segment.sizeInBytes());
    }
}
