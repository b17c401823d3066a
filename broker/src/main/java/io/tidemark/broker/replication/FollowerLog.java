package io.tidemark.broker.replication;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.partition.FollowerEffect;
import io.tidemark.broker.partition.FollowerPartition;
import io.tidemark.broker.partition.LeaderEpochEnd;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.time.Clock;
import java.io.IOException;
import java.util.Iterator;

/** Appends a leader's records to a follower's log, and truncates the log where it diverges from the leader's. */
final class FollowerLog {
    private static final NodeLog LOG = NodeLog.of(FollowerLog.class);

    private final HostedPartition partition;
    private final PartitionLog log;
    private final FollowerPartition follower;
    private final Clock clock;
    private final PartitionEvents events;

    FollowerLog(HostedPartition partition, FollowerPartition follower, Clock clock, PartitionEvents events) {
        this.partition = partition;
        this.log = partition.log();
        this.follower = follower;
        this.clock = clock;
        this.events = events;
    }

    /**
     * Appends records from the leader, and then applies its high watermark and log start offset.
     *
     * @return false if the disk failed, or if the follower has given up
     * @throws CorruptBatchException if the records are corrupt; nothing was appended
     */
    boolean append(ByteBuf batches, long leaderHighWatermark, long leaderLogStartOffset) {
        if (leaderLogStartOffset == log.logEndOffset() && endsWithinFirstOf(batches)) {
            LOG.error(
                    "Stopped fetching {} until its next leader epoch: the log has diverged, and ends at {}, within the first"
                            + " batch of its leader. To recover, reassign the replica to another broker",
                    partition.topicPartition(),
                    log.logEndOffset());
            follower.giveUp();
            return false;
        }
        try {
            boolean isGrown = batches.isReadable()
                    && log.appendAsFollower(batches, follower.leaderEpoch(), clock.wallTimeMs())
                                    .sizeInBytes()
                            > 0;
            boolean isMoved = follower.onFetched(leaderHighWatermark, log.logStartOffset(), log.logEndOffset());
            if (leaderLogStartOffset > log.logStartOffset() && leaderLogStartOffset <= follower.highWatermark()) {
                log.incrementLogStartOffset(leaderLogStartOffset);
                isMoved = true;
            }
            if (isGrown || isMoved) {
                events.onChanged(partition);
            }
            return true;
        } catch (IOException e) {
            partition.failed("append what the leader sent", e);
            return false;
        }
    }

    /**
     * Returns whether this log ends within the next batch, and so has diverged. The leader's epochs do not reach below its
     * log start offset, so it reports no divergence there.
     */
    private boolean endsWithinFirstOf(ByteBuf nextBatches) {
        Iterator<RecordBatch> next = RecordBatches.of(nextBatches).iterator();
        return log.logStartOffset() < log.logEndOffset()
                && next.hasNext()
                && next.next().baseOffset() < log.logEndOffset();
    }

    /** Truncates the log at the offset where it diverges from the leader's log. Returns false if the disk failed. */
    boolean truncateToDivergence(LeaderEpochEnd leaders) {
        return perform(follower.onDivergingEpoch(leaders, partition::endOffsetForEpoch, log.logEndOffset()));
    }

    /** Adapts the log to the leader's log, which did not have the fetched offset. Returns false if the disk failed. */
    boolean fitInto(long leaderLogStartOffset, long leaderLogEndOffset) {
        return perform(follower.onOffsetOutOfRange(leaderLogStartOffset, leaderLogEndOffset, log.logEndOffset()));
    }

    private boolean perform(FollowerEffect effect) {
        try {
            if (effect instanceof FollowerEffect.Truncate truncate) {
                truncate(truncate.offset());
            } else if (effect instanceof FollowerEffect.TruncateFully full) {
                LOG.info(
                        "Delete all records of {} and continue at {}, the start of its leader's log",
                        partition.topicPartition(),
                        full.offset());
                log.truncateFullyAndStartAt(full.offset());
                events.onChanged(partition);
            }
            return true;
        } catch (IOException e) {
            partition.failed("truncate", e);
            return false;
        } catch (CorruptBatchException e) {
            partition.failed("truncate", new IOException(e.getMessage(), e));
            return false;
        }
    }

    private void truncate(long offset) throws IOException {
        if (offset < log.logEndOffset()) {
            LOG.info(
                    "Truncate {} from {} to {}: the leader of epoch {} has different records from there on",
                    partition.topicPartition(),
                    log.logEndOffset(),
                    offset,
                    follower.leaderEpoch());
        }
        log.truncateTo(offset);
        follower.onTruncated(log.logEndOffset());
        events.onChanged(partition);
    }
}
