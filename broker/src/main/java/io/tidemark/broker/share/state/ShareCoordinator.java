package io.tidemark.broker.share.state;

import io.tidemark.broker.coordinator.Answer;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.coordinator.CoordinatorShard;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.share.ShareSnapshotKey;
import io.tidemark.broker.protocol.share.ShareSnapshotValue;
import io.tidemark.broker.protocol.share.ShareUpdateKey;
import io.tidemark.broker.protocol.share.ShareUpdateValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The share coordinator for one partition of {@code __share_group_state}: it stores which records of share partitions
 * were acknowledged, and how often the others were delivered (KIP-932). The leaders of the topics' partitions read this
 * state when they start to serve a group, and write each change to it.
 *
 * <p>Two epochs fence writers with an outdated state. The group coordinator raises the state epoch when it initializes
 * a share partition, and a new partition leader raises the leader epoch when it reads the state.
 */
public final class ShareCoordinator implements CoordinatorShard {
    private final ShareCoordinatorSettings settings;
    private final Map<ShareKey, Stored> states = new LinkedHashMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private long nextColdScanMs = NEVER;

    /**
     * A state with the position of its records.
     *
     * @param leaderEpoch the highest leader epoch so far, which fences older leaders even after a new initialization
     * @param updateCount the number of updates that count towards the next snapshot, by Kafka's rule
     * @param snapshotOffset the offset of the last snapshot
     */
    private record Stored(ShareState state, int leaderEpoch, int updateCount, long snapshotOffset) {}

    public ShareCoordinator(ShareCoordinatorSettings settings) {
        this.settings = settings;
    }

    // ---- requests

    /** Creates the state of a share partition, or replaces it. Its deliveries start anew. */
    public CommandResult<CoordinatorRecord, ShareStateAnswer> initialize(
            ShareKey key, int stateEpoch, long startOffset, long nowMs) {
        Stored stored = states.get(key);
        if (stateEpoch < 0) {
            return refused(ErrorCode.INVALID_REQUEST, "The state epoch is " + stateEpoch + "; expected 0 or more");
        }
        if (stored != null && stored.state.stateEpoch() > stateEpoch) {
            return refused(ErrorCode.FENCED_STATE_EPOCH, fence("state", stored.state.stateEpoch(), stateEpoch));
        }
        if (!exists(key)) {
            return refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        ShareState state = new ShareState(
                stored == null ? 0 : stored.state.snapshotEpoch() + 1,
                stateEpoch,
                0,
                startOffset,
                startOffset == ShareState.NO_START_OFFSET ? ShareState.UNKNOWN_COUNT : 0,
                nowMs,
                nowMs,
                List.of());
        return new CommandResult<>(List.of(ShareRecords.snapshot(key, state)), ShareStateAnswer.DONE);
    }

    /** Returns the state of a share partition to the partition's leader, and fences the leaders before it. */
    public CommandResult<CoordinatorRecord, ShareStateAnswer> read(ShareKey key, int leaderEpoch, long nowMs) {
        Stored stored = states.get(key);
        if (leaderEpoch < 0) {
            return refused(ErrorCode.INVALID_REQUEST, "The leader epoch is " + leaderEpoch + "; expected 0 or more");
        }
        if (stored == null) {
            return notInitialized(key);
        }
        ShareState state = stored.state;
        if (stored.leaderEpoch > leaderEpoch) {
            return refused(ErrorCode.FENCED_LEADER_EPOCH, fence("leader", stored.leaderEpoch, leaderEpoch));
        }
        if (!exists(key)) {
            return refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        if (stored.leaderEpoch == leaderEpoch) {
            return CommandResult.of(ShareStateAnswer.of(state));
        }
        ShareStateWrite unchanged = new ShareStateWrite(
                state.stateEpoch(), leaderEpoch, state.startOffset(), state.deliveryCompleteCount(), List.of());
        CoordinatorRecord record = record(key, stored, leaderEpoch, unchanged, nowMs);
        return new CommandResult<>(List.of(record), ShareStateAnswer.of(state));
    }

    /** Changes the state of a share partition. */
    public CommandResult<CoordinatorRecord, ShareStateAnswer> write(ShareKey key, ShareStateWrite write, long nowMs) {
        Stored stored = states.get(key);
        if (write.leaderEpoch() < 0 || write.stateEpoch() < 0) {
            return refused(
                    ErrorCode.INVALID_REQUEST,
                    "The leader epoch is " + write.leaderEpoch() + " and the state epoch " + write.stateEpoch()
                            + "; expected 0 or more");
        }
        if (stored == null) {
            return notInitialized(key);
        }
        ShareState state = stored.state;
        if (stored.leaderEpoch > write.leaderEpoch()) {
            return refused(ErrorCode.FENCED_LEADER_EPOCH, fence("leader", stored.leaderEpoch, write.leaderEpoch()));
        }
        if (state.stateEpoch() > write.stateEpoch()) {
            return refused(ErrorCode.FENCED_STATE_EPOCH, fence("state", state.stateEpoch(), write.stateEpoch()));
        }
        if (!exists(key)) {
            return refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        if (write.batches().stream().anyMatch(batch -> batch.lastOffset() < batch.firstOffset())) {
            return refused(ErrorCode.INVALID_REQUEST, "A batch ends before its first offset: " + write.batches());
        }
        CoordinatorRecord record = record(key, stored, state.leaderEpoch(), write, nowMs);
        return new CommandResult<>(List.of(record), ShareStateAnswer.DONE);
    }

    /** Creates the record of a change: an update, or a snapshot after many updates. */
    private CoordinatorRecord record(ShareKey key, Stored stored, int leaderEpoch, ShareStateWrite write, long nowMs) {
        ShareState state = stored.state;
        // Writes can overtake each other, and the progress of a share partition never goes back.
        boolean isOvertaken = write.startOffset() < state.startOffset()
                || (write.startOffset() == state.startOffset()
                        && write.deliveryCompleteCount() < state.deliveryCompleteCount());
        long startOffset = isOvertaken ? state.startOffset() : write.startOffset();
        int completeCount = isOvertaken ? state.deliveryCompleteCount() : write.deliveryCompleteCount();
        return stored.updateCount >= settings.updatesPerSnapshot()
                ? ShareRecords.snapshot(
                        key,
                        state.with(leaderEpoch, startOffset, completeCount, write.batches())
                                .asNextSnapshot(nowMs, nowMs))
                : ShareRecords.update(
                        key,
                        state.snapshotEpoch(),
                        leaderEpoch,
                        startOffset,
                        completeCount,
                        StateBatches.merge(List.of(), write.batches(), startOffset));
    }

    /** Deletes the state of a share partition. Succeeds if there is none. */
    public CommandResult<CoordinatorRecord, ShareStateAnswer> delete(ShareKey key) {
        if (!exists(key)) {
            return refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        return new CommandResult<>(
                states.containsKey(key) ? List.of(ShareRecords.tombstone(key)) : List.of(), ShareStateAnswer.DONE);
    }

    /** Returns the state of a share partition without fencing its leader, or no state if there is none. */
    public ShareStateAnswer summary(ShareKey key) {
        if (!exists(key)) {
            return ShareStateAnswer.refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        Stored stored = states.get(key);
        return stored == null ? ShareStateAnswer.DONE : ShareStateAnswer.of(stored.state);
    }

    private boolean exists(ShareKey key) {
        TopicImage topic = image.topics().topic(key.topicId());
        return topic != null && topic.partition(key.partition()) != null;
    }

    private static CommandResult<CoordinatorRecord, ShareStateAnswer> notInitialized(ShareKey key) {
        return refused(ErrorCode.INVALID_REQUEST, "Share partition " + key + " is not initialized");
    }

    private static CommandResult<CoordinatorRecord, ShareStateAnswer> refused(
            ErrorCode error, @Nullable String message) {
        return CommandResult.of(ShareStateAnswer.refused(error, message));
    }

    private static String fence(String kind, int known, int given) {
        return "The " + kind + " epoch is " + given + "; expected " + known + " or more";
    }

    /**
     * Returns the offset before which no record of this partition is needed any more, or -1 if there is no state. Kafka
     * deletes these records instead of compacting the topic.
     */
    public long redundantBeforeOffset() {
        return states.values().stream().mapToLong(Stored::snapshotOffset).min().orElse(-1);
    }

    // ---- the shard

    @Override
    public void replay(long offset, CoordinatorRecord record) {
        if (record.key() instanceof ShareSnapshotKey key) {
            if (record.value() instanceof ShareSnapshotValue value) {
                states.merge(
                        ShareRecords.key(key),
                        new Stored(ShareRecords.read(value), value.leaderEpoch(), 0, offset),
                        this::replaced);
            } else {
                states.remove(ShareRecords.key(key));
            }
        } else if (record.key() instanceof ShareUpdateKey key && record.value() instanceof ShareUpdateValue value) {
            // An update without its snapshot can remain at the start of a log whose oldest records were deleted.
            states.computeIfPresent(
                    ShareRecords.key(key),
                    (same, stored) -> new Stored(
                            ShareRecords.apply(value, stored.state),
                            Math.max(stored.leaderEpoch, value.leaderEpoch()),
                            stored.updateCount + 1,
                            stored.snapshotOffset));
        }
    }

    private Stored replaced(Stored old, Stored snapshot) {
        return new Stored(
                snapshot.state,
                Math.max(old.leaderEpoch, snapshot.leaderEpoch),
                old.updateCount >= settings.updatesPerSnapshot() ? 0 : old.updateCount,
                snapshot.snapshotOffset);
    }

    @Override
    public void onLoaded(long nowMs) {
        nextColdScanMs = nowMs + settings.coldSnapshotIntervalMs();
    }

    /** Deletes the states of topics that no longer exist. */
    @Override
    public List<CoordinatorRecord> onMetadata(MetadataDelta delta, MetadataImage newImage) {
        boolean isFirst = image == MetadataImage.EMPTY;
        image = newImage;
        if (!isFirst && delta.deletedTopics().isEmpty()) {
            return List.of();
        }
        return states.keySet().stream()
                .filter(key -> newImage.topics().topic(key.topicId()) == null)
                .map(ShareRecords::tombstone)
                .toList();
    }

    @Override
    public long nextDeadlineMs() {
        return nextColdScanMs;
    }

    /** Writes new snapshots of states that have not changed for long. */
    @Override
    public CommandResult<CoordinatorRecord, List<Answer<?>>> onDeadline(long nowMs) {
        nextColdScanMs = nowMs + settings.coldSnapshotIntervalMs();
        boolean areAllCold = states.values().stream()
                .allMatch(stored -> stored.state.createTimestampMs() != stored.state.writeTimestampMs());
        List<CoordinatorRecord> snapshots = new ArrayList<>();
        if (!areAllCold) {
            states.forEach((key, stored) -> {
                if (nowMs - stored.state.writeTimestampMs() >= settings.coldSnapshotIntervalMs()) {
                    snapshots.add(ShareRecords.snapshot(
                            key, stored.state.asNextSnapshot(stored.state.createTimestampMs(), nowMs)));
                }
            });
        }
        return new CommandResult<>(snapshots, List.of());
    }

    @Override
    public void onClockLeap(long leapMs) {
        if (leapMs < 0 && nextColdScanMs != NEVER) {
            nextColdScanMs += leapMs;
        }
    }
}
