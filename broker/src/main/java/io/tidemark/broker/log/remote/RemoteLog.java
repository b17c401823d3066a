package io.tidemark.broker.log.remote;

import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.log.remote.RemoteSegment.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The part of one replica's log that is in finished remote segments, without a gap. Segments may overlap, because
 * replicas roll at different offsets, so each contributes a span.
 *
 * @param startOffset the first offset from which on the replica has every record, in either tier
 */
public record RemoteLog(long startOffset, List<Span> spans) {
    /** The offsets that are read from a segment; {@code endOffset} is exclusive. */
    public record Span(RemoteSegment segment, long startOffset, long endOffset) {
        /** Returns the size of the records. A part of a segment counts as empty, so that no byte is counted twice. */
        public long leastBytes() {
            return startOffset == segment.startOffset() && reachesSegmentEnd() ? segment.sizeInBytes() : 0;
        }

        /** Returns false if the segment ends with records that an unclean election has removed from the log. */
        public boolean reachesSegmentEnd() {
            return endOffset == segment.endOffset();
        }
    }

    /** @param segments all remote segments of the partition, by their start offsets */
    public static RemoteLog of(PartitionLog log, List<RemoteSegment> segments) {
        Map<Integer, Long> epochStarts = log.epochStarts();
        List<Span> spans = new ArrayList<>();
        long next = log.logStartOffset();
        for (RemoteSegment segment : segments) {
            long end = segment.state() == State.COPY_FINISHED
                    ? segment.commonEndOffset(epochStarts, log.logEndOffset())
                    : -1;
            if (end > next && segment.startOffset() <= Math.max(next, log.localStartOffset())) {
                if (segment.startOffset() > next) {
                    // An earlier leader has deleted the records before this segment.
                    spans.clear();
                }
                spans.add(new Span(segment, Math.max(next, segment.startOffset()), end));
                next = end;
            }
        }
        return spans.isEmpty() || next < log.localStartOffset()
                ? new RemoteLog(log.localStartOffset(), List.of())
                : new RemoteLog(spans.getFirst().startOffset(), List.copyOf(spans));
    }

    /** Returns the offset after the last remote record, or the start offset if there is none. */
    public long endOffset() {
        return spans.isEmpty() ? startOffset : spans.getLast().endOffset();
    }

    /** Returns the span with an offset, and all later ones. */
    public List<Span> from(long offset) {
        return spans.stream().filter(span -> span.endOffset() > offset).toList();
    }
}
