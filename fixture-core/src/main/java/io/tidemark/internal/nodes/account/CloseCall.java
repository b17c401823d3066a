package io.tidemark.internal.nodes.account;

import io.tidemark.broker.types.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A commit that came close to a loss. It counts from its request on.
 *
 * @param when for an offset that went back, the time of the commit before
 * @param owner the group or the transactional id
 * @param partition null unless an offset went back
 * @param value the offset, or the milliseconds that have passed
 * @param limit the offset before, or the timeout in milliseconds
 */
public record CloseCall(
        When when,
        Type type,
        String clientId,
        String owner,
        @Nullable TopicPartition partition,
        long value,
        long limit) {

    /** What was close. */
    public enum Type {
        BACKWARD_COMMIT,
        SLOW_POLL,
        SLOW_TRANSACTION
    }

    /** Returns how much of the timeout has passed. */
    public long percent() {
        return 100 * value / limit;
    }
}
