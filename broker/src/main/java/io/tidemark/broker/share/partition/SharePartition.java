package io.tidemark.broker.share.partition;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.share.partition.DeliveryMap.Range;
import io.tidemark.broker.share.state.StateBatch;
import io.tidemark.broker.types.ShareDeliveries.InFlight;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of one partition to the members of one share group, on the partition's leader.
 *
 * <p>The records in flight are those from the start offset to the end offset. All records below are final, and those
 * from the end offset on were never delivered. A member acquires available records and holds a lock on them until it
 * acknowledges them, or until the lock ends. A record batch is in flight as a whole, also if only a part of it was delivered.
 *
 * <p>An acknowledgement takes effect when the share coordinator has stored it. If that fails, the records stay acquired
 * as if it had not arrived.
 */
public final class SharePartition {
    /** {@link #fetchOffset} if there is nothing to acquire. */
    public static final long NOTHING_TO_FETCH = -1;

    /** {@link #nextDeadlineMs} if no record is acquired. */
    public static final long NEVER = Long.MAX_VALUE;

    private final DeliveryMap deliveries = new DeliveryMap();
    private final FirstDeliveries firstDeliveries = new FirstDeliveries();
    private long startOffset;
    private long endOffset;
    private long lastChangeId;

    /**
     * @param startOffset the first offset that is not final
     * @param stored the stored states from the start offset on, in the order of their offsets. Records between them
     *     were acquired but never acknowledged or released, so they are available
     */
    public SharePartition(long startOffset, List<StateBatch> stored) {
        this.startOffset = startOffset;
        this.endOffset = startOffset;
        for (StateBatch batch : stored) {
            if (batch.lastOffset() >= startOffset) {
                long first = Math.max(batch.firstOffset(), startOffset);
                deliveries.set(endOffset, first - 1, Delivery.NEW);
                firstDeliveries.add(endOffset, first - 1);
                firstDeliveries.add(first, batch.lastOffset());
                deliveries.set(
                        first,
                        batch.lastOffset(),
                        Delivery.of(RecordState.ofStored(batch.deliveryState()), batch.deliveryCount()));
                endOffset = batch.lastOffset() + 1;
            }
        }
        advanceStart();
    }

    public long startOffset() {
        return startOffset;
    }

    /** Returns the offset after the last record in flight. */
    public long endOffset() {
        return endOffset;
    }

    /** Returns the records from the start offset to the last one that was delivered. */
    public List<InFlight> inFlight() {
        return deliveries.all().stream()
                .filter(range ->
                        range.lastOffset() < endOffset - 1 || !range.delivery().equals(Delivery.NEW))
                .map(range -> new InFlight(
                        range.firstOffset(),
                        range.lastOffset(),
                        range.delivery().state().id(),
                        range.delivery().count(),
                        range.delivery().memberId()))
                .toList();
    }

    /** Drops the records below the log start offset, which were deleted. */
    public void onLogStart(long logStartOffset) {
        if (logStartOffset > startOffset) {
            deliveries.removeBelow(logStartOffset);
            startOffset = logStartOffset;
            endOffset = Math.max(endOffset, logStartOffset);
            advanceStart();
        }
    }

    // ---- acquisition

    /**
     * Returns the offset from which to read records to acquire, or {@link #NOTHING_TO_FETCH} if too many are in flight.
     */
    public long fetchOffset(DeliverySettings settings) {
        for (Range range : deliveries.all()) {
            if (range.delivery().isAvailable()) {
                return range.firstOffset();
            }
        }
        return isFull(settings) ? NOTHING_TO_FETCH : endOffset;
    }

    private boolean isFull(DeliverySettings settings) {
        return freeLocks(settings) <= 0;
    }

    private long freeLocks(DeliverySettings settings) {
        return settings.maxRecordLocks() - (endOffset - startOffset);
    }

    /**
     * Acquires records for a member. The free record locks lower its limit. If there are none, it gets only records in flight.
     *
     * @param fetchOffset the offset from which the batches were read
     * @param batches the batches, in the order of their offsets
     */
    public List<AcquiredRange> acquire(
            String memberId,
            long fetchOffset,
            List<FetchedBatch> batches,
            AcquireLimit limit,
            DeliverySettings settings,
            long nowMs) {
        AcquireLimit allowed = isFull(settings) ? limit : limit.atMost(freeLocks(settings));
        Acquisition acquisition = new Acquisition(
                deliveries, firstDeliveries, allowed, settings, memberId, nowMs + settings.lockDurationMs());
        long next = Math.max(fetchOffset, startOffset);
        for (FetchedBatch batch : batches) {
            if (acquisition.endsBefore(batch.firstOffset()) || (batch.firstOffset() >= endOffset && isFull(settings))) {
                break;
            }
            archiveMissing(next, batch.firstOffset());
            if (startOffset == endOffset && batch.firstOffset() > endOffset) {
                startOffset = batch.firstOffset();
                endOffset = startOffset;
            }
            long first = Math.max(batch.firstOffset(), startOffset);
            next = batch.lastOffset() + 1;
            if (batch.isAborted()) {
                // As in Kafka, the start offset passes these records only after the next stored change.
                // If they take all record locks, there is none, and the group stops.
                deliveries.set(endOffset, first - 1, Delivery.of(RecordState.ARCHIVED, (short) 0));
                deliveries.set(Math.max(first, endOffset), batch.lastOffset(), Delivery.NEW);
                endOffset = Math.max(endOffset, batch.lastOffset() + 1);
                acquisition.skip(first, batch.lastOffset());
                continue;
            }
            acquisition.acquireAgain(first, Math.min(batch.lastOffset(), endOffset - 1));
            if (!acquisition.endsBefore(endOffset) && batch.lastOffset() >= endOffset && !isFull(settings)) {
                long newFirst = Math.max(first, endOffset);
                deliveries.set(endOffset, newFirst - 1, Delivery.of(RecordState.ARCHIVED, (short) 0));
                endOffset = acquisition.acquireNew(newFirst, batch.lastOffset()) ? batch.lastOffset() + 1 : newFirst;
            }
        }
        return acquisition.acquired();
    }

    /** Archives available records that the log no longer has, because it was compacted. */
    private void archiveMissing(long from, long firstFetched) {
        for (Range range : deliveries.within(from, firstFetched - 1)) {
            if (range.delivery().isAvailable()) {
                deliveries.set(
                        range.firstOffset(),
                        range.lastOffset(),
                        Delivery.of(RecordState.ARCHIVED, range.delivery().count()));
            }
        }
    }

    // ---- acknowledgement

    /**
     * Decides on a member's acknowledgements. If one of them is invalid, none has an effect.
     *
     * @param acknowledgements checked by {@link Acknowledgement#check}
     */
    public AcknowledgeResult acknowledge(
            String memberId, List<Acknowledgement> acknowledgements, DeliverySettings settings, long nowMs) {
        for (Acknowledgement each : acknowledgements) {
            ErrorCode error = check(memberId, each);
            if (error != ErrorCode.NONE) {
                return new AcknowledgeResult(error, null);
            }
        }
        ChangeBuilder change = new ChangeBuilder(++lastChangeId);
        for (Acknowledgement each : acknowledgements) {
            for (Range range : deliveries.within(Math.max(each.firstOffset(), startOffset), each.lastOffset())) {
                acknowledge(range, each, settings, nowMs, change);
            }
        }
        return new AcknowledgeResult(ErrorCode.NONE, change.build());
    }

    private ErrorCode check(String memberId, Acknowledgement acknowledgement) {
        if (acknowledgement.lastOffset() < startOffset) {
            // The records were final before, for example because their retention time has ended.
            return ErrorCode.NONE;
        }
        if (acknowledgement.lastOffset() >= endOffset) {
            return ErrorCode.INVALID_REQUEST;
        }
        long first = Math.max(acknowledgement.firstOffset(), startOffset);
        boolean isOwner = deliveries.within(first, acknowledgement.lastOffset()).stream()
                .allMatch(range -> range.delivery().isAcquiredBy(memberId));
        return isOwner ? ErrorCode.NONE : ErrorCode.INVALID_RECORD_STATE;
    }

    private void acknowledge(
            Range range, Acknowledgement acknowledgement, DeliverySettings settings, long nowMs, ChangeBuilder change) {
        long first = range.firstOffset();
        while (first <= range.lastOffset()) {
            byte type = acknowledgement.type(first);
            long last = acknowledgement.types().size() == 1 ? range.lastOffset() : first;
            while (last < range.lastOffset() && acknowledgement.type(last + 1) == type) {
                last++;
            }
            Delivery delivery = range.delivery();
            switch (type) {
                case Acknowledgement.RENEW ->
                    deliveries.set(first, last, delivery.renewed(nowMs + settings.lockDurationMs()));
                case Acknowledgement.ACCEPT -> change.add(first, last, delivery, RecordState.ACKNOWLEDGED);
                case Acknowledgement.RELEASE -> change.add(first, last, delivery, delivery.released(settings));
                case Acknowledgement.REJECT -> change.reject(first, last, delivery, settings.givenUp());
                default -> change.add(first, last, delivery, RecordState.ARCHIVED);
            }
            first = last + 1;
        }
    }

    /** Releases all records that a member has acquired. Returns the change to store, or null if there is none. */
    public @Nullable DeliveryChange release(String memberId, DeliverySettings settings) {
        return release(new ChangeBuilder(++lastChangeId), delivery -> delivery.isAcquiredBy(memberId), settings);
    }

    /**
     * Releases the records whose locks have ended. They are available at once, because their member no longer counts on
     * them. Returns the change to store, or null if there is none.
     */
    public @Nullable DeliveryChange releaseExpired(DeliverySettings settings, long nowMs) {
        DeliveryChange change = release(
                new ChangeBuilder(++lastChangeId),
                delivery -> delivery.isAcquired() && delivery.lockEndMs() <= nowMs,
                settings);
        if (change == null) {
            return null;
        }
        onStored(change, true);
        return new DeliveryChange(
                0, change.startOffset(), change.deliveryCompleteCount(), change.batches(), change.deadLetters());
    }

    private @Nullable DeliveryChange release(
            ChangeBuilder change, Predicate<Delivery> isReleased, DeliverySettings settings) {
        for (Range range : deliveries.all()) {
            if (isReleased.test(range.delivery())) {
                change.add(
                        range.firstOffset(),
                        range.lastOffset(),
                        range.delivery(),
                        range.delivery().released(settings));
            }
        }
        return change.build();
    }

    /** Ends a change: it takes effect if it was stored, otherwise its records stay acquired. */
    public void onStored(DeliveryChange change, boolean isStored) {
        for (Range range : deliveries.all()) {
            if (change.id() != 0 && range.delivery().changeId() == change.id()) {
                deliveries.set(
                        range.firstOffset(),
                        range.lastOffset(),
                        range.delivery().changed(isStored));
            }
        }
        advanceStart();
    }

    // ---- dead-letter queue

    /** Returns the records that an earlier leader has not finished to write to the dead-letter queue. */
    public List<DeadLetters> unfinishedDeadLetters(DeliverySettings settings) {
        List<DeadLetters> unfinished = new ArrayList<>();
        for (Range range : deliveries.all()) {
            if (range.delivery().state() == RecordState.ARCHIVING) {
                short count = range.delivery().count();
                boolean isRejected = count < settings.deliveryCountLimit();
                unfinished.add(new DeadLetters(range.firstOffset(), range.lastOffset(), count, isRejected));
            }
        }
        return unfinished;
    }

    /** Archives records after the attempt to write them to the dead-letter queue. Returns the change to store. */
    public DeliveryChange archive(DeadLetters letters) {
        for (Range range : deliveries.within(letters.firstOffset(), letters.lastOffset())) {
            if (range.delivery().state() == RecordState.ARCHIVING) {
                deliveries.set(
                        range.firstOffset(),
                        range.lastOffset(),
                        Delivery.of(RecordState.ARCHIVED, range.delivery().count()));
            }
        }
        advanceStart();
        StateBatch archived = new StateBatch(
                letters.firstOffset(), letters.lastOffset(), RecordState.ARCHIVED.id(), letters.deliveryCount());
        return new DeliveryChange(0, startOffset, deliveryCompleteCount(), List.of(archived), List.of());
    }

    /** Returns the time at which the next lock ends, or {@link #NEVER}. */
    public long nextDeadlineMs() {
        long nextMs = NEVER;
        for (Range range : deliveries.all()) {
            if (range.delivery().isAcquired()) {
                nextMs = Math.min(nextMs, range.delivery().lockEndMs());
            }
        }
        return nextMs;
    }

    private void advanceStart() {
        for (Range range : deliveries.all()) {
            if (!range.delivery().state().isFinal()) {
                break;
            }
            startOffset = range.lastOffset() + 1;
        }
        deliveries.removeBelow(startOffset);
        firstDeliveries.removeBelow(startOffset);
    }

    private int deliveryCompleteCount() {
        long count = 0;
        for (Range range : deliveries.all()) {
            RecordState next = range.delivery().next();
            if (range.delivery().state().isFinal() || (next != null && next.isFinal())) {
                count += range.size();
            }
        }
        return (int) count;
    }

    /** Marks records as changing, and collects their new states. */
    private final class ChangeBuilder {
        private final long id;
        private final List<StateBatch> batches = new ArrayList<>();
        private final List<DeadLetters> deadLetters = new ArrayList<>();

        ChangeBuilder(long id) {
            this.id = id;
        }

        void add(long first, long last, Delivery from, RecordState to) {
            add(first, last, from, to, false);
        }

        void reject(long first, long last, Delivery from, RecordState to) {
            add(first, last, from, to, true);
        }

        private void add(long first, long last, Delivery from, RecordState to, boolean isRejected) {
            deliveries.set(first, last, from.changing(to, id));
            batches.add(new StateBatch(first, last, to.id(), from.count()));
            if (to == RecordState.ARCHIVING) {
                deadLetters.add(new DeadLetters(first, last, from.count(), isRejected));
            }
        }

        @Nullable
        DeliveryChange build() {
            return batches.isEmpty()
                    ? null
                    : new DeliveryChange(id, startOffset, deliveryCompleteCount(), batches, deadLetters);
        }
    }
}
