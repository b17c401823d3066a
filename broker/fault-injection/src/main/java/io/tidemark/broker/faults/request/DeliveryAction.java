package io.tidemark.broker.faults.request;

import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.FetchResponse.FetchableTopicResponse;
import io.tidemark.broker.protocol.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the records of a fetch later or in smaller pieces. A consumer still gets each record once and in order. The fault
 * is triggered only by answers with records of a partition that its scope covers.
 */
public sealed interface DeliveryAction extends FetchAnswerAction {
    /**
     * The records of one partition in an answer.
     *
     * @param fetchOffset the offset that the client has asked for; null if it is not known
     */
    record Delivery(
            PartitionData partition,
            List<FetchedBatch> batches,
            @Nullable Long fetchOffset) {
        Stream<FetchedBatch> singleRecords(long fromOffset) {
            return batches.stream()
                    .filter(batch -> batch.lastOffset() >= fromOffset)
                    .flatMap(batch -> BatchSplit.of(batch, fromOffset));
        }
    }

    /** Changes the records in the answer, and returns for how many milliseconds the answer waits. */
    long deliver(List<Delivery> deliveries, ActiveFault fault);

    /** Sends the answer later. */
    record Late(long byMs) implements DeliveryAction {
        @Override
        public long deliver(List<Delivery> deliveries, ActiveFault fault) {
            return byMs;
        }
    }

    /** Sends each record in a batch of its own. */
    record SmallBatches() implements DeliveryAction {
        @Override
        public long deliver(List<Delivery> deliveries, ActiveFault fault) {
            deliveries.forEach(each ->
                    FetchedBatch.replace(each.partition(), each.singleRecords(0).toList()));
            return 0;
        }
    }

    /** Sends only the next record of one partition, which the seed chooses. */
    record OneRecord() implements DeliveryAction {
        @Override
        public long deliver(List<Delivery> deliveries, ActiveFault fault) {
            deliveries.forEach(each -> FetchedBatch.replace(each.partition(), List.of()));
            Delivery chosen = deliveries.get((int) fault.drawUpTo(deliveries.size() - 1L));
            Long from = chosen.fetchOffset();
            if (from != null) {
                FetchedBatch.replace(
                        chosen.partition(), chosen.singleRecords(from).limit(1).toList());
            }
            return 0;
        }

        @Override
        public boolean needsFetchOffsets() {
            return true;
        }
    }

    @Override
    default boolean after(FaultPipeline pipeline, ActiveFault fault) {
        if (!(pipeline.request().answerBody() instanceof FetchResponse answer)) {
            return false;
        }
        List<Delivery> deliveries = deliveriesIn(answer, pipeline, fault);
        return !deliveries.isEmpty()
                && pipeline.applyIfTriggered(
                        fault,
                        () -> {
                            fault.tell(pipeline);
                            long waitMs = deliver(deliveries, fault);
                            pipeline.request().changeAnswer(answer);
                            return waitMs > 0 && fault.delay(pipeline, waitMs, pipeline::nextAfter);
                        },
                        pipeline::nextAfter);
    }

    private static List<Delivery> deliveriesIn(FetchResponse answer, FaultPipeline pipeline, ActiveFault fault) {
        FetchTopics session = pipeline.knows(fault) && pipeline.request().linkAttachment() instanceof FetchTopics known
                ? known
                : new FetchTopics();
        List<Delivery> deliveries = new ArrayList<>();
        for (FetchableTopicResponse topic : answer.responses()) {
            String name = topic.topic().isEmpty() ? pipeline.topicNames().nameOf(topic.topicId()) : topic.topic();
            for (PartitionData partition : topic.partitions()) {
                List<FetchedBatch> batches = FetchedBatch.in(partition);
                if (!batches.isEmpty() && fault.scope().coversPartition(name, partition.partitionIndex())) {
                    deliveries.add(new Delivery(
                            partition,
                            batches,
                            session.fetchOffset(topic.topic(), topic.topicId(), partition.partitionIndex())));
                }
            }
        }
        return deliveries;
    }
}
