package io.tidemark.broker.share.deadletter;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.controller.EffectiveConfigs;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.transport.Peers;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes given up records to the dead-letter queues of their groups. A missing queue is created first if allowed. */
public final class DeadLetterQueues {
    private static final NodeLog LOG = NodeLog.of(DeadLetterQueues.class);
    private static final String PURPOSE = "dead-letter-queue";
    private static final short ALL_REPLICAS = -1;
    private static final int RECORD_OVERHEAD_BYTES = 40;
    private static final int HEADER_OVERHEAD_BYTES = 10;
    private static final int REQUEST_TIMEOUT_MS = 30_000;
    private static final long FIRST_BACKOFF_MS = 50;
    private static final long MAX_BACKOFF_MS = 5_000;

    /** The time for all attempts. Apache Kafka makes five, with pauses from 1 s on. */
    private static final long PATIENCE_MS = 30_000;

    private final Supplier<MetadataImage> image;
    private final DeadLetterTopics topics;
    private final Consumer<String> topicCreation;
    private final Peers peers;
    private final String listener;
    private final Loop loop;
    private final Clock clock;
    private final Map<String, Peer> links = new TreeMap<>();
    private boolean isClosed;

    /** Reads the original records of a partition. */
    @FunctionalInterface
    public interface RecordSource {
        /**
         * Returns the committed record at an offset, or null if the log no longer has it.
         *
         * @throws IOException if the log cannot be read
         */
        @Nullable
        LogRecord read(long offset) throws IOException;
    }

    /**
     * Creates the writer of a node.
     *
     * @param topicCreation starts to create a dead-letter queue with the given name
     * @param listener the name of the listener for connections between brokers
     */
    public DeadLetterQueues(
            Supplier<MetadataImage> image,
            EffectiveConfigs configs,
            Consumer<String> topicCreation,
            Peers peers,
            String listener,
            Loop loop,
            Clock clock) {
        this.image = image;
        this.topics = new DeadLetterTopics(configs);
        this.topicCreation = topicCreation;
        this.peers = peers;
        this.listener = listener;
        this.loop = loop;
        this.clock = clock;
    }

    /**
     * Writes records to the dead-letter queue of their group.
     *
     * @param done called once, when the queue has all records or cannot be written
     */
    public void write(GivenUpRecords records, RecordSource source, Runnable done) {
        new Writing(records, source, done).attempt();
    }

    /** Closes the links. Records that are not written yet are written by the next leader. */
    public void close() {
        isClosed = true;
        links.values().forEach(Peer::close);
        links.clear();
    }

    /** The records of one call, which are written in batches of the size that the queue accepts. */
    private final class Writing {
        private final GivenUpRecords records;
        private final RecordSource source;
        private final Runnable done;
        private final long sinceMs = clock.elapsedMs();
        private long nextOffset;
        private long backoffMs = FIRST_BACKOFF_MS;

        Writing(GivenUpRecords records, RecordSource source, Runnable done) {
            this.records = records;
            this.source = source;
            this.done = done;
            this.nextOffset = records.letters().firstOffset();
        }

        void attempt() {
            if (isClosed) {
                return;
            }
            MetadataImage now = image.get();
            DeadLetterTopics.Queue queue = topics.of(records.groupId(), now);
            TopicImage topic = now.topics().topic(queue.topic());
            if (!queue.obstacle().isEmpty()) {
                giveUp(queue.obstacle());
            } else if (topic == null) {
                topicCreation.accept(queue.topic());
                retry("topic " + queue.topic() + " was not created in time");
            } else {
                int number =
                        records.partition().partition() % topic.partitions().size();
                PartitionRegistration partition = topic.partition(number);
                Endpoint leader = partition == null ? null : now.cluster().liveEndpoint(partition.leader(), listener);
                if (leader == null) {
                    retry("partition " + number + " of " + queue.topic() + " has no leader");
                } else {
                    send(leader, topic, number, queue.copiesRecords());
                }
            }
        }

        private void send(Endpoint leader, TopicImage topic, int partition, boolean copiesRecords) {
            RecordBatchBuilder batch = new RecordBatchBuilder();
            long endOffset = fill(batch, topics.maxMessageBytes(topic.name(), image.get()), copiesRecords);
            ProduceRequest.TopicProduceData data = new ProduceRequest.TopicProduceData()
                    .setName(topic.name())
                    .setTopicId(topic.id())
                    .setPartitionData(new ArrayList<>(List.of(new ProduceRequest.PartitionProduceData()
                            .setIndex(partition)
                            .setRecords(new BufferRecords(batch.build())))));
            ProduceRequest request = new ProduceRequest()
                    .setAcks(ALL_REPLICAS)
                    .setTimeoutMs(REQUEST_TIMEOUT_MS)
                    .setTopicData(new ArrayList<>(List.of(data)));
            Peer link = links.computeIfAbsent(
                    leader.toString(), address -> peers.open(leader.host(), leader.port(), PURPOSE));
            link.send(request, REQUEST_TIMEOUT_MS, new Peer.Reply() {
                @Override
                public void onResponse(ApiMessage response) {
                    onProduced(errorOf((ProduceResponse) response), endOffset);
                }

                @Override
                public void onFailure(IOException cause) {
                    retry(String.valueOf(cause.getMessage()));
                }
            });
        }

        /** Adds records until the batch is full, at least one. Returns the offset after the last one. */
        private long fill(RecordBatchBuilder batch, int maxBytes, boolean copiesRecords) {
            long offset = nextOffset;
            while (offset <= records.letters().lastOffset()) {
                LogRecord original = copiesRecords ? original(offset) : null;
                byte[] key = original == null ? null : bytes(original.key());
                byte[] value = original == null ? null : bytes(original.value());
                List<LogRecord.Header> headers = records.headers(offset);
                int size = maxSize(key, value, headers);
                if (batch.recordCount() > 0 && batch.sizeInBytes() + size > maxBytes) {
                    break;
                }
                boolean fits = batch.sizeInBytes() + size <= maxBytes;
                batch.add(clock.wallTimeMs(), fits ? key : null, fits ? value : null, headers);
                offset++;
            }
            return offset;
        }

        private @Nullable LogRecord original(long offset) {
            try {
                return source.read(offset);
            } catch (IOException e) {
                LOG.warn("Cannot copy offset {} to the dead-letter queue; only its headers are written", offset, e);
                return null;
            }
        }

        private void onProduced(ErrorCode error, long endOffset) {
            switch (error) {
                case NONE -> {
                    nextOffset = endOffset;
                    if (endOffset > records.letters().lastOffset()) {
                        done.run();
                    } else {
                        attempt();
                    }
                }
                case NOT_LEADER_OR_FOLLOWER -> retry("the leader of the queue has changed");
                default -> giveUp("the leader of the queue has answered " + error);
            }
        }

        private void retry(String problem) {
            if (clock.elapsedMs() - sinceMs > PATIENCE_MS) {
                giveUp(problem);
                return;
            }
            loop.scheduleTimeout(backoffMs, this::attempt);
            backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
        }

        private void giveUp(String problem) {
            LOG.warn("Cannot write {} to the dead-letter queue, and archives them: {}", records, problem);
            done.run();
        }
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuf buffer) {
        return buffer == null ? null : ByteBufUtil.getBytes(buffer);
    }

    /** Returns an upper limit for the size of a record in a batch. */
    private static int maxSize(byte @Nullable [] key, byte @Nullable [] value, List<LogRecord.Header> headers) {
        int size = RECORD_OVERHEAD_BYTES + (key == null ? 0 : key.length) + (value == null ? 0 : value.length);
        for (LogRecord.Header header : headers) {
            byte[] headerValue = header.value();
            size += HEADER_OVERHEAD_BYTES + header.key().length() + (headerValue == null ? 0 : headerValue.length);
        }
        return size;
    }

    private static ErrorCode errorOf(ProduceResponse response) {
        return ErrorCode.forCode(
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }
}
