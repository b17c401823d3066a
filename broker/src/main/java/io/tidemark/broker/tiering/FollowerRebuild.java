package io.tidemark.broker.tiering;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.RemoteTier;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Continues a follower's log after a remote segment, with the leader epochs and the producers that are stored with it.
 * The segment with the leader's last tiered record has the leader's epochs, which identify its earlier segments.
 *
 * @param segments the finished segments of the partition, by their start offsets
 */
record FollowerRebuild(
        TieringContext with, HostedPartition partition, RemoteTier.LeaderTiers leader, List<RemoteSegment> segments) {
    private static final NodeLog LOG = NodeLog.of(FollowerRebuild.class);

    /** Changes nothing if this broker has not yet read the metadata of the leader's last segment. */
    CompletableFuture<Void> run() {
        int leaderEpoch = partition.leaderEpoch();
        long endOffset = leader.lastTieredOffset() + 1;
        Map<Integer, Long> lastRecord = Map.of(leader.lastTieredEpoch(), leader.lastTieredOffset());
        StoreCalls calls = with.calls();
        return segments.stream()
                .filter(segment -> segment.commonEndOffset(lastRecord, endOffset) == endOffset)
                .findFirst()
                .map(last -> calls.run(
                                Operation.READ, last, () -> calls.reader().epochStarts(last))
                        .thenCompose(epochStarts -> continueIn(epochStarts, leaderEpoch)))
                .orElseGet(CompletableFuture::allOf);
    }

    private CompletableFuture<Void> continueIn(Map<Integer, Long> epochStarts, int leaderEpoch) {
        long endOffset = leader.lastTieredOffset() + 1;
        boolean skips =
                with.settings().get().skipsToLastTiered() && partition.logEndOffset() == partition.logStartOffset();
        StoreCalls calls = with.calls();
        return segments.stream()
                .filter(segment -> segment.endOffset() >= leader.localStartOffset()
                        && segment.commonEndOffset(epochStarts, endOffset) == segment.endOffset())
                .reduce((earlier, later) -> skips ? later : earlier)
                .map(before -> calls.run(
                                Operation.READ, before, () -> calls.reader().producerSnapshot(before))
                        .thenAccept(producers -> restart(
                                before.endOffset(), epochStarts, producers, Unpooled.EMPTY_BUFFER, leaderEpoch)))
                .orElseGet(() -> segments.stream()
                        .filter(segment -> segment.startOffset() < leader.localStartOffset()
                                && segment.commonEndOffset(epochStarts, endOffset) >= leader.localStartOffset())
                        .findFirst()
                        .map(cut -> continueWithin(cut, epochStarts, leaderEpoch))
                        .orElseGet(CompletableFuture::allOf));
    }

    /**
     * The leader's local log begins within a segment whose end an unclean election has removed, so the producers that are
     * stored with it are wrong. The follower takes those of the segment before, and appends the batches in between.
     */
    private CompletableFuture<Void> continueWithin(RemoteSegment cut, Map<Integer, Long> epochStarts, int leaderEpoch) {
        Optional<RemoteSegment> before = segments.stream()
                .filter(segment -> segment.endOffset() >= Math.max(cut.startOffset(), leader.logStartOffset())
                        && segment.commonEndOffset(epochStarts, leader.localStartOffset()) == segment.endOffset())
                .findFirst();
        if (before.isEmpty() && cut.startOffset() > leader.logStartOffset()) {
            return CompletableFuture.allOf();
        }
        long offset = before.map(RemoteSegment::endOffset).orElse(leader.logStartOffset());
        StoreCalls calls = with.calls();
        CompletableFuture<byte[]> producers = before.map(segment ->
                        calls.run(Operation.READ, segment, () -> calls.reader().producerSnapshot(segment)))
                .orElseGet(
                        () -> CompletableFuture.completedFuture(calls.reader().withoutProducers()));
        return producers.thenCompose(state -> calls.run(
                        Operation.READ,
                        cut,
                        () -> calls.reader()
                                .read(cut, offset, leader.localStartOffset(), Integer.MAX_VALUE)
                                .toByteBuf())
                .thenAccept(batches -> restart(offset, epochStarts, state, batches, leaderEpoch)));
    }

    private void restart(
            long offset, Map<Integer, Long> epochStarts, byte[] producers, ByteBuf batches, int leaderEpoch) {
        if (!with.hosts(partition)
                || partition.leaderEpoch() != leaderEpoch
                || !partition.log().config().tiered()
                || partition.logEndOffset() >= leader.localStartOffset()) {
            return;
        }
        LOG.info("Continue {} at {}: the records before are in remote storage", partition.topicPartition(), offset);
        try {
            partition.log().localTier().restartAt(leader.logStartOffset(), offset, epochStarts, producers);
            if (batches.isReadable()) {
                partition.log().appendAsFollower(batches, leaderEpoch, with.nowMs());
            }
            partition.onTiersChanged();
        } catch (IOException e) {
            partition.failed("continue after the remote segments", e);
        }
    }
}
