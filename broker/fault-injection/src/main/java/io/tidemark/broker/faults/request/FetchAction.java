package io.tidemark.broker.faults.request;

import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.FetchResponse.FetchableTopicResponse;
import io.tidemark.broker.protocol.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Changes the record batches that a fetch returns, for each partition that the fault's scope covers. The fault is
 * triggered only by answers in which this makes a difference.
 */
public sealed interface FetchAction extends FetchAnswerAction {
    /**
     * Much shorter than the time after which a follower counts as lagging, and much longer than one turn of an event
     * loop.
     */
    long PAUSE_MS = 20;

    /** Returns the batches to send for a partition, given those that the node has read from its log. */
    List<FetchedBatch> change(List<FetchedBatch> batches);

    /** Leaves out every batch that contains this offset or a later one. For followers, see {@link StalledFollowers}. */
    record WithholdRecords(long fromOffset) implements FetchAction {
        @Override
        public List<FetchedBatch> change(List<FetchedBatch> batches) {
            return batches.stream()
                    .takeWhile(batch -> batch.lastOffset() < fromOffset)
                    .toList();
        }
    }

    /** Returns the batches in the reverse order. */
    record ReverseBatches() implements FetchAction {
        @Override
        public List<FetchedBatch> change(List<FetchedBatch> batches) {
            List<FetchedBatch> reversed = new ArrayList<>(batches);
            Collections.reverse(reversed);
            return reversed;
        }
    }

    @Override
    default boolean after(FaultPipeline pipeline, ActiveFault fault) {
        if (!(pipeline.request().answerBody() instanceof FetchResponse answer)
                || !(isChanged(answer, pipeline, fault) || pipeline.isHiddenBy(fault))) {
            return false;
        }
        return pipeline.applyIfTriggered(
                fault,
                () -> {
                    fault.tell(pipeline);
                    pipeline.request().changeAnswer(answer);
                    // Wait, because a follower that gets no records fetches again immediately.
                    return fault.delay(pipeline, PAUSE_MS, pipeline::nextAfter);
                },
                pipeline::nextAfter);
    }

    private boolean isChanged(FetchResponse answer, FaultPipeline pipeline, ActiveFault fault) {
        boolean isChanged = false;
        for (FetchableTopicResponse topic : answer.responses()) {
            String name = topic.topic().isEmpty() ? pipeline.topicNames().nameOf(topic.topicId()) : topic.topic();
            for (PartitionData partition : topic.partitions()) {
                if (fault.scope().coversPartition(name, partition.partitionIndex())) {
                    isChanged |= isChanged(partition);
                }
            }
        }
        return isChanged;
    }

    private boolean isChanged(PartitionData partition) {
        List<FetchedBatch> batches = FetchedBatch.in(partition);
        List<FetchedBatch> changed = change(batches);
        if (changed.equals(batches)) {
            return false;
        }
        FetchedBatch.replace(partition, changed);
        return true;
    }
}
