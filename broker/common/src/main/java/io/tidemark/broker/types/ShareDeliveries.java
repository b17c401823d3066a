package io.tidemark.broker.types;

import java.util.List;

/**
 * The deliveries of one partition to a share group (KIP-932), as the leader of the partition sees them.
 *
 * @param partition the partition
 * @param startOffset the first offset that is not final
 * @param inFlight the records from the start offset to the last one that was delivered, in the order of their offsets
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record ShareDeliveries(TopicPartition partition, long startOffset, List<InFlight> inFlight) {
    public ShareDeliveries {
        inFlight = List.copyOf(inFlight);
    }

    /**
     * Consecutive records in the same state.
     *
     * @param firstOffset the offset of the first record
     * @param lastOffset the offset of the last record
     * @param state Kafka's id of the state: 0 available, 1 acquired, 2 acknowledged, 4 archived
     * @param deliveryCount how often the records were delivered
     * @param memberId the member that has acquired the records; empty in all other states
     */
    public record InFlight(long firstOffset, long lastOffset, byte state, int deliveryCount, String memberId) {}
}
