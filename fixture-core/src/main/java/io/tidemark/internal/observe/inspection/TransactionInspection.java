package io.tidemark.internal.observe.inspection;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeProducersRequest;
import io.tidemark.broker.protocol.message.DescribeProducersRequest.TopicRequest;
import io.tidemark.broker.protocol.message.DescribeProducersResponse;
import io.tidemark.broker.protocol.message.DescribeTransactionsRequest;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse.TransactionState;
import io.tidemark.broker.protocol.message.ListTransactionsRequest;
import io.tidemark.broker.protocol.message.ListTransactionsResponse;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.ProducerState;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of producers and transactions through the brokers' request routers, without waiting and without
 * creating a topic, as {@link GroupInspection} does for groups.
 */
public final class TransactionInspection {
    private static final long TIMEOUT_MS = 10_000;
    private static final List<String> DECIDED = List.of("PrepareCommit", "PrepareAbort");
    private static final List<String> UNFINISHED = List.of("Ongoing", "PrepareCommit", "PrepareAbort");

    private TransactionInspection() {}

    /**
     * Returns the state of an id from a broker that acts as its coordinator. The real coordinator is asked first. Empty
     * if no broker knows the id.
     */
    public static Optional<TransactionSnapshot> of(ClusterNodes nodes, String transactionalId) {
        for (Node broker :
                CoordinatorRequests.coordinatorFirst(nodes, InternalTopics.TRANSACTION_STATE, transactionalId)) {
            DescribeTransactionsResponse response = ask(
                    broker,
                    new DescribeTransactionsRequest().setTransactionalIds(List.of(transactionalId)),
                    DescribeTransactionsResponse.class);
            if (response != null && response.transactionStates().get(0).errorCode() == ErrorCode.NONE.code()) {
                return Optional.of(
                        snapshot(broker.id(), response.transactionStates().get(0)));
            }
        }
        return Optional.empty();
    }

    /** Returns all transactional ids that running brokers coordinate, in alphabetical order. */
    public static List<String> ids(ClusterNodes nodes) {
        return nodes.brokers().stream()
                .map(broker -> ask(broker, new ListTransactionsRequest(), ListTransactionsResponse.class))
                .filter(Objects::nonNull)
                .flatMap(response -> response.transactionStates().stream())
                .map(ListTransactionsResponse.TransactionState::transactionalId)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the transactions that are open or whose outcome is not written to all partitions yet: the state, as Kafka
     * names it, by transactional id. Empty if a coordinator is still loading.
     */
    public static Optional<SortedMap<String, String>> unfinished(ClusterNodes nodes) {
        SortedMap<String, String> states = new TreeMap<>();
        for (Node broker : nodes.brokers()) {
            ListTransactionsResponse listed = ask(
                    broker, new ListTransactionsRequest().setStateFilters(UNFINISHED), ListTransactionsResponse.class);
            if (listed != null) {
                if (listed.errorCode() != ErrorCode.NONE.code()) {
                    return Optional.empty();
                }
                listed.transactionStates()
                        .forEach(found -> states.put(found.transactionalId(), found.transactionState()));
            }
        }
        return Optional.of(states);
    }

    /** Returns the transactions whose markers a broker is writing. */
    static List<TransactionSnapshot> decidedOn(Node broker) {
        ListTransactionsResponse listed =
                ask(broker, new ListTransactionsRequest().setStateFilters(DECIDED), ListTransactionsResponse.class);
        if (listed == null || listed.transactionStates().isEmpty()) {
            return List.of();
        }
        List<String> ids = listed.transactionStates().stream()
                .map(ListTransactionsResponse.TransactionState::transactionalId)
                .toList();
        DescribeTransactionsResponse described = ask(
                broker, new DescribeTransactionsRequest().setTransactionalIds(ids), DescribeTransactionsResponse.class);
        return described == null
                ? List.of()
                : described.transactionStates().stream()
                        .filter(state -> DECIDED.contains(state.transactionState()))
                        .map(state -> snapshot(broker.id(), state))
                        .toList();
    }

    public static TransactionSnapshot snapshot(int coordinator, TransactionState described) {
        return new TransactionSnapshot(
                described.transactionalId(),
                coordinator,
                described.transactionState(),
                described.producerId(),
                described.producerEpoch(),
                Duration.ofMillis(described.transactionTimeoutMs()),
                described.transactionStartTimeMs() < 0
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochMilli(described.transactionStartTimeMs())),
                described.topics().stream()
                        .flatMap(topic -> topic.partitions().stream().map(partition -> topic.topic() + "-" + partition))
                        .sorted()
                        .toList());
    }

    /** Returns the producers that a broker's replica of a partition knows; empty if the broker does not answer. */
    static Optional<List<ProducerState>> producers(Node broker, TopicPartition partition) {
        DescribeProducersResponse response = ask(
                broker,
                new DescribeProducersRequest()
                        .setTopics(List.of(new TopicRequest()
                                .setName(partition.topic())
                                .setPartitionIndexes(List.of(partition.partition())))),
                DescribeProducersResponse.class);
        if (response == null) {
            return Optional.empty();
        }
        DescribeProducersResponse.PartitionResponse answer =
                response.topics().get(0).partitions().get(0);
        return answer.errorCode() != ErrorCode.NONE.code()
                ? Optional.empty()
                : Optional.of(answer.activeProducers().stream()
                        .map(TransactionInspection::producer)
                        .toList());
    }

    private static ProducerState producer(DescribeProducersResponse.ProducerState described) {
        return new ProducerState(
                described.producerId(),
                described.producerEpoch(),
                described.lastSequence(),
                described.lastTimestamp(),
                described.coordinatorEpoch(),
                described.currentTxnStartOffset() < 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(described.currentTxnStartOffset()));
    }

    /**
     * Returns the open transactions of a partition that no coordinator knows, as
     * {@code kafka-transactions find-hanging} does (KIP-664); empty if not every coordinator answers.
     *
     * <p>A coordinator learns of a transaction before the partition's leader does, and forgets it after the leader. So
     * a transaction is hanging if the leader has it both before and after all coordinators were asked, and none of them
     * knows it.
     */
    static Optional<List<ProducerState>> hanging(ClusterNodes nodes, TopicPartition partition, int leader) {
        List<ProducerState> before = open(nodes, partition, leader);
        if (before.isEmpty()) {
            return producers(nodes.broker(leader), partition).map(all -> List.of());
        }
        if (!everyCoordinatorAnswers(nodes)) {
            return Optional.empty();
        }
        List<ProducerState> orphans = new ArrayList<>();
        for (ProducerState producer : before) {
            if (!isKnown(nodes, partition, producer)) {
                orphans.add(producer);
            }
        }
        List<ProducerState> after = open(nodes, partition, leader);
        orphans.retainAll(after);
        return Optional.of(orphans);
    }

    static List<ProducerState> open(ClusterNodes nodes, TopicPartition partition, int leader) {
        return producers(nodes.broker(leader), partition).orElse(List.of()).stream()
                .filter(producer -> producer.transactionStartOffset().isPresent())
                .toList();
    }

    private static boolean everyCoordinatorAnswers(ClusterNodes nodes) {
        return nodes.view().partitions().stream()
                .filter(state -> state.topic().equals(InternalTopics.TRANSACTION_STATE))
                .allMatch(state -> state.highWatermark().isPresent());
    }

    private static boolean isKnown(ClusterNodes nodes, TopicPartition partition, ProducerState producer) {
        for (Node broker : nodes.brokers()) {
            ListTransactionsResponse listed = ask(
                    broker,
                    new ListTransactionsRequest().setProducerIdFilters(List.of(producer.producerId())),
                    ListTransactionsResponse.class);
            if (listed == null) {
                continue;
            }
            if (listed.errorCode() != ErrorCode.NONE.code()) {
                return true; // The coordinator is still loading, so it may know the transaction.
            }
            for (ListTransactionsResponse.TransactionState transaction : listed.transactionStates()) {
                if (of(nodes, transaction.transactionalId())
                        .filter(state -> state.partitions().contains(partition.toString()))
                        .isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static <R extends ApiMessage> @Nullable R ask(Node broker, ApiMessage request, Class<R> answer) {
        return CoordinatorRequests.ask(broker, request, answer, TIMEOUT_MS);
    }
}
