package io.tidemark.transactions;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeTransactionsRequest;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.inspection.CoordinatorRequests;
import io.tidemark.node.ClusterNodes;
import io.tidemark.requests.KafkaRequests;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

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
        long deadline = deadline();
        while (true) {
            int coordinator = coordinatorNow(transactionalId);
            if (coordinator >= 0) {
                return coordinator;
            }
            pause(deadline, task, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
    }

    /** Returns the current coordinator of the id, or a negative number if there is none. */
    private int coordinatorNow(String transactionalId) {
        int coordinator = CoordinatorRequests.coordinator(nodes, InternalTopics.TRANSACTION_STATE, transactionalId);
        if (coordinator < 0) {
            // The first FindCoordinator request creates the topic.
            CoordinatorRequests.ask(
                    nodes.runningBroker(),
                    new FindCoordinatorRequest()
                            .setKeyType(TRANSACTION_KEY)
                            .setCoordinatorKeys(List.of(transactionalId)),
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
                response ->
                        ErrorCode.forCode(response.transactionStates().get(0).errorCode()),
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
                () -> nodes.view()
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
        long deadline = deadline();
        while (true) {
            int asked = broker.getAsInt();
            ErrorCode outcome = ErrorCode.BROKER_NOT_AVAILABLE;
            if (asked >= 0) {
                R response = CoordinatorRequests.ask(nodes.broker(asked), request.get(), type, timeoutMs);
                if (response != null) {
                    outcome = error.apply(response);
                    if (!passes.test(outcome)) {
                        return new Answer<>(asked, response);
                    }
                }
            }
            pause(deadline, task, outcome);
        }
    }

    private void pause(long deadline, String task, ErrorCode outcome) {
        nodes.requireNoHalt();
        if (System.nanoTime() - deadline > 0) {
            throw new ClusterException(
                    "Could not " + task + " within " + timeoutMs + " ms: the last answer was " + outcome);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new ClusterException("Interrupted while trying to " + task);
        }
        LockSupport.parkNanos(POLL_NANOS);
    }

    private static boolean passes(ErrorCode error) {
        return switch (error) {
            case COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, CONCURRENT_TRANSACTIONS ->
                true;
            default -> false;
        };
    }

    private long deadline() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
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
        return response.responses().get(0).partitionResponses().get(0);
    }

    private Uuid topicId(String name) {
        MetadataReport metadata = nodes.view().metadata();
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
