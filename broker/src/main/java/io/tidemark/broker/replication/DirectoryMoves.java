package io.tidemark.broker.replication;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.EpochEndOffset;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.log.LogSlice;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves replicas between the log directories of this broker (KIP-113). It copies the log step by step, throttled, to
 * the other directory. When the copy has caught up, it is flushed to disk and then replaces the log. If the log is
 * truncated meanwhile, the copy is truncated too, by comparing leader epochs.
 *
 * <p>After a restart, an interrupted move starts from the beginning. Used on the node's loop only.
 */
final class DirectoryMoves {
    private static final NodeLog LOG = NodeLog.of(DirectoryMoves.class);
    private static final String RATE = "replica.alter.log.dirs.io.max.bytes.per.second";
    private static final int STEP_BYTES = 1024 * 1024;

    /** The pause before the next attempt to copy a log that is being compacted. No compaction starts during a move. */
    private static final long REST_MS = 20;

    /** The length of the suffix of a copy's folder: a dot, 32 hexadecimal digits and {@code -future}. */
    private static final int SUFFIX_LENGTH = 1 + 32 + "-future".length();

    private static final int MAX_FOLDER_NAME_LENGTH = 255;

    private final int brokerId;
    private final Clock clock;
    private final Loop loop;
    private final List<LogDirectory> directories;
    private final ReplicationQuota quota;
    private final Consumer<Moved> onMoved;
    private final Map<TopicPartition, Move> moves = new LinkedHashMap<>();

    /** Returns true if the name of the copy's folder would be too long for file systems. */
    static boolean isNameTooLong(TopicPartition partition) {
        return partition.toString().length() + SUFFIX_LENGTH > MAX_FOLDER_NAME_LENGTH;
    }

    private DirectoryMoves(
            int brokerId,
            NodeDoors doors,
            List<LogDirectory> directories,
            ReplicationQuota quota,
            Consumer<Moved> onMoved) {
        this.brokerId = brokerId;
        this.clock = doors.clock();
        this.loop = doors.loop();
        this.directories = directories;
        this.quota = quota;
        this.onMoved = onMoved;
    }

    /** @param onMoved called after each completed move */
    static DirectoryMoves of(
            ConfigValues values,
            int brokerId,
            NodeDoors doors,
            List<LogDirectory> directories,
            Consumer<Moved> onMoved) {
        ReplicationQuota quota = new ReplicationQuota(
                values.intValue("alter.log.dirs.replication.quota.window.num"),
                1_000L * values.intValue("alter.log.dirs.replication.quota.window.size.seconds"));
        return new DirectoryMoves(brokerId, doors, directories, quota, onMoved);
    }

    /** Applies changed configs, which may include the rate limit for moves. */
    void onConfigs(ConfigResource resource, MetadataImage image) {
        if (resource.type() == ConfigResource.BROKER) {
            String own = image.configsOf(ConfigResource.broker(brokerId)).get(RATE);
            quota.limit(ReplicationThrottle.rate(
                    own == null
                            ? image.configsOf(ConfigResource.brokerDefault()).get(RATE)
                            : own));
        }
    }

    /** Restarts the moves that the last stop of the broker interrupted. */
    void restartInterrupted(Collection<HostedPartition> partitions) {
        for (LogDirectory directory : directories) {
            if (!directory.health().isOnline()) {
                continue;
            }
            try {
                for (HostedPartition partition : partitions) {
                    TopicPartition name = partition.topicPartition();
                    if (directory
                                    .futureReplicas()
                                    .deleteInterrupted(name, partition.id().topicId())
                            && directory.partition(name) == null) {
                        move(partition, directory);
                    }
                }
                directory.futureReplicas().deleteInterrupted();
            } catch (IOException e) {
                directory.health().fail("delete copies that were left", e);
            }
        }
    }

    /** A completed move of a replica to another directory. */
    record Moved(HostedPartition partition, LogDirectory to) {}

    /** A move in progress. */
    private final class Move {
        private final HostedPartition partition;
        private final LogDirectory from;
        private final LogDirectory to;
        private final PartitionLog copy;
        private long forcedEnd = -1;
        private boolean isForcing;

        Move(HostedPartition partition, LogDirectory from, LogDirectory to, PartitionLog copy) {
            this.partition = partition;
            this.from = from;
            this.to = to;
            this.copy = copy;
        }

        boolean isCurrent() {
            return moves.get(partition.topicPartition()) == this;
        }
    }

    /** Returns the log directory with this absolute path, or null if the broker has none. */
    @Nullable
    LogDirectory directory(String path) {
        for (LogDirectory directory : directories) {
            if (directory.path().toAbsolutePath().toString().equals(path)) {
                return directory;
            }
        }
        return null;
    }

    /** Starts to move a replica, unless it is already in the directory. A move to another directory is cancelled. */
    ErrorCode move(HostedPartition partition, LogDirectory to) {
        if (!to.health().isOnline()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        TopicPartition name = partition.topicPartition();
        Move before = moves.get(name);
        if (before != null && before.to == to) {
            return ErrorCode.NONE;
        }
        cancel(name);
        LogDirectory from = null;
        for (LogDirectory directory : directories) {
            if (directory.partition(name) == partition.log()) {
                from = directory;
            }
        }
        if (from == null || !from.health().isOnline()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        if (from == to) {
            return ErrorCode.NONE;
        }
        PartitionLog copy;
        try {
            copy = to.futureReplicas()
                    .create(name, partition.id().topicId(), partition.log().config(), clock.wallTimeMs());
        } catch (IOException e) {
            to.health().fail("make a copy of " + name, e);
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        LOG.info("Move {} from {} to {}", name, from.path(), to.path());
        Move move = new Move(partition, from, to, copy);
        moves.put(name, move);
        loop.execute(() -> step(move));
        return ErrorCode.NONE;
    }

    /** Cancels the move of a replica, if there is one, and deletes the copy. */
    void cancel(TopicPartition partition) {
        Move move = moves.remove(partition);
        if (move != null && move.to.health().isOnline()) {
            try {
                move.to.futureReplicas().delete(partition);
            } catch (IOException e) {
                move.to.health().fail("drop the copy of " + partition, e);
            }
        }
    }

    /** Cancels all moves from or to a directory that has gone offline. */
    void onOffline(LogDirectory directory) {
        for (Move move : new ArrayList<>(moves.values())) {
            if (move.from == directory || move.to == directory) {
                cancel(move.partition.topicPartition());
            }
        }
    }

    void close() {
        moves.clear();
    }

    private void step(Move move) {
        if (!move.isCurrent()) {
            return;
        }
        long waitMs = move.partition.log().compaction().isRunning() ? REST_MS : quota.waitMs(clock.monotonicMs());
        if (waitMs > 0) {
            loop.schedule(Math.min(waitMs, 1_000), () -> step(move));
            return;
        }
        try {
            followCuts(move);
            if (move.copy.logEndOffset() < move.partition.log().logEndOffset()) {
                copySome(move);
                loop.execute(() -> step(move));
            } else if (move.forcedEnd >= 0) {
                promote(move);
            } else {
                force(move);
            }
        } catch (IOException e) {
            move.to.health().fail("copy " + move.partition.topicPartition(), e);
        } catch (CorruptBatchException e) {
            LOG.error("Cannot move {}, whose log is corrupt: {}", move.partition.topicPartition(), e.getMessage());
            cancel(move.partition.topicPartition());
        }
    }

    /** Removes from the copy the records that the log has lost since, at its start or at its end. */
    private static void followCuts(Move move) throws IOException {
        PartitionLog log = move.partition.log();
        PartitionLog copy = move.copy;
        copy.reconfigure(log.config());
        if (copy.logEndOffset() < log.logStartOffset()) {
            copy.truncateFullyAndStartAt(log.logStartOffset());
        }
        copy.incrementLogStartOffset(log.logStartOffset());
        while (copy.logEndOffset() > copy.logStartOffset()) {
            int epoch = copy.latestEpoch().orElse(-1);
            EpochEndOffset known = log.endOffsetForEpoch(epoch);
            if (epoch < 0 || (known.leaderEpoch() == epoch && known.endOffset() >= copy.logEndOffset())) {
                break;
            }
            long end = known.leaderEpoch() == epoch
                    ? known.endOffset()
                    : copy.endOffsetForEpoch(Math.max(0, known.leaderEpoch())).endOffset();
            copy.truncateTo(Math.max(log.logStartOffset(), Math.min(end, copy.logEndOffset() - 1)));
        }
        if (copy.logEndOffset() > log.logEndOffset()) {
            copy.truncateTo(log.logEndOffset());
        }
        if (log.localStartOffset() > Math.max(copy.logEndOffset(), log.logStartOffset())) {
            copy.localTier().restartLike(log);
        }
    }

    private void copySome(Move move) throws IOException {
        PartitionLog log = move.partition.log();
        long start = Math.max(move.copy.logEndOffset(), log.logStartOffset());
        LogSlice slice = log.reader().read(start, STEP_BYTES, log.logEndOffset(), true);
        move.copy.appendAsFollower(slice.toByteBuf(), Integer.MAX_VALUE, clock.wallTimeMs());
        quota.record(slice.sizeInBytes(), clock.monotonicMs());
    }

    /** Flushes the copy, since the original log may be deleted only when the copy is durable. */
    private void force(Move move) {
        if (move.isForcing) {
            return;
        }
        move.isForcing = true;
        loop.runOffLoop("log-move", move.copy.flushWork(), (end, failure) -> {
            move.isForcing = false;
            if (!move.isCurrent()) {
                return;
            }
            if (end == null) {
                move.to
                        .health()
                        .fail(
                                "force the copy of " + move.partition.topicPartition(),
                                failure instanceof IOException io ? io : new IOException(failure));
                return;
            }
            move.copy.flushed(end);
            move.forcedEnd = end;
            step(move);
        });
    }

    private void promote(Move move) throws IOException {
        TopicPartition name = move.partition.topicPartition();
        PartitionLog log = move.partition.log();
        moves.remove(name);
        move.copy.reconfigure(log.config());
        move.copy.compaction().cleanedTo(log.compaction().cleanedTo());
        if (!move.copy.epochStarts().equals(log.epochStarts())) {
            // The batches do not show an epoch without records, nor the start of one whose first records are compacted.
            for (Map.Entry<Integer, Long> start : log.epochStarts().entrySet()) {
                move.copy.assignEpochStart(start.getKey(), start.getValue());
            }
        }
        move.to.promoteFutureReplica(name);
        move.partition.moveTo(move.copy);
        try {
            move.from.deletePartition(name);
        } catch (IOException e) {
            move.from.health().fail("delete the log of " + name + ", which has moved", e);
        }
        LOG.info("Moved {} to {}", name, move.to.path());
        onMoved.accept(new Moved(move.partition, move.to));
    }
}
