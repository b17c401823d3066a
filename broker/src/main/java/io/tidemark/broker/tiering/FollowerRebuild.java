package io.tidemark.broker.tiering;

import io.tidemark.broker.disk.RemoteAccess.Operation;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.RemoteTier;
import java.io.IOException;
import java.util.List;
import java.util.Map;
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
                        .thenAccept(producers -> restart(before.endOffset(), epochStarts, producers, leaderEpoch)))
                .orElseGet(CompletableFuture::allOf);
    }

    private void restart(long offset, Map<Integer, Long> epochStarts, byte[] producers, int leaderEpoch) {
        if (!with.hosts(partition)
                || partition.leaderEpoch() != leaderEpoch
                || !partition.log().config().tiered()
                || partition.logEndOffset() >= leader.localStartOffset()) {
            return;
        }
        LOG.info("Continue {} at {}: the records before are in remote storage", partition.topicPartition(), offset);
        try {
            partition.log().localTier().restartAt(leader.logStartOffset(), offset, epochStarts, producers);
            partition.onTiersChanged();
        } catch (IOException e) {
            partition.failed("continue after the remote segments", e);
        }
    }
}
