package io.tidemark.broker.transaction;

import io.tidemark.broker.pattern.BoundedPattern;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.protocol.message.ListTransactionsRequest;
import io.tidemark.broker.protocol.message.ListTransactionsResponse;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the responses to DescribeTransactions and ListTransactions (KIP-664, KIP-994, KIP-1152). */
public final class TransactionViews {
    private TransactionViews() {}

    /** @param ended the partitions that already have the transaction's marker; they are left out */
    static DescribeTransactionsResponse.TransactionState describe(
            String transactionalId, @Nullable TransactionMetadata metadata, Set<TopicPartition> ended) {
        DescribeTransactionsResponse.TransactionState described =
                new DescribeTransactionsResponse.TransactionState().setTransactionalId(transactionalId);
        if (metadata == null) {
            return described.setErrorCode(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code());
        }
        Map<String, DescribeTransactionsResponse.TopicData> topics = new LinkedHashMap<>();
        for (TopicPartition partition : metadata.partitions()) {
            if (ended.contains(partition)) {
                continue;
            }
            topics.computeIfAbsent(
                            partition.topic(), topic -> new DescribeTransactionsResponse.TopicData().setTopic(topic))
                    .partitions()
                    .add(partition.partition());
        }
        return described
                .setTransactionState(metadata.state().wireName())
                .setTransactionTimeoutMs(metadata.timeoutMs())
                .setTransactionStartTimeMs(metadata.startTimestampMs())
                .setProducerId(metadata.producerId())
                .setProducerEpoch(metadata.producerEpoch())
                .setTopics(new ArrayList<>(topics.values()));
    }

    /** Returns the state names in a request that do not exist. They match no transaction. */
    public static List<String> unknownStates(ListTransactionsRequest request) {
        return request.stateFilters().stream()
                .filter(name -> TransactionState.ofName(name) == null)
                .toList();
    }

    /** @param idPattern a pattern that must match the whole id, or null */
    static List<ListTransactionsResponse.TransactionState> list(
            Collection<TransactionMetadata> all,
            ListTransactionsRequest request,
            @Nullable BoundedPattern idPattern,
            long nowMs) {
        Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
        for (String name : request.stateFilters()) {
            TransactionState state = TransactionState.ofName(name);
            if (state != null) {
                states.add(state);
            }
        }
        List<ListTransactionsResponse.TransactionState> listed = new ArrayList<>();
        for (TransactionMetadata metadata : all) {
            boolean isWanted = (request.producerIdFilters().isEmpty()
                            || request.producerIdFilters().contains(metadata.producerId()))
                    && (request.stateFilters().isEmpty() || states.contains(metadata.state()))
                    && (request.durationFilter() < 0 || nowMs - metadata.startTimestampMs() > request.durationFilter())
                    && (idPattern == null || idPattern.matches(metadata.transactionalId()));
            if (isWanted) {
                listed.add(new ListTransactionsResponse.TransactionState()
                        .setTransactionalId(metadata.transactionalId())
                        .setProducerId(metadata.producerId())
                        .setTransactionState(metadata.state().wireName()));
            }
        }
        return listed;
    }
}
