package io.tidemark.broker.api.share;

import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import io.tidemark.broker.protocol.message.ShareFetchResponse.PartitionData;
import io.tidemark.broker.protocol.message.ShareFetchResponse.ShareFetchableTopicResponse;
import io.tidemark.broker.purgatory.DelayedOperation;
import io.tidemark.broker.replication.SendWait;
import io.tidemark.broker.share.partition.AcquireLimit;
import io.tidemark.broker.share.partition.SharePartition;
import io.tidemark.broker.share.session.ShareSession;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A ShareFetch request in progress: waits until there are records to acquire, and acquires them. */
final class ShareFetchOperation implements DelayedOperation {
    private final SharePartitions partitions;
    private final ShareContext with;
    private final RequestContext context;
    private final ShareSession session;
    private final Map<ShareSession.Item, ErrorCode> acknowledged;
    private final ShareFetchParams params;
    private boolean isDone;
    /** True if the client has sent another request, which is served after the response to this one. */
    private boolean isOvertaken;

    /** @param acknowledged the outcomes of the acknowledgements in the request */
    ShareFetchOperation(
            SharePartitions partitions,
            ShareContext with,
            RequestContext context,
            ShareSession session,
            Map<ShareSession.Item, ErrorCode> acknowledged,
            ShareFetchParams params) {
        this.partitions = partitions;
        this.with = with;
        this.context = context;
        this.session = session;
        this.acknowledged = acknowledged;
        this.params = params;
    }

    void start(long maxWaitMs) {
        if (!context.isConnectionOpen()) {
            respondToClosedConnection();
            return;
        }
        List<TopicPartition> keys = new ArrayList<>();
        for (ShareSession.Item item : session.items()) {
            LedSharePartition share = find(item).partition();
            if (share != null) {
                keys.add(share.partition().topicPartition());
            }
        }
        with.partitions().waiting().completeOrWatch(this, keys, keys.isEmpty() ? 0 : maxWaitMs);
        if (!isDone) {
            context.onNextRequest(next -> {
                if (!isDone) {
                    isOvertaken = true;
                    with.partitions().waiting().onEvent(keys.getFirst());
                }
            });
        }
    }

    /** Finds a partition of the session. The client may have lost its right to read the topic since it was added. */
    private SharePartitions.Found find(ShareSession.Item item) {
        return context.mayRead(item.topicId())
                ? partitions.find(session.key().groupId(), item)
                : new SharePartitions.Found(null, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    @Override
    public boolean isReady() {
        if (!context.isConnectionOpen() || isOvertaken || params.maxRecords() <= 0 || params.minBytes() <= 0) {
            return true;
        }
        if (partitions.isLosingLocks(session.key().groupId())) {
            return true;
        }
        boolean hasFailed = acknowledged.values().stream().anyMatch(error -> error != ErrorCode.NONE);
        long bytes = 0;
        for (ShareSession.Item item : session.items()) {
            SharePartitions.Found found = find(item);
            SharePartition deliveries =
                    found.partition() == null ? null : found.partition().deliveries();
            hasFailed = hasFailed || found.error() != ErrorCode.NONE;
            if (found.partition() != null && deliveries != null && bytes < params.minBytes()) {
                bytes += ShareRead.availableBytes(found.partition(), deliveries, params.minBytes());
            }
        }
        return hasFailed || bytes >= params.minBytes();
    }

    @Override
    public void onComplete(boolean isExpired) {
        if (!context.isConnectionOpen()) {
            respondToClosedConnection();
            return;
        }
        isDone = true;
        Response response = new Response();
        for (ShareSession.Item item : session.items()) {
            SharePartitions.Found found = find(item);
            LedSharePartition share = found.partition();
            SharePartition deliveries = share == null ? null : share.deliveries();
            if (share == null || deliveries == null) {
                response.add(item, ShareRead.failed(found.error()));
            } else {
                response.acquire(item, share, deliveries);
            }
        }
        response.send();
    }

    /**
     * Ends the request without looking up its share partitions. The session has ended with the connection, and a lookup
     * would load them again for a group that may have no other member here.
     */
    private void respondToClosedConnection() {
        isDone = true;
        context.respond(new ShareFetchResponse());
    }

    /** Responds to the last request of a session, whose records have been released. */
    void respondWithoutRecords() {
        isDone = true;
        new Response().send();
    }

    /** Collects the parts of the response within its limits. */
    private final class Response {
        private final ShareFetchResponse message = new ShareFetchResponse();
        private final LeaderHints hints = new LeaderHints(with.partitions()::image, context.listenerName());
        private final Set<ShareSession.Item> answered = new LinkedHashSet<>();
        private final Map<Uuid, ShareFetchableTopicResponse> topics = new LinkedHashMap<>();
        private int bytesLeft = params.maxBytes();
        private int recordsLeft = params.maxRecords();
        private final SendWait wait = new SendWait(with.partitions());

        void acquire(ShareSession.Item item, LedSharePartition share, SharePartition deliveries) {
            AcquireLimit limit = new AcquireLimit(recordsLeft, params.batchSize(), params.isStrict());
            // The first batch is sent whole, whatever its size, so that every member makes progress.
            boolean isFirst = recordsLeft == params.maxRecords();
            ShareRead read = ShareRead.acquire(share, deliveries, session.key().memberId(), limit, bytesLeft, isFirst);
            bytesLeft = Math.max(0, bytesLeft - read.sizeInBytes());
            recordsLeft = Math.max(0, recordsLeft - read.recordCount());
            if (read.records() != null) {
                session.moveToEnd(item);
                wait.add(share.partition(), read.records());
            }
            add(item, read);
        }

        void add(ShareSession.Item item, ShareRead read) {
            boolean isNews = session.report(item, read.error() != ErrorCode.NONE)
                    || read.records() != null
                    || acknowledged.containsKey(item);
            if (!isNews || !answered.add(item)) {
                return;
            }
            ErrorCode acknowledgeError = acknowledged.getOrDefault(item, ErrorCode.NONE);
            PartitionData data = new PartitionData()
                    .setPartitionIndex(item.partition())
                    .setErrorCode(read.error().code())
                    .setAcknowledgeErrorCode(acknowledgeError.code())
                    .setRecords(read.records() == null ? BufferRecords.EMPTY : read.records());
            read.acquired()
                    .forEach(range -> data.acquiredRecords()
                            .add(new ShareFetchResponse.AcquiredRecords()
                                    .setFirstOffset(range.firstOffset())
                                    .setLastOffset(range.lastOffset())
                                    .setDeliveryCount(range.deliveryCount())));
            LeaderHints.Leader leader = ShareLeaders.hint(
                    with.partitions().image(),
                    hints,
                    item,
                    read.error() == ErrorCode.NONE ? acknowledgeError : read.error());
            if (leader != null) {
                data.setCurrentLeader(new ShareFetchResponse.LeaderIdAndEpoch()
                        .setLeaderId(leader.leaderId())
                        .setLeaderEpoch(leader.leaderEpoch()));
            }
            topics.computeIfAbsent(item.topicId(), id -> new ShareFetchableTopicResponse().setTopicId(id))
                    .partitions()
                    .add(data);
        }

        void send() {
            // Partitions that the session no longer contains can still have acknowledgements.
            acknowledged.keySet().forEach(item -> add(item, ShareRead.failed(ErrorCode.NONE)));
            message.responses().addAll(topics.values());
            for (LeaderHints.Node node : hints.nodes()) {
                message.nodeEndpoints()
                        .add(new ShareFetchResponse.NodeEndpoint()
                                .setNodeId(node.nodeId())
                                .setHost(node.host())
                                .setPort(node.port())
                                .setRack(node.rack()));
            }
            int lockMs = with.configs().of(session.key().groupId()).deliveries().lockDurationMs();
            wait.then(() -> context.respond(message.setAcquisitionLockTimeoutMs(lockMs)));
        }
    }

    /** A client whose clock advances too would otherwise take the waiting fetch for lost. */
    @Override
    public boolean followsAdvancedClock() {
        return true;
    }
}
