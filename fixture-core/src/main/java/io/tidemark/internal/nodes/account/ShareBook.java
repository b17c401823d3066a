package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.ShareAcknowledgeRequest;
import io.tidemark.broker.protocol.message.ShareAcknowledgeResponse;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps which records one member of a share group has acquired, and how it has acknowledged them. */
final class ShareBook {
    private static final int MOST = 2_000;
    private static final int MOST_CONNECTIONS = 200;

    /** The acknowledge types of the protocol. The others are a gap and the renewal of a lock. */
    private static final Map<Byte, ShareStep.Type> ACKNOWLEDGEMENTS = Map.of(
            (byte) 1, ShareStep.Type.ACCEPTED, (byte) 2, ShareStep.Type.RELEASED, (byte) 3, ShareStep.Type.REJECTED);

    final Newest<Long, ShareStep> steps = new Newest<>(MOST);
    private final Newest<TopicPartition, Boolean> asked = new Newest<>(MOST);
    private long lastId;

    /** The last request of each connection. A broker answers the requests of a connection one by one. */
    private final Newest<List<Object>, Request> requests = new Newest<>(MOST_CONNECTIONS);

    /** @param acknowledgements the ids of its steps in each partition */
    private record Request(String groupId, Map<TopicPartition, List<Long>> acknowledgements) {}

    void add(Call call, ApiMessage message) {
        switch (message) {
            case ShareFetchRequest fetch -> onRequest(call, fetch);
            case ShareAcknowledgeRequest request -> onRequest(call, request);
            case ShareFetchResponse response -> onAnswer(call, response);
            case ShareAcknowledgeResponse response -> onAnswer(call, response);
            default -> throw new IllegalArgumentException("A share group has no " + message.getClass());
        }
    }

    private void onRequest(Call call, ShareFetchRequest fetch) {
        begin(call, fetch.groupId());
        for (var topic : fetch.topics()) {
            for (var each : topic.partitions()) {
                TopicPartition partition = call.partition("", topic.topicId(), each.partitionIndex());
                if (asked.get(partition) == null) {
                    asked.put(partition, true);
                    add(call, ShareStep.Type.ASKED, partition, 0, -1, 0);
                }
                each.acknowledgementBatches()
                        .forEach(batch -> acknowledge(
                                call, partition, batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
            }
        }
    }

    private void onRequest(Call call, ShareAcknowledgeRequest request) {
        begin(call, request.groupId());
        for (var topic : request.topics()) {
            for (var each : topic.partitions()) {
                TopicPartition partition = call.partition("", topic.topicId(), each.partitionIndex());
                each.acknowledgementBatches()
                        .forEach(batch -> acknowledge(
                                call, partition, batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
            }
        }
    }

    private void onAnswer(Call call, ShareFetchResponse response) {
        for (var topic : response.responses()) {
            for (var each : topic.partitions()) {
                TopicPartition partition = call.partition("", topic.topicId(), each.partitionIndex());
                call.succeeds(partition, each.errorCode(), each.errorMessage());
                if (response.errorCode() == 0 && each.acknowledgeErrorCode() == 0) {
                    confirm(call, partition);
                }
                each.acquiredRecords()
                        .forEach(records -> add(
                                call,
                                ShareStep.Type.ACQUIRED,
                                partition,
                                records.firstOffset(),
                                records.lastOffset(),
                                records.deliveryCount()));
            }
        }
    }

    private void onAnswer(Call call, ShareAcknowledgeResponse response) {
        for (var topic : response.responses()) {
            for (var each : topic.partitions()) {
                if (response.errorCode() == 0 && each.errorCode() == 0) {
                    confirm(call, call.partition("", topic.topicId(), each.partitionIndex()));
                }
            }
        }
    }

    private void begin(Call call, @Nullable String groupId) {
        requests.put(call.connection(), new Request(AccountKeeper.shortened(groupId), new HashMap<>()));
    }

    private Request requestOf(Call call) {
        return Objects.requireNonNullElseGet(
                requests.get(call.connection()), () -> new Request(call.client().groupId, new HashMap<>()));
    }

    private void confirm(Call call, TopicPartition partition) {
        requestOf(call)
                .acknowledgements()
                .getOrDefault(partition, List.of())
                .forEach(id -> steps.update(id, ShareStep::confirmed));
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
                    requestOf(call)
                            .acknowledgements()
                            .computeIfAbsent(partition, _ -> new ArrayList<>())
                            .add(lastId);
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
        steps.put(
                ++lastId,
                new ShareStep(
                        call.when(),
                        call.client().id(),
                        requestOf(call).groupId(),
                        type,
                        partition,
                        firstOffset,
                        lastOffset + 1,
                        deliveryCount,
                        type == ShareStep.Type.ACQUIRED));
    }
}
