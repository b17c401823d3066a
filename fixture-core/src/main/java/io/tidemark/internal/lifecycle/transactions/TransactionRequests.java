package io.tidemark.internal.lifecycle.transactions;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeConfigsRequest;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
import io.tidemark.broker.protocol.message.DescribeTransactionsRequest;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.observe.inspection.CoordinatorRequests;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.KafkaRequests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to transaction coordinators and partition leaders through the brokers' request routers, and retries
 * them as a client does.
 */
public final class TransactionRequests {
    private static final byte TRANSACTION_KEY = 1;
    private static final byte GROUP_KEY = 0;
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(10);

    private final ClusterNodes nodes;
    private final long timeoutMs;

    public TransactionRequests(ClusterNodes nodes) {
        this(nodes, nodes.timeoutMs());
    }

    TransactionRequests(ClusterNodes nodes, long timeoutMs) {
        this.nodes = nodes;
        this.timeoutMs = timeoutMs;
    }

    /** The answer to a request, and the broker that sent it. */
    public record Answer<R>(int brokerId, R response) {}

    /**
     * Returns the coordinator according to the controller's metadata, which the broker itself may not have received
     * yet.
     */
    public int coordinator(String transactionalId) {
        String task = "find the coordinator of " + transactionalId;
        int coordinator = retries(task).until(() -> coordinatorNow(transactionalId), id -> id >= 0);
        if (coordinator < 0) {
            throw timedOut(task, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        return coordinator;
    }

    /** Returns the current coordinator of the id, or a negative number if there is none. */
    private int coordinatorNow(String transactionalId) {
        return coordinatorNow(InternalTopics.TRANSACTION_STATE, TRANSACTION_KEY, transactionalId);
    }

    private int coordinatorNow(String topic, byte keyType, String id) {
        int coordinator = CoordinatorRequests.coordinator(nodes, topic, id);
        if (coordinator < 0) {
            // The first FindCoordinator request creates the topic.
            CoordinatorRequests.ask(
                    nodes.runningBroker(),
                    new FindCoordinatorRequest().setKeyType(keyType).setCoordinatorKeys(List.of(id)),
                    FindCoordinatorResponse.class,
                    timeoutMs);
        }
        return coordinator;
    }

    /**
     * Sends a request to the coordinator of an id until the answer has no transient error. Each attempt goes to the
     * current coordinator.
     */
    public <R extends ApiMessage> Answer<R> ofCoordinator(
            String transactionalId, ApiMessage request, Class<R> type, Function<R, ErrorCode> error, String what) {
        return until(
                () -> coordinatorNow(transactionalId),
                () -> request,
                type,
                error,
                TransactionRequests::passes,
                what + " transactional id " + transactionalId);
    }

    /** Asks the coordinator for the state of a transactional id. */
    public Answer<DescribeTransactionsResponse> describe(String transactionalId) {
        return ofCoordinator(
                transactionalId,
                new DescribeTransactionsRequest().setTransactionalIds(List.of(transactionalId)),
                DescribeTransactionsResponse.class,
                response -> ErrorCode.forCode(
                        response.transactionStates().getFirst().errorCode()),
                "describe");
    }

    /** Asks the coordinator to commit or abort a transaction, and returns the error code. */
    short end(String transactionalId, long producerId, int producerEpoch, boolean commit) {
        return ofCoordinator(
                        transactionalId,
                        KafkaRequests.endTransaction(transactionalId, producerId, producerEpoch, commit),
                        EndTxnResponse.class,
                        answer -> ErrorCode.forCode(answer.errorCode()),
                        commit ? "commit" : "abort")
                .response()
                .errorCode();
    }

    /**
     * Sends a request to the leader of a partition until the answer has no retriable error. Each attempt goes to the
     * current leader.
     */
    private <R extends ApiMessage> Answer<R> ofLeader(
            TopicPartition partition,
            Supplier<ApiMessage> request,
            Class<R> type,
            Function<R, ErrorCode> error,
            String task) {
        return until(
                () -> nodes.view(partition.topic(), partition.partition())
                        .partition(partition.topic(), partition.partition())
                        .leader()
                        .orElse(-1),
                request,
                type,
                error,
                ErrorCode::isRetriable,
                task);
    }

    /** @param broker returns the broker to send to, or a negative number if there is none at the moment */
    private <R extends ApiMessage> Answer<R> until(
            IntSupplier broker,
            Supplier<ApiMessage> request,
            Class<R> type,
            Function<R, ErrorCode> error,
            Predicate<ErrorCode> passes,
            String task) {
        Optional<Answer<R>> last = retries(task)
                .until(
                        () -> ask(broker.getAsInt(), request, type),
                        answer -> answer.isPresent()
                                && !passes.test(error.apply(answer.get().response())));
        Answer<R> answer = last.orElseThrow(() -> timedOut(task, ErrorCode.BROKER_NOT_AVAILABLE));
        ErrorCode outcome = error.apply(answer.response());
        if (passes.test(outcome)) {
            throw timedOut(task, outcome);
        }
        return answer;
    }

    private <R extends ApiMessage> Optional<Answer<R>> ask(int brokerId, Supplier<ApiMessage> request, Class<R> type) {
        R response =
                brokerId < 0 ? null : CoordinatorRequests.ask(nodes.broker(brokerId), request.get(), type, timeoutMs);
        return response == null ? Optional.empty() : Optional.of(new Answer<>(brokerId, response));
    }

    private Wait retries(String task) {
        return Wait.upTo(timeoutMs, "a broker to " + task).every(RETRY_BACKOFF).failingOn(nodes::requireNoHalt);
    }

    private ClusterException timedOut(String task, ErrorCode outcome) {
        return new ClusterException(
                "Could not " + task + " within " + timeoutMs + " ms: the last answer was " + outcome);
    }

    private static boolean passes(ErrorCode error) {
        return switch (error) {
            case COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, CONCURRENT_TRANSACTIONS ->
                true;
            default -> false;
        };
    }

    /** Adds a group to a transaction, and sends the one offset of the request to the group's coordinator. */
    void sendOffset(TxnOffsetCommitRequest commit, String task) {
        commit.topics().forEach(topic -> topic.setTopicId(topicId(topic.name())));
        Function<TxnOffsetCommitResponse, ErrorCode> error = response -> ErrorCode.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
        Answer<TxnOffsetCommitResponse> answer = until(
                () -> coordinatorNow(InternalTopics.CONSUMER_OFFSETS, GROUP_KEY, commit.groupId()),
                () -> commit,
                TxnOffsetCommitResponse.class,
                error,
                ErrorCode::isRetriable,
                task);
        requireNone(error.apply(answer.response()).code(), task);
    }

    /** Returns true if the leader compacts a partition, by a config of the topic or by the default of the brokers. */
    public boolean isCompacted(TopicPartition partition) {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .setResources(List.of(new DescribeConfigsRequest.DescribeConfigsResource()
                        .setResourceType(MetadataReport.Resource.TOPIC)
                        .setResourceName(partition.topic())
                        .setConfigurationKeys(List.of("cleanup.policy"))));
        Answer<DescribeConfigsResponse> answer = ofLeader(
                partition,
                () -> request,
                DescribeConfigsResponse.class,
                response -> ErrorCode.forCode(response.results().getFirst().errorCode()),
                "produce to " + partition);
        return answer.response().results().getFirst().configs().stream()
                .anyMatch(config -> String.valueOf(config.value()).contains("compact"));
    }

    /** Appends a batch with acks=all, and returns the offset of its first record. */
    long produce(
            TopicPartition partition,
            @Nullable String transactionalId,
            Supplier<RecordBatchBuilder> batch,
            String task) {
        ProduceResponse appended = ofLeader(
                        partition,
                        () -> produceRequest(partition, transactionalId, batch.get()),
                        ProduceResponse.class,
                        response -> ErrorCode.forCode(answerOf(response).errorCode()),
                        task)
                .response();
        requireNone(answerOf(appended).errorCode(), task);
        return answerOf(appended).baseOffset();
    }

    private ProduceRequest produceRequest(
            TopicPartition partition, @Nullable String transactionalId, RecordBatchBuilder batch) {
        return new ProduceRequest()
                .setTransactionalId(transactionalId)
                .setAcks((short) -1)
                .setTimeoutMs((int) timeoutMs)
                .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                        // Apache Kafka before 4.1 only knows topics by name here.
                        .setName(partition.topic())
                        .setTopicId(topicId(partition.topic()))
                        .setPartitionData(List.of(new ProduceRequest.PartitionProduceData()
                                .setIndex(partition.partition())
                                .setRecords(new BufferRecords(batch.build()))))));
    }

    private static ProduceResponse.PartitionProduceResponse answerOf(ProduceResponse response) {
        return response.responses().getFirst().partitionResponses().getFirst();
    }

    private Uuid topicId(String name) {
        MetadataReport metadata = nodes.viewOfMetadata().metadata();
        Topic topic = metadata == null ? null : metadata.topic(name);
        if (topic == null) {
            throw new IllegalArgumentException("Topic [" + name + "] does not exist");
        }
        return topic.id();
    }

    static void requireNone(short errorCode, String task) {
        if (errorCode != ErrorCode.NONE.code()) {
            throw new ClusterException("Could not " + task + ": " + ErrorCode.forCode(errorCode));
        }
    }
}
