package io.tidemark.broker.tiering;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.log.LocalTier.Segment;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.log.remote.RemoteLog;
import io.tidemark.broker.log.remote.RemoteLog.Span;
import java.io.IOException;
import java.util.List;

/** Decides by the configs of a topic when segments are copied, leave the local disk, and expire. */
record TierPolicy(ConfigValues topic, long nowMs) {
    boolean copies() {
        return !topic.booleanValue(TopicConfigs.REMOTE_LOG_COPY_DISABLE);
    }

    /** Returns whether the delay of a copy is over (KIP-1241). {@code laterBytes} is the size of the log after the segment. */
    boolean isCopyDue(Segment segment, long laterBytes) {
        long lagMs = topic.longValue(TopicConfigs.REMOTE_COPY_LAG_MS);
        long lagBytes = topic.longValue(TopicConfigs.REMOTE_COPY_LAG_BYTES);
        return lagMs == 0
                || exceeds(
                        segment.timestampMs(),
                        lagMs < 0 ? localMs() : lagMs,
                        laterBytes,
                        lagBytes < 0 ? localBytes() : lagBytes);
    }

    boolean exceedsLocalRetention(Segment segment, long laterBytes) {
        return exceeds(segment.timestampMs(), localMs(), laterBytes, localBytes());
    }

    /** Returns the log start offset that the total retention demands. Records in both tiers count once (KAFKA-20732). */
    long retainedFrom(PartitionLog log, RemoteLog remote, long highWatermark) throws IOException {
        long start = remote.startOffset();
        long onlyLocalBytes =
                log.config().retentionBytes() < 0 ? 0 : log.reader().sizeInBytesFrom(remote.endOffset());
        long laterBytes = onlyLocalBytes
                + remote.spans().stream().mapToLong(Span::leastBytes).sum();
        for (Span span : remote.spans()) {
            laterBytes -= span.leastBytes();
            if (span.endOffset() > highWatermark
                    || !isExpired(log, span.segment().maxTimestampMs(), laterBytes)) {
                return start;
            }
            start = span.endOffset();
        }
        laterBytes = log.sizeInBytes();
        // While copies are on, a segment expires only after it was copied.
        for (Segment segment : copies() ? List.<Segment>of() : log.localTier().segments()) {
            laterBytes -= segment.sizeInBytes();
            if (segment.endOffset() > highWatermark || !isExpired(log, segment.timestampMs(), laterBytes)) {
                break;
            }
            start = Math.max(start, segment.endOffset());
        }
        return start;
    }

    private boolean isExpired(PartitionLog log, long timestampMs, long laterBytes) {
        return log.config().delete()
                && exceeds(
                        timestampMs,
                        log.config().retentionMs(),
                        laterBytes,
                        log.config().retentionBytes());
    }

    private boolean exceeds(long timestampMs, long limitMs, long laterBytes, long limitBytes) {
        return (limitMs >= 0 && nowMs - timestampMs > limitMs) || (limitBytes >= 0 && laterBytes >= limitBytes);
    }

    private long localMs() {
        return TieringConfigs.localLimit(topic, TopicConfigs.LOCAL_RETENTION_MS, TopicConfigs.RETENTION_MS);
    }

    private long localBytes() {
        return TieringConfigs.localLimit(topic, TopicConfigs.LOCAL_RETENTION_BYTES, TopicConfigs.RETENTION_BYTES);
    }
}
