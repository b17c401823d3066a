package io.tidemark.broker.api.records;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.fetch.FetchContext;
import io.tidemark.broker.fetch.FetchItem;
import io.tidemark.broker.fetch.FetchSessions;
import io.tidemark.broker.fetch.FetchedPartition;
import io.tidemark.broker.partition.LeaderEpochEnd;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.purgatory.DelayedOperation;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.replication.LeaderThrottle;
import io.tidemark.broker.replication.PartitionLookup;
import io.tidemark.broker.replication.PartitionRead;
import io.tidemark.broker.replication.ReadReplicas;
import io.tidemark.broker.replication.Reader;
import io.tidemark.broker.replication.SendWait;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A fetch request in progress: reads records, waits until there are enough of them, and reads again. */
final class FetchOperation implements DelayedOperation {
    private static final short FIRST_VERSION_WITH_LEADER_HINTS = 16;
    private static final short FIRST_VERSION_WITH_DIVERGENCE = 12;

    private final HostedPartitions partitions;
    private final Clock clock;
    private final RequestContext context;
    private final FetchContext fetch;
    private final FetchParams params;
    private final Reader reader;
    private final ReadReplicas readReplicas;
    private final LeaderThrottle throttle;
    private final List<FetchItem> remoteItems = new ArrayList<>();
    private final Map<FetchItem, ErrorCode> refused = new HashMap<>();
    private boolean isDone;
    /** True once the fetch waits for records. As in Kafka, its later reads do not count as local time. */
    private boolean isParked;
    /** True if the client has sent another request, which is served after the response to this fetch. */
    private boolean isOvertaken;

    FetchOperation(
            HostedPartitions partitions,
            ReadReplicas readReplicas,
            Clock clock,
            RequestContext context,
            FetchContext fetch,
            FetchParams params) {
        this.partitions = partitions;
        this.clock = clock;
        this.context = context;
        this.fetch = fetch;
        this.params = params;
        this.reader = params.reader();
        this.readReplicas = readReplicas;
        this.throttle = partitions.leaderThrottle();
    }

    void start(long maxWaitMs) {
        if (partitions.hasSlowWrites()
                && awaitsNewEpoch(() -> {
                    context.onDiskWaitEnded();
                    start(maxWaitMs);
                })) {
            return;
        }
        List<TopicPartition> keys = new ArrayList<>();
        for (FetchItem item : fetch.items()) {
            Found found = find(item);
            if (found.partition() != null) {
                keys.add(found.partition().topicPartition());
                if (found.partition().reader().isRemote(item)) {
                    remoteItems.add(item);
                }
                if (reader instanceof Reader.Follower follower) {
                    ErrorCode error = found.partition().leaderLog().onFollowerFetch(follower, item);
                    if (error != ErrorCode.NONE) {
                        refused.put(item, error);
                    }
                }
            }
        }
        boolean hasNothingToWaitFor = fetch.items().isEmpty();
        partitions.waiting().completeOrWatch(this, keys, hasNothingToWaitFor ? 0 : maxWaitMs);
        isParked = !isDone;
        if (isParked && reader instanceof Reader.Consumer) {
            context.onNextRequest(next -> {
                if (!isDone && !isOrdinaryFetch(next)) {
                    isOvertaken = true;
                    partitions.waiting().onEvent(keys.getFirst());
                }
            });
        }
    }

    /** Returns true if a slow append holds back a new leader epoch of a partition. The task then runs after that change. */
    private boolean awaitsNewEpoch(Runnable task) {
        for (FetchItem item : fetch.items()) {
            HostedPartition partition = find(item).partition();
            if (partition != null && partition.appends().holdsUntilNewEpoch(task)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a request is a fetch that keeps its session open. Any other request, such as the one that closes
     * the fetch session, ends the wait: its client no longer waits for records. A client that sends several fetches at
     * once does.
     */
    private static boolean isOrdinaryFetch(ByteBuf frame) {
        try {
            if (RequestFrames.apiKey(frame) != ApiKey.FETCH) {
                return false;
            }
            MessageReader in = new MessageReader(frame.slice());
            short version = RequestFrames.readHeader(in).requestApiVersion();
            return RequestFrames.readBody(in, ApiKey.FETCH, version) instanceof FetchRequest next
                    && !FetchSessions.isClosing(next);
        } catch (InvalidMessageException e) {
            // The frame is refused when its turn comes.
            return false;
        }
    }

    @Override
    public boolean isReady() {
        if (!context.isConnectionOpen() || !refused.isEmpty()) {
            return true;
        }
        if (params.minBytes() <= 0 || isOvertaken) {
            return true;
        }
        if (awaitsRemote()) {
            return false;
        }
        boolean hasRecords = false;
        for (FetchItem item : fetch.items()) {
            Found found = find(item);
            HostedPartition partition = found.partition();
            if (partition == null) {
                return true;
            }
            if (preferredReplica(partition, item) != ReadReplicas.HERE
                    || partition.reader().hasUpdateWithoutRecords(reader, item)
                    || hasNewLogStart(partition, item)) {
                return true;
            }
            hasRecords = hasRecords
                    || (!throttle.holdsBack(partition, reader)
                            && partition.reader().hasRecordsFor(reader, item));
        }
        return hasRecords && (params.minBytes() == 1 || hasEnough());
    }

    private boolean hasNewLogStart(HostedPartition partition, FetchItem item) {
        return reader instanceof Reader.Follower
                && item.logStartOffset() >= 0
                && partition.logStartOffset() > item.logStartOffset()
                && partition.logStartOffset() != fetch.toldLogStartOffset(item);
    }

    /** Loads the remote records of all partitions at the same time, and returns whether some are still missing. */
    private boolean awaitsRemote() {
        boolean awaits = false;
        for (FetchItem item : remoteItems) {
            HostedPartition partition = find(item).partition();
            if (partition != null && preferredReplica(partition, item) == ReadReplicas.HERE) {
                awaits |= partition.reader().awaitsRemote(reader, item);
            }
        }
        return awaits;
    }

    private boolean hasEnough() {
        long bytes = 0;
        for (FetchItem item : fetch.items()) {
            HostedPartition partition = find(item).partition();
            if (partition != null && !throttle.holdsBack(partition, reader)) {
                bytes += partition
                        .reader()
                        .read(reader, item, item.maxBytes(), true)
                        .sizeInBytes();
            }
            if (bytes >= params.minBytes()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onComplete(boolean isExpired) {
        isDone = true;
        if (partitions.hasSlowWrites() && awaitsNewEpoch(() -> onComplete(isExpired))) {
            return;
        }
        LeaderHints hints = new LeaderHints(partitions::image, context.listenerName());
        List<FetchedPartition> fetched = new ArrayList<>();
        int bytesLeft = context.isConnectionOpen() ? params.maxBytes() : 0;
        // The first batch is sent whole, whatever its size, so that every reader makes progress (KIP-74).
        boolean minOneBatch = true;
        SendWait wait = new SendWait(partitions);
        for (FetchItem item : fetch.items()) {
            Found found = find(item);
            HostedPartition partition = found.partition();
            int preferred = partition == null ? ReadReplicas.HERE : preferredReplica(partition, item);
            PartitionRead read = null;
            if (partition != null && preferred != ReadReplicas.HERE) {
                read = partition.reader().readNothing();
            } else if (partition != null) {
                boolean isHeldBack = throttle.holdsBack(partition, reader);
                int most = isHeldBack ? 0 : Math.min(item.maxBytes(), bytesLeft);
                read = partition.reader().read(reader, item, most, minOneBatch && !isHeldBack);
                throttle.onSent(partition, reader, read.sizeInBytes());
                if (reader instanceof Reader.Consumer) {
                    partition.traffic().onSent(read.sizeInBytes());
                }
            }
            ErrorCode error = read == null ? found.error() : refused.getOrDefault(item, read.error());
            FetchResponse.PartitionData data = read == null || error != ErrorCode.NONE
                    ? failed(item.partition(), error)
                    : data(item.partition(), read).setPreferredReadReplica(preferred);
            addHint(hints, item, error, data);
            fetched.add(new FetchedPartition(item, data));
            if (error == ErrorCode.NONE && partition != null && read != null && read.sizeInBytes() > 0) {
                bytesLeft = Math.max(0, bytesLeft - read.sizeInBytes());
                minOneBatch = false;
                wait.add(partition, Objects.requireNonNull(read.records()));
            }
        }
        FetchResponse response = fetch.respond(fetched, clock.monotonicMs());
        for (LeaderHints.Node node : hints.nodes()) {
            response.nodeEndpoints()
                    .add(new FetchResponse.NodeEndpoint()
                            .setNodeId(node.nodeId())
                            .setHost(node.host())
                            .setPort(node.port())
                            .setRack(node.rack()));
        }
        wait.then(isParked ? () -> {} : context::onDiskWaitEnded, () -> context.respond(response));
    }

    /** Returns the broker that the consumer should read from, or {@link ReadReplicas#HERE}. */
    private int preferredReplica(HostedPartition partition, FetchItem item) {
        return reader instanceof Reader.Consumer consumer && consumer.mayReadFollower()
                ? readReplicas.preferred(partition, item, params.rack(), context.listenerName())
                : ReadReplicas.HERE;
    }

    private void addHint(LeaderHints hints, FetchItem item, ErrorCode error, FetchResponse.PartitionData data) {
        boolean isHelped = error == ErrorCode.NOT_LEADER_OR_FOLLOWER || error == ErrorCode.FENCED_LEADER_EPOCH;
        TopicPartition name = item.topicPartition();
        if (!isHelped || name == null || context.apiVersion() < FIRST_VERSION_WITH_LEADER_HINTS) {
            return;
        }
        LeaderHints.Leader leader = hints.leader(name);
        if (leader != null) {
            data.setCurrentLeader(new FetchResponse.LeaderIdAndEpoch()
                    .setLeaderId(leader.leaderId())
                    .setLeaderEpoch(leader.leaderEpoch()));
        }
    }

    static FetchResponse.PartitionData failed(int partition, ErrorCode error) {
        return new FetchResponse.PartitionData()
                .setPartitionIndex(partition)
                .setErrorCode(error.code())
                .setHighWatermark(-1)
                // Kafka has an empty list here if it has not looked for the partition's log.
                .setAbortedTransactions(
                        switch (error) {
                            case UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED ->
                                new ArrayList<>();
                            default -> null;
                        })
                .setRecords(BufferRecords.EMPTY);
    }

    private FetchResponse.PartitionData data(int partition, PartitionRead read) {
        FetchResponse.PartitionData data = new FetchResponse.PartitionData()
                .setPartitionIndex(partition)
                .setHighWatermark(read.highWatermark())
                .setLastStableOffset(read.lastStableOffset())
                .setLogStartOffset(read.logStartOffset())
                .setRecords(read.records() == null ? BufferRecords.EMPTY : read.records());
        boolean isReadCommitted = reader instanceof Reader.Consumer consumer && consumer.isReadCommitted();
        data.setAbortedTransactions(isReadCommitted && read.divergingEpoch() == null ? aborted(read) : null);
        LeaderEpochEnd diverging = read.divergingEpoch();
        if (diverging != null && context.apiVersion() >= FIRST_VERSION_WITH_DIVERGENCE) {
            data.setDivergingEpoch(new FetchResponse.EpochEndOffset()
                    .setEpoch(diverging.leaderEpoch())
                    .setEndOffset(diverging.endOffset()));
        }
        return data;
    }

    private static List<FetchResponse.AbortedTransaction> aborted(PartitionRead read) {
        List<FetchResponse.AbortedTransaction> aborted = new ArrayList<>();
        read.abortedTransactions()
                .forEach(transaction -> aborted.add(new FetchResponse.AbortedTransaction()
                        .setProducerId(transaction.producerId())
                        .setFirstOffset(transaction.firstOffset())));
        return aborted;
    }

    /** Finds the replica that an item is for, or the error for the response. */
    private Found find(FetchItem item) {
        TopicPartition name = item.topicPartition();
        if (name == null) {
            return new Found(null, ErrorCode.UNKNOWN_TOPIC_ID);
        }
        PartitionLookup lookup = partitions.find(name);
        HostedPartition partition = lookup.partition();
        boolean isOfOtherTopic = partition != null
                && !item.topicId().isZero()
                && !partition.id().topicId().equals(item.topicId());
        return isOfOtherTopic ? new Found(null, ErrorCode.INCONSISTENT_TOPIC_ID) : new Found(partition, lookup.error());
    }

    private record Found(@Nullable HostedPartition partition, ErrorCode error) {}

    /** A client whose clock advances too would otherwise take the waiting fetch for lost. */
    @Override
    public boolean followsAdvancedClock() {
        return true;
    }
}
