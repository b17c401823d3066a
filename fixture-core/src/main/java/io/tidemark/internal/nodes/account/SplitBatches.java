package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;

/**
 * Follows the batches that one producer has to split, because a broker has answered {@code MESSAGE_TOO_LARGE} (KIP-126). The parts
 * lie outside the producer's pool, so its metrics do not show them. Not thread-safe.
 */
final class SplitBatches {
    private static final int MAX_OPEN = 100;

    private final List<Open> open = new ArrayList<>();

    /** A refused batch, and how many of its records have no final answer yet. */
    private record Open(Write refused, int recordCount) {}

    void onAnswer(Write write) {
        RecordBatch batch = write.batch();
        boolean isTooLarge = write.error() == ErrorCode.MESSAGE_TOO_LARGE;
        boolean isSplit = isTooLarge && batch.recordCount() > 1;
        if (!isTooLarge && !write.isAcknowledged()) {
            return;
        }
        for (ListIterator<Open> each = open.listIterator(); each.hasNext(); ) {
            Open whole = each.next();
            RecordBatch refused = whole.refused().batch();
            if (!whole.refused().partition().equals(write.partition())) {
                continue;
            }
            if (refused.hasProducerId()) {
                // A broker accepts sequence numbers in order, and a producer that gives a part up begins a new epoch.
                if (!isSplit && !isBeforeEnd(batch, refused)) {
                    each.remove();
                }
            } else if (mayBePartOf(batch, whole)) {
                // If this part is split again, it is followed by itself.
                int left = whole.recordCount() - batch.recordCount();
                if (left == 0) {
                    each.remove();
                } else {
                    each.set(new Open(whole.refused(), left));
                }
                break;
            }
        }
        if (isSplit) {
            open.add(0, new Open(write, batch.recordCount()));
            open.subList(Math.min(open.size(), MAX_OPEN), open.size()).clear();
        }
    }

    private static boolean isBeforeEnd(RecordBatch batch, RecordBatch refused) {
        return batch.producerId() == refused.producerId()
                && batch.producerEpoch() == refused.producerEpoch()
                && batch.lastSequence() < refused.lastSequence();
    }

    /** Without sequence numbers, only the timestamps tell a part from a later batch that was already on its way. */
    private static boolean mayBePartOf(RecordBatch batch, Open whole) {
        return batch.recordCount() <= whole.recordCount()
                && batch.maxTimestamp() <= whole.refused().batch().maxTimestamp();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }
}
