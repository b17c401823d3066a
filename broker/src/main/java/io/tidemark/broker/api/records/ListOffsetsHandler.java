package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.log.TimestampedOffset;
import io.tidemark.broker.partition.EpochFence;
import io.tidemark.broker.partition.LeaderPartition;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.replication.PartitionLookup;
import io.tidemark.broker.replication.RemoteTier;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles ListOffsets requests: looks up the first offset, the last offset, or the offset of a timestamp.
 *
 * <p>The end of the log depends on the reader: for a consumer it is the high watermark, or the last stable offset with
 * read_committed; for a replica it is the log end offset. After an election, the leader does not return the latest
 * offset until the high watermark has reached the start of its epoch, because the offset could otherwise go backwards
 * (KIP-207). A replica gets it at once, since the high watermark may be waiting for that replica.
 */
public final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequest> {
    private static final NodeLog LOG = NodeLog.of(ListOffsetsHandler.class);

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    private static final int CONSUMER_REPLICA_ID = -1;
    private static final int DEBUGGING_REPLICA_ID = -2;
    private static final byte READ_COMMITTED = 1;
    private static final short FIRST_VERSION_WITH_LEADER_EPOCH = 4;
    private static final short FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE = 5;

    private final HostedPartitions partitions;

    public ListOffsetsHandler(HostedPartitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.LIST_OFFSETS;
    }

    @Override
    public void handle(RequestContext context, ListOffsetsRequest request) {
        ListOffsetsResponse response = new ListOffsetsResponse();
        Set<TopicPartition> twice = askedTwice(request);
        Set<TopicPartition> answered = new HashSet<>();
        Lookups lookups = new Lookups(context, response);
        for (ListOffsetsRequest.ListOffsetsTopic topic : request.topics()) {
            ListOffsetsResponse.ListOffsetsTopicResponse answers =
                    new ListOffsetsResponse.ListOffsetsTopicResponse().setName(topic.name());
            for (ListOffsetsRequest.ListOffsetsPartition asked : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), asked.partitionIndex());
                if (!answered.add(name)) {
                    continue;
                }
                Consumer<Outcome> done = lookups.add(answers, asked.partitionIndex());
                Outcome outcome = twice.contains(name)
                        ? Outcome.failed(ErrorCode.INVALID_REQUEST)
                        : outcome(request, name, asked, context.apiVersion(), done);
                if (outcome != null) {
                    done.accept(outcome);
                }
            }
            if (!answers.partitions().isEmpty()) {
                response.topics().add(answers);
            }
        }
        lookups.countDown();
    }

    private static Set<TopicPartition> askedTwice(ListOffsetsRequest request) {
        Set<TopicPartition> once = new HashSet<>();
        Set<TopicPartition> twice = new HashSet<>();
        for (ListOffsetsRequest.ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsRequest.ListOffsetsPartition asked : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), asked.partitionIndex());
                if (!once.add(name)) {
                    twice.add(name);
                }
            }
        }
        return twice;
    }

    /** Returns null if remote storage has to be searched. {@code later} then gets the outcome. */
    private @Nullable Outcome outcome(
            ListOffsetsRequest request,
            TopicPartition name,
            ListOffsetsRequest.ListOffsetsPartition asked,
            short version,
            Consumer<Outcome> later) {
        if (!isServed(asked.timestamp(), version)) {
            return Outcome.failed(ErrorCode.UNSUPPORTED_VERSION);
        }
        PartitionLookup lookup = partitions.find(name);
        HostedPartition partition = lookup.partition();
        if (partition == null) {
            return Outcome.failed(lookup.error());
        }
        ErrorCode error = request.replicaId() == DEBUGGING_REPLICA_ID
                ? EpochFence.check(asked.currentLeaderEpoch(), partition.leaderEpoch())
                : partition.checkLeader(asked.currentLeaderEpoch());
        if (error != ErrorCode.NONE) {
            return Outcome.failed(error);
        }
        if (asked.timestamp() == LATEST && request.replicaId() != CONSUMER_REPLICA_ID) {
            return Outcome.found(-1, partition.logEndOffset(), partition.leaderEpoch());
        }
        ErrorCode notYet = version >= FIRST_VERSION_WITH_OFFSET_NOT_AVAILABLE
                ? ErrorCode.OFFSET_NOT_AVAILABLE
                : ErrorCode.LEADER_NOT_AVAILABLE;
        if (asked.timestamp() >= 0 && partition.log().localStartOffset() > partition.logStartOffset()) {
            RemoteTier remote = partition.remote();
            if (remote == null) {
                return Outcome.failed(ErrorCode.REPLICA_NOT_AVAILABLE);
            }
            remote.offsetForTimestamp(
                    asked.timestamp(),
                    request.timeoutMs(),
                    (failure, found) -> later.accept(
                            failure == ErrorCode.NONE
                                    ? visible(partition, found.orElse(null), endOf(partition, request), notYet)
                                    : Outcome.failed(failure)));
            return null;
        }
        try {
            return lookUp(partition, asked.timestamp(), endOf(partition, request), notYet);
        } catch (CorruptBatchException e) {
            LOG.error(
                    "Cannot look up timestamp {} in {}, which is damaged: {}", asked.timestamp(), name, e.getMessage());
            return Outcome.failed(ErrorCode.CORRUPT_MESSAGE);
        } catch (IOException e) {
            LOG.error("Cannot look up timestamp {} in {}: {}", asked.timestamp(), name, e.getMessage());
            return Outcome.failed(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    private static boolean isServed(long timestamp, short version) {
        if (timestamp >= EARLIEST) {
            return true;
        }
        if (timestamp == MAX_TIMESTAMP) {
            return version >= 7;
        }
        if (timestamp == EARLIEST_LOCAL) {
            return version >= 8;
        }
        if (timestamp == LATEST_TIERED) {
            return version >= 9;
        }
        return timestamp == EARLIEST_PENDING_UPLOAD && version >= 11;
    }

    private static long endOf(HostedPartition partition, ListOffsetsRequest request) {
        if (request.replicaId() != CONSUMER_REPLICA_ID) {
            return partition.logEndOffset();
        }
        return request.isolationLevel() == READ_COMMITTED ? partition.lastStableOffset() : partition.highWatermark();
    }

    private static Outcome lookUp(HostedPartition partition, long timestamp, long endOffset, ErrorCode notYet)
            throws IOException {
        PartitionLog log = partition.log();
        boolean isEndKnown = isEndKnown(partition);
        if (timestamp == LATEST) {
            return isEndKnown ? Outcome.found(-1, endOffset, partition.leaderEpoch()) : Outcome.failed(notYet);
        }
        if (timestamp == EARLIEST || timestamp == EARLIEST_LOCAL) {
            return Outcome.at(log, timestamp == EARLIEST ? log.logStartOffset() : log.localStartOffset());
        }
        if (timestamp == LATEST_TIERED || timestamp == EARLIEST_PENDING_UPLOAD) {
            return log.config().tiered() ? tieredEnd(partition, timestamp) : Outcome.NOTHING;
        }
        TimestampedOffset found = timestamp == MAX_TIMESTAMP
                ? log.reader().maxTimestampOffset()
                : log.reader().offsetForTimestamp(timestamp);
        return visible(partition, found, endOffset, notYet);
    }

    /** Looks up the last offset in remote storage (KIP-1005), or the first one that is still to be copied (KIP-1023). */
    private static Outcome tieredEnd(HostedPartition partition, long timestamp) {
        PartitionLog log = partition.log();
        RemoteTier remote = partition.remote();
        long endOffset = remote == null ? -1 : remote.endOffset();
        if (endOffset >= 0) {
            return Outcome.at(log, timestamp == LATEST_TIERED ? endOffset - 1 : endOffset);
        }
        return timestamp == EARLIEST_PENDING_UPLOAD && log.localStartOffset() == log.logStartOffset()
                ? Outcome.at(log, log.logStartOffset())
                : Outcome.NOTHING;
    }

    private static boolean isEndKnown(HostedPartition partition) {
        LeaderPartition leader = partition.leader();
        return leader == null || leader.isLatestOffsetAvailable();
    }

    private static Outcome visible(
            HostedPartition partition, @Nullable TimestampedOffset found, long endOffset, ErrorCode notYet) {
        if (found != null && found.offset() < endOffset) {
            return Outcome.found(found.timestamp(), found.offset(), found.leaderEpoch());
        }
        return isEndKnown(partition) ? Outcome.NOTHING : Outcome.failed(notYet);
    }

    @Override
    public ListOffsetsResponse errorResponse(ListOffsetsRequest request, short version, ErrorCode error) {
        ListOffsetsResponse response = new ListOffsetsResponse();
        for (ListOffsetsRequest.ListOffsetsTopic topic : request.topics()) {
            ListOffsetsResponse.ListOffsetsTopicResponse answers =
                    new ListOffsetsResponse.ListOffsetsTopicResponse().setName(topic.name());
            for (ListOffsetsRequest.ListOffsetsPartition asked : topic.partitions()) {
                answers.partitions().add(Outcome.failed(error).toAnswer(asked.partitionIndex(), version));
            }
            response.topics().add(answers);
        }
        return response;
    }

    /** Sends the response when every partition has its outcome. */
    private static final class Lookups {
        private final RequestContext context;
        private final ListOffsetsResponse response;

        /** The missing outcomes, and one more until all partitions are added. */
        private int missing = 1;

        Lookups(RequestContext context, ListOffsetsResponse response) {
            this.context = context;
            this.response = response;
        }

        Consumer<Outcome> add(ListOffsetsResponse.ListOffsetsTopicResponse topic, int partition) {
            int place = topic.partitions().size();
            topic.partitions().add(Outcome.NOTHING.toAnswer(partition, context.apiVersion()));
            missing++;
            return outcome -> {
                topic.partitions().set(place, outcome.toAnswer(partition, context.apiVersion()));
                countDown();
            };
        }

        void countDown() {
            if (--missing == 0) {
                context.respond(response);
            }
        }
    }

    private record Outcome(ErrorCode error, long timestamp, long offset, int leaderEpoch) {
        private static final Outcome NOTHING = new Outcome(ErrorCode.NONE, -1, -1, -1);

        private static Outcome failed(ErrorCode error) {
            return new Outcome(error, -1, -1, -1);
        }

        private static Outcome at(PartitionLog log, long offset) {
            return found(-1, offset, log.epochForOffset(offset).orElse(-1));
        }

        private static Outcome found(long timestamp, long offset, int leaderEpoch) {
            return new Outcome(ErrorCode.NONE, timestamp, offset, leaderEpoch);
        }

        private ListOffsetsResponse.ListOffsetsPartitionResponse toAnswer(int partition, short version) {
            return new ListOffsetsResponse.ListOffsetsPartitionResponse()
                    .setPartitionIndex(partition)
                    .setErrorCode(error.code())
                    .setTimestamp(timestamp)
                    .setOffset(offset)
                    .setLeaderEpoch(version >= FIRST_VERSION_WITH_LEADER_EPOCH ? leaderEpoch : -1);
        }
    }
}
