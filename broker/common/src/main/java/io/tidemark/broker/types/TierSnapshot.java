package io.tidemark.broker.types;

import java.util.List;

/**
 * The places of a replica's records in tiered storage, as its broker sees them.
 *
 * @param isReady whether the broker has read the partition's remote metadata
 * @param logStartOffset the first offset in either tier
 * @param copiedEndOffset all records from the log start offset to this one, exclusive, are in remote storage
 * @param localBaseOffsets the base offsets of the local segments in ascending order; the last one is active
 * @param unfinishedCopies the number of copies that were started, and neither finished nor deleted
 * @param problem the last failure; empty after a success
 */
@ApiStatus.Experimental
public record TierSnapshot(
        boolean isReady,
        long logStartOffset,
        long copiedEndOffset,
        List<Long> localBaseOffsets,
        int unfinishedCopies,
        String problem) {
    public TierSnapshot {
        localBaseOffsets = List.copyOf(localBaseOffsets);
    }
}
