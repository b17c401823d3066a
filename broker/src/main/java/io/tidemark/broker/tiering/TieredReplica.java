package io.tidemark.broker.tiering;

import io.tidemark.broker.log.LocalTier.Segment;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.log.TimestampedOffset;
import io.tidemark.broker.log.remote.RemoteLog;
import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.log.remote.RemoteSegment.State;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.PartitionRead;
import io.tidemark.broker.replication.Reader;
import io.tidemark.broker.replication.RemoteTier;
import io.tidemark.broker.types.TierSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Moves the segments of one replica between the tiers. Only a leader changes remote storage. */
final class TieredReplica implements RemoteTier {
    private final TieringContext with;
    private final HostedPartition partition;
    private final MetadataPartition metadata;
    private final SegmentTransfers transfers;
    private final RemoteReads reads;
    private final TierTask copies;
    private final TierTask deletions;
    private final TierTask rebuilds;

    /** The records below this offset are copied without the topic's delay. */
    private long urgentBelow;

    TieredReplica(TieringContext with, HostedPartition partition, MetadataPartition metadata) {
        this.with = with;
        this.partition = partition;
        this.metadata = metadata;
        this.transfers = new SegmentTransfers(with, partition, metadata);
        this.reads = new RemoteReads(
                with, partition, () -> RemoteLog.of(partition.log(), metadata.segmentsOf(partition.id())));
        this.copies = new TierTask(with.doors().loop());
        this.deletions = new TierTask(with.doors().loop());
        this.rebuilds = new TierTask(with.doors().loop());
    }

    HostedPartition partition() {
        return partition;
    }

    RemoteReads reads() {
        return reads;
    }

    private List<RemoteSegment> segments() {
        return metadata.segmentsOf(partition.id());
    }

    private RemoteLog remoteLog() {
        return RemoteLog.of(partition.log(), segments());
    }

    /**
     * Returns the offset below which local segments count as copied. A follower continues only after a remote segment whose
     * every record is in the log, because it needs that segment's producers. An unclean election can cut the last one.
     */
    private long copiedEnd() {
        RemoteLog remote = remoteLog();
        Map<Integer, Long> epochStarts = partition.log().epochStarts();
        return segments().stream()
                .filter(segment -> segment.state() == State.COPY_FINISHED
                        && segment.commonEndOffset(epochStarts, remote.endOffset()) == segment.endOffset())
                .mapToLong(RemoteSegment::endOffset)
                .reduce(remote.startOffset(), Math::max);
    }

    void onInterval() {
        copies.onInterval();
        deletions.onInterval();
        advance();
    }

    /** Does the work that is due. */
    void advance() {
        advance(0, 0);
    }

    /** Does the work that is due, and more on demand; see {@link Tiering#move}. */
    void advance(long copyBelow, long evictBelow) {
        if (!with.hosts(partition) || !isReady()) {
            return;
        }
        urgentBelow = Math.max(urgentBelow, copyBelow);
        try {
            if (partition.log().config().tiered()) {
                TierPolicy policy = new TierPolicy(
                        with.partitions().topicConfig(partition.id().topic()), with.nowMs());
                expire(policy);
                trimLocal(policy, evictBelow);
                if (partition.isLeader() && policy.copies() && copies.mayStart()) {
                    copyNext(policy);
                }
            }
            if (partition.isLeader() && deletions.mayStart()) {
                deleteNext();
            }
        } catch (IOException | CorruptBatchException e) {
            partition.failed("move segments to remote storage", e instanceof IOException io ? io : new IOException(e));
        }
    }

    private void expire(TierPolicy policy) throws IOException {
        PartitionLog log = partition.log();
        if (partition.isLeader()
                && log.incrementLogStartOffset(policy.retainedFrom(log, remoteLog(), partition.highWatermark()))) {
            partition.onTiersChanged();
        }
    }

    /** Deletes local segments that are copied. Closes the active one if it is due, since only then can it be copied. */
    private void trimLocal(TierPolicy policy, long evictBelow) throws IOException {
        PartitionLog log = partition.log();
        long copiedEnd = Math.min(copiedEnd(), partition.lastStableOffset());
        long laterBytes = log.sizeInBytes();
        boolean isDue = true;
        for (Segment segment : log.localTier().segments()) {
            laterBytes -= segment.sizeInBytes();
            boolean isCopied = segment.endOffset() <= copiedEnd;
            isDue &= segment.endOffset() <= log.logStartOffset()
                    || (isCopied && segment.baseOffset() < evictBelow)
                    || policy.exceedsLocalRetention(segment, laterBytes);
            if (segment.isActive() && isDue && segment.endOffset() <= partition.lastStableOffset()) {
                log.roll(with.nowMs());
            }
            if (isDue && isCopied) {
                log.localTier().deleteBelow(segment.endOffset());
            }
        }
    }

    private void copyNext(TierPolicy policy) throws IOException {
        long copiedEnd = copiedEnd();
        long laterBytes = partition.log().sizeInBytes();
        for (Segment segment : partition.log().localTier().segments()) {
            laterBytes -= segment.sizeInBytes();
            if (segment.endOffset() > copiedEnd) {
                if (!segment.isActive()
                        && segment.endOffset() <= partition.lastStableOffset()
                        && (copiedEnd < urgentBelow || policy.isCopyDue(segment, laterBytes))) {
                    copies.track(transfers.copy(segment), this::advance);
                }
                return;
            }
        }
    }

    /** Deletes a segment that has expired, or a partial copy that a finished one has replaced. */
    private void deleteNext() {
        PartitionLog log = partition.log();
        long copiedEnd = remoteLog().endOffset();
        segments().stream()
                .filter(segment -> !log.config().tiered()
                        || segment.endOffset() <= log.logStartOffset()
                        || segment.state() == State.DELETE_STARTED
                        || (segment.state() == State.COPY_STARTED
                                && !copies.isRunning()
                                && segment.commonEndOffset(log.epochStarts(), copiedEnd) == segment.endOffset()))
                .findFirst()
                .ifPresent(segment -> deletions.track(transfers.delete(segment), this::advance));
    }

    /** Makes one attempt to delete all remote segments, if this broker was the leader. */
    void onTopicDeleted() {
        if (partition.isLeader()) {
            segments().forEach(transfers::purge);
        }
    }

    TierSnapshot snapshot() {
        return new TierSnapshot(
                isReady(),
                partition.logStartOffset(),
                copiedEnd(),
                Tiering.baseOffsets(partition),
                (int) segments().stream()
                        .filter(segment -> segment.state() == State.COPY_STARTED)
                        .count(),
                Stream.of(copies.problem(), deletions.problem(), rebuilds.problem(), reads.problem())
                        .filter(problem -> !problem.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    @Override
    public boolean isReady() {
        return metadata.isReady();
    }

    @Override
    public long endOffset() {
        RemoteLog remote = remoteLog();
        return remote.spans().isEmpty() ? -1 : remote.endOffset();
    }

    @Override
    public boolean load(Reader.Consumer reader, long offset) {
        return reads.load(reader, offset);
    }

    @Override
    public PartitionRead take(Reader.Consumer reader, long offset, int maxBytes, boolean minOneBatch) {
        return reads.take(reader, offset, maxBytes, minOneBatch);
    }

    @Override
    public void offsetForTimestamp(
            long timestamp, long timeoutMs, BiConsumer<ErrorCode, Optional<TimestampedOffset>> done) {
        reads.offsetForTimestamp(timestamp, timeoutMs, done);
    }

    @Override
    public void rebuild(LeaderTiers leader) {
        if (!rebuilds.isRunning()) {
            List<RemoteSegment> finished = segments().stream()
                    .filter(segment -> segment.state() == State.COPY_FINISHED)
                    .toList();
            rebuilds.track(new FollowerRebuild(with, partition, leader, finished).run(), () -> {});
        }
    }
}
