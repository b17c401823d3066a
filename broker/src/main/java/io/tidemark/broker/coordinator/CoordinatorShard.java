package io.tidemark.broker.coordinator;

import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;

/**
 * The state machine of one partition of a coordinator's topic. Each kind of shard has its own methods for requests,
 * which return a {@link CommandResult}. If it has records, the runtime appends them and then calls {@link #replay} for
 * each of them, or {@link #onAppendFailed} if the log refuses them.
 *
 * <p>Logged state should change only in {@link #replay}. A shard that has to change some of it in a request method must
 * be able to continue if the append fails. A shard may also have state that is not logged, such as waiting requests and
 * timers; request methods change it directly, and a failover loses it.
 */
public interface CoordinatorShard {
    /** The value of {@link #nextDeadlineMs()} if there is no deadline. */
    long NEVER = Long.MAX_VALUE;

    /**
     * Applies a record to the state.
     *
     * @param offset the record's offset in the partition
     */
    void replay(long offset, CoordinatorRecord record);

    /**
     * Called when the log has refused the records of the last request, before that request is answered with the error.
     * A shard that has changed state ahead of {@link #replay} undoes this here. Not called if the records were appended
     * and only their commit takes too long, because they can still be committed.
     *
     * @return answers to other requests that the change has left waiting
     */
    default List<Answer<?>> onAppendFailed(ErrorCode error) {
        return List.of();
    }

    /**
     * Stores a transactional record, which takes effect only if its producer's transaction is committed.
     *
     * @param offset the record's offset in the partition
     */
    default void replayInTransaction(long offset, long producerId, CoordinatorRecord record) {}

    /**
     * Applies or discards the records of a producer's transaction, at its marker.
     *
     * @param offset the marker's offset
     */
    default void endTransaction(long offset, long producerId, boolean commit) {}

    /** Called when the high watermark has advanced: records below this offset are committed. It never decreases. */
    default void onCommitted(long endOffset) {}

    /** Called when the whole partition has been replayed on the new leader. Deadlines start now. */
    default void onLoaded(long nowMs) {}

    /**
     * Called when this node has applied new metadata, and once when the shard has been loaded.
     *
     * @param delta the changes since the last call; empty at the first call
     * @param image the new metadata
     * @return records to append
     */
    default List<CoordinatorRecord> onMetadata(MetadataDelta delta, MetadataImage image) {
        return List.of();
    }

    /**
     * Called when this node stops running the shard. The shard is discarded afterwards.
     *
     * @return answers to all requests that are still waiting
     */
    default List<Answer<?>> onUnloaded() {
        return List.of();
    }

    /**
     * Called when the wall clock has jumped: a test has changed it, or the node was stalled and could not receive
     * requests. Called before the shard handles anything at the new time.
     *
     * @param leapMs the size of the jump; negative if the clock was set back
     */
    default void onClockLeap(long leapMs) {}

    /** Called after {@link #onClockLeap} if the whole JVM stood still, and with it the clients of the test. */
    default void onFreeze(long frozenMs) {}

    /** Called when a test has moved the clock forward: periodic checks are due now. */
    default void onClockPush(long nowMs) {}

    /** Returns the wall time at which {@link #onDeadline} is to be called next, in milliseconds, or {@link #NEVER}. */
    default long nextDeadlineMs() {
        return NEVER;
    }

    /** Called when the wall time has reached {@link #nextDeadlineMs()}. */
    default CommandResult<CoordinatorRecord, List<Answer<?>>> onDeadline(long nowMs) {
        return CommandResult.of(List.of());
    }
}
