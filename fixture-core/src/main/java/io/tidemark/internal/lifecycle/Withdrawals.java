package io.tidemark.internal.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.observe.inspection.ReadableLog;
import io.tidemark.state.PartitionState;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether records of a partition were removed or aborted during a test, or may still be aborted. If the start of the test is
 * not known, the whole life of the partition counts.
 *
 * @param start null outside of a test
 * @param startNanos when the test began, by {@link System#nanoTime}; empty outside of a test
 */
public record Withdrawals(ClusterControl control, @Nullable TestStart start, OptionalLong startNanos) {
    /** @param log the records up to the high watermark, with those of all transactions */
    public boolean existIn(ReadableLog log) {
        PartitionState state = log.state();
        // Only Tidemark's own nodes can advance their clocks, and only they report their replicas.
        boolean isReported = control.capabilities().contains(Capability.ADVANCE_CLOCK);
        return !state.lastStableOffset().equals(state.highWatermark())
                || (isReported ? isRemovalReported(state) : hasLaterStart(state) || hasGaps(log))
                || hasAbortMarker(log);
    }

    private boolean isRemovalReported(PartitionState state) {
        TopicIdPartition id = new TopicIdPartition(
                Uuid.fromString(state.topicId()), new TopicPartition(state.topic(), state.partition()));
        OptionalLong removed = control.journal().lastRemovalNanos(id);
        return removed.isPresent() && startNanos.stream().allMatch(began -> removed.getAsLong() - began >= 0);
    }

    private boolean hasLaterStart(PartitionState state) {
        PartitionState then = start == null ? null : start.earlier(state);
        return state.logStartOffset().orElse(0)
                > (then == null ? 0 : then.logStartOffset().orElse(0));
    }

    /** Returns true if compaction has left offsets without a record. A log does not show when that happened. */
    private static boolean hasGaps(ReadableLog log) {
        long[] usedOffsets = {log.records().count()};
        log.records().forEachBatch((batch, outcome) -> usedOffsets[0] += batch.isControl() ? 1 : 0);
        return usedOffsets[0]
                < log.state().highWatermark().orElse(0)
                        - log.state().logStartOffset().orElse(0);
    }

    private boolean hasAbortMarker(ReadableLog log) {
        return !log.records().from(firstOffsetOfTest(log.state())).forEachBatchWhile((batch, outcome) -> {
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            return marker == null || marker.commit();
        });
    }

    private long firstOffsetOfTest(PartitionState state) {
        if (start instanceof TestStart.Reported reported) {
            return reported.firstOffset(state);
        }
        PartitionState then = start == null ? null : start.earlier(state);
        return then == null ? 0 : then.highWatermark().orElse(0);
    }
}
