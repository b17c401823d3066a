package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.ShareAcknowledgeRequest;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import io.tidemark.broker.types.TopicPartition;
import java.util.List;
import java.util.Map;

/** Keeps which records one member of a share group has acquired, and how it has acknowledged them. */
final class ShareBook {
    private static final int MOST = 2_000;

    /** The acknowledge types of the protocol. The others are a gap and the renewal of a lock. */
    private static final Map<Byte, ShareStep.Type> ACKNOWLEDGEMENTS = Map.of(
            (byte) 1, ShareStep.Type.ACCEPTED, (byte) 2, ShareStep.Type.RELEASED, (byte) 3, ShareStep.Type.REJECTED);

    final Newest<Long, ShareStep> steps = new Newest<>(MOST);
    private final Newest<TopicPartition, Boolean> asked = new Newest<>(MOST);
    private long lastId;

    void add(Call call, ApiMessage message) {
        if (message instanceof ShareFetchRequest fetch) {
            fetch.topics()
                    .forEach(topic -> topic.partitions().forEach(each -> {
                        TopicPartition partition = call.partition("", topic.topicId(), each.partitionIndex());
                        if (asked.get(partition) == null) {
                            asked.put(partition, true);
                            add(call, ShareStep.Type.ASKED, partition, 0, -1, 0);
                        }
                        each.acknowledgementBatches()
                                .forEach(batch -> acknowledge(
                                        call,
                                        partition,
                                        batch.firstOffset(),
                                        batch.lastOffset(),
                                        batch.acknowledgeTypes()));
                    }));
        } else if (message instanceof ShareAcknowledgeRequest request) {
            request.topics()
                    .forEach(topic -> topic.partitions().forEach(each -> {
                        TopicPartition partition = call.partition("", topic.topicId(), each.partitionIndex());
                        each.acknowledgementBatches()
                                .forEach(batch -> acknowledge(
                                        call,
                                        partition,
                                        batch.firstOffset(),
                                        batch.lastOffset(),
                                        batch.acknowledgeTypes()));
                    }));
        } else if (message instanceof ShareFetchResponse response) {
            response.responses()
                    .forEach(topic -> topic.partitions().forEach(each -> {
                        TopicPartition partition = call.partition("", topic.topicId(), each.partitionIndex());
                        call.succeeds(partition, each.errorCode(), each.errorMessage());
                        each.acquiredRecords()
                                .forEach(records -> add(
                                        call,
                                        ShareStep.Type.ACQUIRED,
                                        partition,
                                        records.firstOffset(),
                                        records.lastOffset(),
                                        records.deliveryCount()));
                    }));
        }
    }

    /** A batch has one type for all its records, or one for each. */
    private void acknowledge(Call call, TopicPartition partition, long firstOffset, long lastOffset, List<Byte> types) {
        int from = 0;
        for (int to = 1; to <= types.size(); to++) {
            if (to == types.size() || !types.get(to).equals(types.get(from))) {
                ShareStep.Type type = ACKNOWLEDGEMENTS.get(types.get(from));
                if (type != null) {
                    add(
                            call,
                            type,
                            partition,
                            firstOffset + from,
                            to == types.size() ? lastOffset : firstOffset + to - 1,
                            0);
                }
                from = to;
            }
        }
    }

    private void add(
            Call call,
            ShareStep.Type type,
            TopicPartition partition,
            long firstOffset,
            long lastOffset,
            int deliveryCount) {
        ClientProfile client = call.client();
        steps.put(
                ++lastId,
                new ShareStep(
                        call.when(),
                        client.id(),
                        client.groupId,
                        type,
                        partition,
                        firstOffset,
                        lastOffset + 1,
                        deliveryCount));
    }
}
