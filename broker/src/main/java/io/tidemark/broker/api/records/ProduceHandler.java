package io.tidemark.broker.api.records;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.transaction.AppendPermission;
import io.tidemark.broker.api.transaction.TransactionVerification;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.record.AppendTerms;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.ProduceValidator;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordsRejectedException;
import io.tidemark.broker.record.RecordsRejectedException.RecordError;
import io.tidemark.broker.replication.EarlyWrites;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.replication.LocalAppend;
import io.tidemark.broker.replication.PartitionLookup;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.verification.TransactionSupport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Handles Produce requests. Each partition has its own outcome; with acks=all, the response waits for the outcome of
 * every partition.
 *
 * <p>Versions 0 to 2 are advertised, because some clients refuse a broker that does not support them, but a request of
 * these versions closes the connection.
 */
public final class ProduceHandler implements ApiHandler<ProduceRequest> {
    private static final NodeLog LOG = NodeLog.of(ProduceHandler.class);

    static final short ACKS_NONE = 0;
    static final short ACKS_LEADER = 1;
    static final short ACKS_ALL = -1;

    private static final short FIRST_VERSION_SERVED = 3;
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 13;
    private static final short FIRST_VERSION_WITH_ZSTD = 7;

    private static final String ADMIN_CLIENT_ID = "__admin_client";

    private final HostedPartitions partitions;
    private final TransactionVerification verification;
    private final Loop loop;

    public ProduceHandler(HostedPartitions partitions, TransactionVerification verification, Loop loop) {
        this.partitions = partitions;
        this.verification = verification;
        this.loop = loop;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.PRODUCE;
    }

    @Override
    public short minVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, ProduceRequest request) {
        if (context.apiVersion() < FIRST_VERSION_SERVED) {
            context.closeConnection();
            return;
        }
        short acks = request.acks();
        if (acks != ACKS_NONE && acks != ACKS_LEADER && acks != ACKS_ALL) {
            context.respond(errorResponse(request, context.apiVersion(), ErrorCode.INVALID_REQUIRED_ACKS));
            return;
        }
        earlyWrites(context, request).run(() -> verifyAndProduce(context, request));
    }

    /** Starts to write the large batches for partitions that this node leads. */
    private EarlyWrites earlyWrites(RequestContext context, ProduceRequest request) {
        EarlyWrites early = new EarlyWrites(loop);
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData data : topic.partitionData()) {
                if (data.records() instanceof BufferRecords records && EarlyWrites.isLarge(records)) {
                    HostedPartition partition = target(context, topic, data.index()).partition;
                    if (partition != null && !partition.appends().mayWait()) {
                        data.setRecords(early.add(partition, records.toByteBuf()));
                    }
                }
            }
        }
        return early;
    }

    private void verifyAndProduce(RequestContext context, ProduceRequest request) {
        String transactionalId = request.transactionalId();
        if (transactionalId == null) {
            produce(context, request, Map.of());
            return;
        }
        List<ByteBuf> kept = new ArrayList<>();
        Map<TopicPartition, AppendPermission> led = new HashMap<>();
        List<TransactionVerification.Part> parts = transactionalParts(context, request, kept, led);
        TransactionSupport support = TransactionSupport.ofProduce(context.apiVersion());
        verification.verify(transactionalId, support, parts, permissions -> {
            try {
                led.putAll(permissions);
                produce(context, request, led);
            } finally {
                kept.forEach(ByteBuf::release);
            }
        });
    }

    /**
     * Returns the transactional batches for partitions that this node leads. Errors in the others are found in
     * {@link #produce}.
     *
     * @param kept receives all records, retained, because their frame is released before the verification has finished
     * @param led receives the partitions that this node leads now
     */
    private List<TransactionVerification.Part> transactionalParts(
            RequestContext context,
            ProduceRequest request,
            List<ByteBuf> kept,
            Map<TopicPartition, AppendPermission> led) {
        List<TransactionVerification.Part> parts = new ArrayList<>();
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData data : topic.partitionData()) {
                Target target = target(context, topic, data.index());
                if (target.partition != null && target.partition.isLeader()) {
                    led.put(target.partition.topicPartition(), AppendPermission.UNVERIFIED);
                }
                Records records = data.records();
                if (records == null) {
                    continue;
                }
                try {
                    ByteBuf batches = records.toByteBuf().retain();
                    kept.add(batches);
                    if (target.partition == null || !target.partition.isLeader()) {
                        continue;
                    }
                    if (Fault.of(batches, context.apiVersion(), true) == null) {
                        RecordBatch batch = ProduceValidator.onlyBatch(batches);
                        if (batch.isTransactional() && batch.hasProducerId()) {
                            parts.add(new TransactionVerification.Part(
                                    target.partition, batch.producerId(), batch.producerEpoch(), batch.baseSequence()));
                        }
                    }
                } catch (IOException e) {
                    LOG.debug("Cannot read the records for {}", target.name, e);
                }
            }
        }
        return parts;
    }

    private void produce(
            RequestContext context, ProduceRequest request, Map<TopicPartition, AppendPermission> permissions) {
        ProduceOperation operation = new ProduceOperation(partitions, context);
        WaitingProduce waiting = null;
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            ProduceResponse.TopicProduceResponse answers = operation.addTopic(
                    topic.name(), topic.topicId(), topic.partitionData().size());
            for (ProduceRequest.PartitionProduceData data : topic.partitionData()) {
                ProduceResponse.PartitionProduceResponse answer = ProduceOperation.newAnswer(data.index());
                answers.partitionResponses().add(answer);
                Target target = target(context, topic, data.index());
                if (target.partition == null || !target.partition.appends().mayWait()) {
                    produce(context, request, target, data.records(), answer, operation, permissions);
                    continue;
                }
                Records records = copy(data.records());
                waiting = waiting == null ? new WaitingProduce(loop) : waiting;
                waiting.add(target.partition.appends(), () -> {
                    Target now = target(context, topic, data.index());
                    produce(context, request, now, records, answer, operation, permissions);
                    context.onDiskWaitEnded();
                });
            }
        }
        if (waiting == null) {
            end(request, operation);
        } else {
            waiting.then(() -> end(request, operation));
        }
    }

    /** The frame is released before a slow disk is ready. Unlike a retained one, a copy cannot leak if the node ends meanwhile. */
    private static @Nullable Records copy(@Nullable Records records) {
        try {
            return records == null ? null : new BufferRecords(Unpooled.copiedBuffer(records.toByteBuf()));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot copy the records of a request", e);
        }
    }

    private static void end(ProduceRequest request, ProduceOperation operation) {
        short acks = request.acks();
        if (acks == ACKS_ALL) {
            operation.answerWhenCommitted(request.timeoutMs());
        } else if (acks == ACKS_LEADER) {
            operation.answer();
        } else {
            operation.endUnanswered();
        }
    }

    private static void produce(
            RequestContext context,
            ProduceRequest request,
            Target target,
            @Nullable Records records,
            ProduceResponse.PartitionProduceResponse answer,
            ProduceOperation operation,
            Map<TopicPartition, AppendPermission> permissions) {
        TopicPartition name = target.name;
        HostedPartition partition = target.partition;
        if (name == null) {
            answer.setErrorCode(target.error.code());
            return;
        }
        if (partition == null) {
            operation.fail(answer, name, target.error, null);
            return;
        }
        // Only coordinators write to internal topics, and the admin client of tools that repair them.
        if (InternalTopics.contains(name.topic()) && !ADMIN_CLIENT_ID.equals(context.clientId())) {
            operation.fail(
                    answer,
                    name,
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "Topic " + name.topic() + " is internal; clients cannot write to it");
            return;
        }
        if (request.transactionalId() != null && partition.isLeader() && !permissions.containsKey(name)) {
            // This node became the leader while other partitions were verified. No marker would end these records.
            operation.fail(answer, name, ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
            return;
        }
        AppendPermission permission =
                permissions.getOrDefault(name, AppendPermission.UNVERIFIED).forProduce();
        if (permission.error() != ErrorCode.NONE) {
            operation.fail(answer, name, permission.error(), permission.message());
            return;
        }
        append(context, request, partition, permission, records, answer, operation);
    }

    /** Finds the replica that the records are for. */
    private Target target(RequestContext context, ProduceRequest.TopicProduceData topic, int index) {
        boolean usesTopicIds = context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS;
        TopicImage known = usesTopicIds ? partitions.image().topics().topic(topic.topicId()) : null;
        if (usesTopicIds && known == null) {
            return new Target(null, null, ErrorCode.UNKNOWN_TOPIC_ID);
        }
        TopicPartition name = new TopicPartition(known == null ? topic.name() : known.name(), index);
        PartitionLookup lookup = partitions.find(name);
        HostedPartition partition = lookup.partition();
        boolean isOfOtherTopic =
                known != null && partition != null && !partition.id().topicId().equals(known.id());
        return isOfOtherTopic
                ? new Target(name, null, ErrorCode.UNKNOWN_TOPIC_ID)
                : new Target(name, partition, lookup.error());
    }

    /** A partition of a request. Name and replica are null if they do not exist; the error then says why. */
    private record Target(
            @Nullable TopicPartition name, @Nullable HostedPartition partition, ErrorCode error) {}

    private static void append(
            RequestContext context,
            ProduceRequest request,
            HostedPartition partition,
            AppendPermission permission,
            @Nullable Records records,
            ProduceResponse.PartitionProduceResponse answer,
            ProduceOperation operation) {
        TopicPartition name = partition.topicPartition();
        try {
            ByteBuf batches = records == null ? null : records.toByteBuf();
            Fault fault = batches == null
                    ? Fault.NO_BATCH
                    : Fault.of(batches, context.apiVersion(), request.transactionalId() != null);
            if (fault != null || batches == null) {
                Fault told = fault == null ? Fault.NO_BATCH : fault;
                operation.fail(answer, name, told.error(), told.message());
                return;
            }
            int leaderEpoch = partition.leaderEpoch();
            AppendTerms terms = AppendTerms.guarded(AppendOrigin.CLIENT, permission.guard());
            LocalAppend outcome = partition.leaderLog().append(batches, -1, terms, request.acks() == ACKS_ALL);
            if (outcome instanceof LocalAppend.Appended appended) {
                operation.succeed(answer, partition, leaderEpoch, appended);
            } else if (outcome instanceof LocalAppend.Refused refused) {
                operation.fail(answer, name, refused.error(), refused.message());
                answer.setRecordErrors(recordErrors(refused.recordErrors()));
                if (tellsLogStartOffset(refused.error())) {
                    answer.setLogStartOffset(partition.logStartOffset());
                }
            }
        } catch (IOException e) {
            operation.fail(answer, name, ErrorCode.KAFKA_STORAGE_ERROR, e.getMessage());
        }
    }

    private static boolean tellsLogStartOffset(ErrorCode error) {
        return switch (error) {
            case CORRUPT_MESSAGE,
                    MESSAGE_TOO_LARGE,
                    RECORD_LIST_TOO_LARGE,
                    NOT_LEADER_OR_FOLLOWER,
                    KAFKA_STORAGE_ERROR -> false;
            default -> true;
        };
    }

    private static List<ProduceResponse.BatchIndexAndErrorMessage> recordErrors(List<RecordError> errors) {
        List<ProduceResponse.BatchIndexAndErrorMessage> told = new ArrayList<>();
        for (RecordError error : errors) {
            told.add(new ProduceResponse.BatchIndexAndErrorMessage()
                    .setBatchIndex(error.batchIndex())
                    .setBatchIndexErrorMessage(error.message()));
        }
        return told;
    }

    @Override
    public boolean hasResponse(ProduceRequest request) {
        return request.acks() != ACKS_NONE;
    }

    @Override
    public ProduceResponse errorResponse(ProduceRequest request, short version, ErrorCode error) {
        ProduceResponse response = new ProduceResponse();
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            ProduceResponse.TopicProduceResponse answers = new ProduceResponse.TopicProduceResponse()
                    .setName(topic.name())
                    .setTopicId(topic.topicId());
            for (ProduceRequest.PartitionProduceData data : topic.partitionData()) {
                answers.partitionResponses()
                        .add(ProduceOperation.newAnswer(data.index()).setErrorCode(error.code()));
            }
            response.responses().add(answers);
        }
        return response;
    }

    /**
     * An error in the records of a partition that is found before they reach the log.
     *
     * @param error the error code for the client
     * @param message the error message for the client
     */
    private record Fault(ErrorCode error, String message) {
        private static final Fault NO_BATCH = new Fault(
                ErrorCode.INVALID_RECORD, "There is no record batch; expected exactly one for each partition");

        private static @Nullable Fault of(ByteBuf batches, short version, boolean hasTransactionalId) {
            RecordBatch batch;
            try {
                batch = ProduceValidator.onlyBatch(batches);
            } catch (RecordsRejectedException e) {
                return new Fault(e.errorCode(), String.valueOf(e.getMessage()));
            }
            if (batch.isTransactional() && !hasTransactionalId) {
                return new Fault(
                        ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                        "The batch is transactional and the request has no transactional id");
            }
            if (version < FIRST_VERSION_WITH_ZSTD && batch.isCompressedWith(CompressionType.ZSTD)) {
                return new Fault(
                        ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                        "Produce version " + version + " may not carry zstd; use version " + FIRST_VERSION_WITH_ZSTD
                                + " or later");
            }
            return null;
        }
    }
}
