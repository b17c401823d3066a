package io.tidemark.internal.nodes.account;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;

/**
 * What a member of a share group has done with consecutive records (KIP-932).
 *
 * @param endOffset exclusive
 * @param deliveryCount how often the group has acquired the records; 0 for the other types
 * @param isConfirmed true if the broker has answered the step without an error
 */
public record ShareStep(
        When when,
        String clientId,
        String groupId,
        Type type,
        TopicPartition partition,
        long fromOffset,
        long endOffset,
        int deliveryCount,
        boolean isConfirmed) {
    /** The steps. */
    public enum Type {
        /** The member has named the partition in a fetch for the first time. This step has no records. */
        ASKED,
        ACQUIRED,
        ACCEPTED,
        RELEASED,
        REJECTED
    }

    ShareStep confirmed() {
        return new ShareStep(when, clientId, groupId, type, partition, fromOffset, endOffset, deliveryCount, true);
    }

    public boolean covers(long offset) {
        return offset >= fromOffset && offset < endOffset;
    }

    public Delivery asDelivery() {
        return new Delivery(when, clientId, groupId, partition, fromOffset, endOffset, Uuid.ZERO, -1, null);
    }
}
