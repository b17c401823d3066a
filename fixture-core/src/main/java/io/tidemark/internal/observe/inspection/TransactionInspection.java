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
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ProducerState;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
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
        return of(nodes, nodes.viewOfMetadata(), transactionalId);
    }

    /** Returns the transaction of an id if its markers are being written. */
    static List<TransactionSnapshot> decided(ClusterNodes nodes, ClusterView view, String transactionalId) {
        return of(nodes, view, transactionalId).filter(found -> DECIDED.contains(found.state())).stream()
                .toList();
    }

    private static Optional<TransactionSnapshot> of(ClusterNodes nodes, ClusterView view, String transactionalId) {
        for (Node broker :
                CoordinatorRequests.coordinatorFirst(nodes, view, InternalTopics.TRANSACTION_STATE, transactionalId)) {
            DescribeTransactionsResponse response = ask(
                    broker,
                    new DescribeTransactionsRequest().setTransactionalIds(List.of(transactionalId)),
                    DescribeTransactionsResponse.class);
            if (response != null && response.transactionStates().getFirst().errorCode() == ErrorCode.NONE.code()) {
                return Optional.of(
                        snapshot(broker.id(), response.transactionStates().getFirst()));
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
        return listed == null
                ? List.of()
                : describe(broker, listed).stream()
                        .filter(found -> DECIDED.contains(found.state()))
                        .toList();
    }

    /** Returns those of the listed transactions that a broker still answers for. */
    static List<TransactionSnapshot> describe(Node broker, ListTransactionsResponse listed) {
        List<String> ids = listed.transactionStates().stream()
                .map(ListTransactionsResponse.TransactionState::transactionalId)
                .toList();
        DescribeTransactionsResponse described = ids.isEmpty()
                ? null
                : ask(
                        broker,
                        new DescribeTransactionsRequest().setTransactionalIds(ids),
                        DescribeTransactionsResponse.class);
        return described == null
                ? List.of()
                : described.transactionStates().stream()
                        .filter(state -> state.errorCode() == ErrorCode.NONE.code())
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
        return Optional.ofNullable(producers(broker, List.of(partition)).get(partition.toString()));
    }

    /** Returns the producers by the name of the partition. A partition for which the broker does not answer is left out. */
    private static Map<String, List<ProducerState>> producers(Node broker, List<TopicPartition> partitions) {
        DescribeProducersRequest request = new DescribeProducersRequest();
        partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .forEach((topic, numbers) ->
                        request.topics().add(new TopicRequest().setName(topic).setPartitionIndexes(numbers)));
        DescribeProducersResponse response = ask(broker, request, DescribeProducersResponse.class);
        Map<String, List<ProducerState>> producers = new HashMap<>();
        if (response != null) {
            response.topics()
                    .forEach(topic -> topic.partitions().stream()
                            .filter(answer -> answer.errorCode() == ErrorCode.NONE.code())
                            .forEach(answer -> producers.put(
                                    topic.name() + "-" + answer.partitionIndex(),
                                    answer.activeProducers().stream()
                                            .map(TransactionInspection::producer)
                                            .toList())));
        }
        return producers;
    }

    /**
     * Returns the producers with an open transaction by the name of the partition, with one request to each leader. A partition whose
     * leader does not answer is left out.
     *
     * @param partitions each has a leader
     */
    static Map<String, List<ProducerState>> open(ClusterNodes nodes, List<PartitionState> partitions) {
        Map<String, List<ProducerState>> open = new HashMap<>();
        partitions.stream()
                .collect(Collectors.groupingBy(
                        state -> state.leader().orElseThrow(),
                        Collectors.mapping(
                                state -> new TopicPartition(state.topic(), state.partition()), Collectors.toList())))
                .forEach((leader, led) -> producers(nodes.broker(leader), led)
                        .forEach((name, all) -> open.put(name, inTransaction(all))));
        return open;
    }

    private static List<ProducerState> inTransaction(List<ProducerState> producers) {
        return producers.stream()
                .filter(producer -> producer.transactionStartOffset().isPresent())
                .toList();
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
        List<ProducerState> unknown = unknown(nodes, partition, before);
        Set<ProducerState> after = new HashSet<>(open(nodes, partition, leader));
        return Optional.of(unknown.stream().filter(after::contains).toList());
    }

    private static List<ProducerState> open(ClusterNodes nodes, TopicPartition partition, int leader) {
        return inTransaction(producers(nodes.broker(leader), partition).orElse(List.of()));
    }

    private static boolean everyCoordinatorAnswers(ClusterNodes nodes) {
        Selection stateLog = Selection.topic(InternalTopics.TRANSACTION_STATE);
        return stateLog.in(stateLog.viewOf(nodes)).stream()
                .allMatch(state -> state.highWatermark().isPresent());
    }

    /** Returns those of the producers of which no coordinator knows a transaction in the partition. */
    private static List<ProducerState> unknown(
            ClusterNodes nodes, TopicPartition partition, List<ProducerState> producers) {
        ListTransactionsRequest request = new ListTransactionsRequest()
                .setProducerIdFilters(
                        producers.stream().map(ProducerState::producerId).toList());
        ClusterView view = nodes.viewOfMetadata();
        Set<Long> known = new HashSet<>();
        for (Node broker : nodes.brokers()) {
            ListTransactionsResponse listed = ask(broker, request, ListTransactionsResponse.class);
            if (listed == null) {
                continue;
            }
            if (listed.errorCode() != ErrorCode.NONE.code()) {
                return List.of(); // The coordinator is still loading, so it may know the transactions.
            }
            Map<String, TransactionSnapshot> current = new HashMap<>();
            for (TransactionSnapshot found : describe(broker, listed)) {
                if (broker.id()
                        == CoordinatorRequests.coordinator(
                                view, InternalTopics.TRANSACTION_STATE, found.transactionalId())) {
                    current.put(found.transactionalId(), found);
                }
            }
            for (ListTransactionsResponse.TransactionState transaction : listed.transactionStates()) {
                // An id whose coordinator has changed is looked for on all brokers.
                Optional.ofNullable(current.get(transaction.transactionalId()))
                        .or(() -> of(nodes, transaction.transactionalId()))
                        .filter(found -> found.partitions().contains(partition.toString()))
                        .ifPresent(found -> known.add(transaction.producerId()));
            }
        }
        return producers.stream()
                .filter(producer -> !known.contains(producer.producerId()))
                .toList();
    }

    private static <R extends ApiMessage> @Nullable R ask(Node broker, ApiMessage request, Class<R> answer) {
        return CoordinatorRequests.ask(broker, request, answer, TIMEOUT_MS);
    }
}
