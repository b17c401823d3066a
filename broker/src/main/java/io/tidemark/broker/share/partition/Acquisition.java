package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.partition.DeliveryMap.Range;
import java.util.ArrayList;
import java.util.List;

/**
 * The records that one fetch acquires for a member.
 *
 * <p>A record that makes consumers fail would take its neighbours along, because they are released together and reach
 * the delivery limit together. Records that were delivered often are therefore delivered in ever smaller parts of their
 * first delivery: a half, a quarter and so on, and at the last attempt alone.
 */
final class Acquisition {
    private static final int MIN_DELIVERIES_BEFORE_SPLIT = 2;

    private final DeliveryMap deliveries;
    private final FirstDeliveries firstDeliveries;
    private final AcquireLimit limit;
    private final int deliveryCountLimit;
    private final int splitFromCount;
    private final String memberId;
    private final long lockEndMs;
    private final List<AcquiredRange> acquired = new ArrayList<>();
    private long count;
    private boolean isCut;
    private boolean isPart;
    private long partSize = Long.MAX_VALUE;
    private long partLastOffset = Long.MAX_VALUE;
    private long newFirstOffset = -1;
    /** The last offset of the first delivery that is being repeated, if the limit may not split it. */
    private long wholeLastOffset = -1;

    Acquisition(
            DeliveryMap deliveries,
            FirstDeliveries firstDeliveries,
            AcquireLimit limit,
            DeliverySettings settings,
            String memberId,
            long lockEndMs) {
        this.deliveries = deliveries;
        this.firstDeliveries = firstDeliveries;
        this.limit = limit;
        this.deliveryCountLimit = settings.deliveryCountLimit();
        this.splitFromCount = Math.max(MIN_DELIVERIES_BEFORE_SPLIT, (settings.deliveryCountLimit() + 1) / 2);
        this.memberId = memberId;
        this.lockEndMs = lockEndMs;
    }

    List<AcquiredRange> acquired() {
        return acquired;
    }

    /** Returns true if no record from this offset on may be acquired. */
    boolean endsBefore(long offset) {
        return isCut || count >= partSize || (count >= limit.maxRecords() && offset > wholeLastOffset);
    }

    /**
     * Archives the available records of an aborted batch, and counts them towards the limit. Kafka acquires them with the others, and
     * then leaves them out, so those beyond a strict limit stay available.
     */
    void skip(long firstOffset, long lastOffset) {
        for (Range range : deliveries.within(firstOffset, lastOffset)) {
            if (range.delivery().isAvailable()) {
                long size = limit.isStrict() ? Math.min(range.size(), limit.maxRecords() - count) : range.size();
                deliveries.set(
                        range.firstOffset(),
                        range.firstOffset() + size - 1,
                        Delivery.of(RecordState.ARCHIVED, range.delivery().count()));
                count += size;
            }
        }
    }

    /** Acquires available records that were in flight before. */
    void acquireAgain(long firstOffset, long lastOffset) {
        for (Range range : deliveries.within(firstOffset, lastOffset)) {
            if (endsBefore(range.firstOffset())) {
                return;
            }
            if (range.delivery().isAvailable()) {
                acquireAgain(range);
            }
        }
    }

    private void acquireAgain(Range range) {
        int deliveredBefore = range.delivery().count();
        if (!isPart && deliveredBefore >= splitFromCount) {
            if (count > 0) {
                isCut = true;
                return;
            }
            beginPart(range.firstOffset(), deliveredBefore);
        }
        if (!limit.isStrict() && deliveredBefore > 0) {
            wholeLastOffset = firstDeliveries.at(range.lastOffset()).lastOffset();
        }
        take(range.firstOffset(), lastWithin(range.firstOffset(), range.lastOffset()), range.delivery());
    }

    private void beginPart(long firstOffset, int deliveredBefore) {
        FirstDeliveries.Span whole = firstDeliveries.at(firstOffset);
        boolean isLastAttempt = deliveredBefore >= deliveryCountLimit - 1;
        isPart = true;
        partSize = isLastAttempt ? 1 : Math.max(1, whole.size() >> (deliveredBefore - splitFromCount + 1));
        partLastOffset = whole.lastOffset();
    }

    /**
     * Acquires records of a batch that were not in flight before. Those beyond the limit become available.
     *
     * @return false if none is acquired; the records are then not in flight
     */
    boolean acquireNew(long firstOffset, long lastOffset) {
        long last = lastWithin(firstOffset, lastOffset);
        if (last < firstOffset) {
            return false;
        }
        boolean isContinued = newFirstOffset >= 0
                && firstDeliveries.at(newFirstOffset).lastOffset() + 1 == firstOffset
                && (limit.isStrict() || firstOffset - newFirstOffset < limit.batchSize());
        newFirstOffset = isContinued ? newFirstOffset : firstOffset;
        firstDeliveries.add(newFirstOffset, lastOffset);
        take(firstOffset, last, Delivery.NEW);
        deliveries.set(last + 1, lastOffset, Delivery.NEW);
        return true;
    }

    /** Returns the last of these offsets that may be acquired, or the one before the first if none may. */
    private long lastWithin(long firstOffset, long lastOffset) {
        long size = Math.max(0, Math.min(lastOffset, partLastOffset) - firstOffset + 1);
        long rest = Math.min(partSize, limit.isStrict() ? limit.maxRecords() : Long.MAX_VALUE) - count;
        isCut |= size == 0;
        return firstOffset + Math.min(size, rest) - 1;
    }

    private void take(long firstOffset, long lastOffset, Delivery before) {
        if (lastOffset < firstOffset) {
            return;
        }
        Delivery delivery = before.acquired(memberId, lockEndMs);
        deliveries.set(firstOffset, lastOffset, delivery);
        count += lastOffset - firstOffset + 1;
        AcquiredRange previous = acquired.isEmpty() ? null : acquired.getLast();
        boolean isContinued = previous != null
                && previous.lastOffset() + 1 == firstOffset
                && previous.deliveryCount() == delivery.count()
                && (limit.isStrict() || firstOffset - previous.firstOffset() < limit.batchSize());
        if (previous != null && isContinued) {
            acquired.set(acquired.size() - 1, new AcquiredRange(previous.firstOffset(), lastOffset, delivery.count()));
        } else {
            acquired.add(new AcquiredRange(firstOffset, lastOffset, delivery.count()));
        }
    }
}
