package io.tidemark.broker.tiering;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.log.remote.RemoteSegments;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.TopicIdPartition;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Reads and writes one partition of {@code __remote_log_metadata} with the requests of an ordinary client. */
final class MetadataPartition {
    private static final NodeLog LOG = NodeLog.of(MetadataPartition.class);
    private static final int BACKOFF_MS = 50;
    private static final int MAX_WAIT_MS = 2_000;
    private static final int MAX_BYTES = 1024 * 1024;
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final int CONSUMER = -1;
    private static final int NO_SESSION = -1;
    private static final short ALL_REPLICAS = -1;

    private final TopicIdPartition id;
    private final NodeDoors doors;
    private final Runnable onChanged;
    private final LeaderLink reads;
    private final LeaderLink writes;
    private final RemoteSegments segments = new RemoteSegments();
    private int leaderEpoch;
    private long nextOffset;
    private long readyOffset = Long.MAX_VALUE;
    private boolean isClosed;

    MetadataPartition(TopicIdPartition id, NodeDoors doors, Runnable onChanged) {
        this.id = id;
        this.doors = doors;
        this.onChanged = onChanged;
        this.reads = new LeaderLink(doors.peers());
        this.writes = new LeaderLink(doors.peers());
    }

    void onImage(MetadataImage image, String listener) {
        PartitionRegistration registration = image.topics().partition(id.topicPartition());
        if (registration != null) {
            Endpoint leader = image.cluster().liveEndpoint(registration.leader(), listener);
            leaderEpoch = registration.leaderEpoch();
            reads.onLeader(leader);
            writes.onLeader(leader);
        }
    }

    /** Returns whether all records are read that were committed when the reading began. */
    boolean isReady() {
        return !isClosed && nextOffset >= readyOffset;
    }

    List<RemoteSegment> segmentsOf(TopicIdPartition partition) {
        return segments.of(partition);
    }

    void close() {
        isClosed = true;
        reads.onLeader(null);
        writes.onLeader(null);
    }

    /** Reads until this object is closed. */
    void read() {
        if (readyOffset == Long.MAX_VALUE) {
            // The high watermark in a fetch response may be too low after an election; this offset is not (KIP-207).
            listOffset(LATEST, offset -> readyOffset = offset);
            return;
        }
        FetchRequest.FetchPartition partition = new FetchRequest.FetchPartition()
                .setPartition(id.partition())
                .setCurrentLeaderEpoch(leaderEpoch)
                .setFetchOffset(nextOffset)
                .setPartitionMaxBytes(MAX_BYTES);
        FetchRequest request = new FetchRequest()
                .setMaxWaitMs(MAX_WAIT_MS)
                .setMinBytes(1)
                .setMaxBytes(MAX_BYTES)
                .setSessionEpoch(NO_SESSION)
                .setTopics(List.of(
                        new FetchRequest.FetchTopic().setTopicId(id.topicId()).setPartitions(List.of(partition))));
        reads.send(request, response -> onFetched((FetchResponse) response), this::retry);
    }

    private void listOffset(long timestamp, LongConsumer found) {
        ListOffsetsRequest.ListOffsetsPartition partition = new ListOffsetsRequest.ListOffsetsPartition()
                .setPartitionIndex(id.partition())
                .setCurrentLeaderEpoch(leaderEpoch)
                .setTimestamp(timestamp);
        ListOffsetsRequest request = new ListOffsetsRequest()
                .setReplicaId(CONSUMER)
                .setTopics(List.of(new ListOffsetsRequest.ListOffsetsTopic()
                        .setName(id.topic())
                        .setPartitions(List.of(partition))));
        reads.send(
                request,
                response -> {
                    var answer = ((ListOffsetsResponse) response)
                            .topics()
                            .getFirst()
                            .partitions()
                            .getFirst();
                    if (answer.errorCode() == ErrorCode.NONE.code()) {
                        found.accept(answer.offset());
                        onChanged.run();
                        read();
                    } else {
                        retry(ErrorCode.forCode(answer.errorCode()).name());
                    }
                },
                this::retry);
    }

    private void onFetched(FetchResponse response) {
        FetchResponse.PartitionData data = response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElse(null);
        ErrorCode error = ErrorCode.forCode(data == null ? response.errorCode() : data.errorCode());
        Records records = data == null ? null : data.records();
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            listOffset(EARLIEST, offset -> {
                nextOffset = offset;
                readyOffset = Long.MAX_VALUE;
            });
        } else if (error != ErrorCode.NONE || records == null) {
            retry(error.name());
        } else {
            try {
                RecordBatches.of(records.toByteBuf()).forEach(this::replay);
            } catch (IOException | CorruptBatchException e) {
                retry(e.toString());
                return;
            }
            if (records.sizeInBytes() > 0) {
                onChanged.run();
            }
            read();
        }
    }

    private void replay(RecordBatch batch) {
        if (!batch.isValid()) {
            throw new CorruptBatchException("The batch at offset " + batch.baseOffset() + " has a wrong checksum");
        }
        for (LogRecord record : batch.records()) {
            try {
                segments.replay(Objects.requireNonNullElse(record.value(), Unpooled.EMPTY_BUFFER));
            } catch (InvalidMessageException e) {
                LOG.warn("Ignoring offset {} of {}: {}", record.offset(), id.topicPartition(), e.getMessage());
            }
        }
        nextOffset = batch.nextOffset();
    }

    private void retry(String problem) {
        if (!isClosed) {
            LOG.debug("Cannot read {}: {}", id.topicPartition(), problem);
            doors.loop().scheduleTimeout(BACKOFF_MS, this::read);
        }
    }

    /** Stores the state of a segment. If the result fails, the record may be committed nevertheless. */
    CompletableFuture<RemoteSegment> write(RemoteSegment segment) {
        byte[] value = RemoteSegments.recordOf(segment);
        RecordBatchBuilder batch = new RecordBatchBuilder();
        batch.add(doors.clock().wallTimeMs(), null, value, List.of());
        ProduceRequest.PartitionProduceData data = new ProduceRequest.PartitionProduceData()
                .setIndex(id.partition())
                .setRecords(new BufferRecords(batch.build()));
        ProduceRequest request = new ProduceRequest()
                .setAcks(ALL_REPLICAS)
                .setTimeoutMs(LeaderLink.TIMEOUT_MS)
                .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                        .setName(id.topic())
                        .setTopicId(id.topicId())
                        .setPartitionData(List.of(data))));
        CompletableFuture<RemoteSegment> written = new CompletableFuture<>();
        Consumer<String> onFailure = problem -> written.completeExceptionally(
                new IOException("Cannot write to " + id.topicPartition() + ": " + problem));
        writes.send(
                request,
                response -> {
                    ErrorCode error = ErrorCode.forCode(((ProduceResponse) response)
                            .responses()
                            .getFirst()
                            .partitionResponses()
                            .getFirst()
                            .errorCode());
                    if (error == ErrorCode.NONE) {
                        segments.replay(Unpooled.wrappedBuffer(value));
                        written.complete(segment);
                    } else {
                        onFailure.accept(error.name());
                    }
                },
                onFailure);
        return written;
    }
}
