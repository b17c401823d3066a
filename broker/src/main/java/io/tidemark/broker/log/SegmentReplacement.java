package io.tidemark.broker.log;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.util.List;

/**
 * A new segment that is to replace a group of consecutive ones. It has the suffix {@code .cleaned} and no readers. Fill
 * it beside the loop, from one thread at a time.
 */
public final class SegmentReplacement {
    private final List<SegmentSource> sources;
    private final LogSegment segment;
    private boolean lacksRecords;

    SegmentReplacement(List<SegmentSource> sources, LogSegment segment) {
        this.sources = List.copyOf(sources);
        this.segment = segment;
    }

    List<SegmentSource> sources() {
        return sources;
    }

    LogSegment segment() {
        return segment;
    }

    /** Notes that a record of the sources is not appended. */
    public void onRecordLeftOut() {
        lacksRecords = true;
    }

    boolean lacksRecords() {
        return lacksRecords;
    }

    /** Appends one complete batch. */
    public void append(ByteBuf bytes) throws IOException {
        segment.append(
                bytes,
                bytes.readerIndex(),
                bytes.readableBytes(),
                List.of(new RecordBatch(bytes, bytes.readerIndex())));
    }

    /** Completes the indexes and makes the segment durable, after the last batch. Blocks. */
    public void complete() throws IOException {
        segment.seal();
        segment.file().force(true);
        segment.indexes().force();
    }
}
