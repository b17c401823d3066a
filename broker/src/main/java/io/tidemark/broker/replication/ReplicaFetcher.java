package io.tidemark.broker.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.fetch.ClientFetchSession;
import io.tidemark.broker.fetch.FetchItem;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.partition.FollowerPartition;
import io.tidemark.broker.partition.LeaderEpochEnd;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches all partitions that this broker follows from one leader broker, with one request at a time in one fetch
 * session.
 *
 * <p>A request may wait at the leader for new records. A newly added partition must not wait for that request, since
 * the high watermark cannot advance before the partition's first fetch. The fetcher therefore closes the link, opens a
 * new one and sends a full fetch request.
 */
final class ReplicaFetcher {
    private static final NodeLog LOG = NodeLog.of(ReplicaFetcher.class);

    private final int brokerId;
    private final int leaderId;
    private final LongSupplier brokerEpoch;
    private final ReplicationSettings settings;
    private final ReplicationThrottle throttle;
    private final Clock clock;
    private final Loop loop;
    private final Peer peer;
    private final Map<Slot, FollowedPartition> followed = new LinkedHashMap<>();
    private final Backoff linkBackoff;
    private final ClientFetchSession session = new ClientFetchSession();
    private @Nullable Exchange underWay;
    private Loop.@Nullable Timer timer;
    private boolean isScheduled;
    private boolean isClosed;

    ReplicaFetcher(
            int brokerId,
            int leaderId,
            LongSupplier brokerEpoch,
            ReplicationSettings settings,
            ReplicationThrottle throttle,
            NodeDoors doors,
            Peer peer) {
        this.brokerId = brokerId;
        this.leaderId = leaderId;
        this.brokerEpoch = brokerEpoch;
        this.settings = settings;
        this.throttle = throttle;
        this.clock = doors.clock();
        this.loop = doors.loop();
        this.peer = peer;
        this.linkBackoff = new Backoff(settings.fetchBackoffMs());
    }

    /** Adds a partition. Its first fetch is sent at once, in the next task of the loop. */
    void follow(HostedPartition partition, int leaderEpoch) {
        followed.put(Slot.of(partition.id()), new FollowedPartition(partition, leaderEpoch, settings.fetchBackoffMs()));
        fetchAnew();
    }

    private void fetchAnew() {
        if (underWay != null) {
            // Abandons the current request. Its reply will be ignored.
            underWay = null;
            session.onFailure();
            peer.close();
        }
        schedule();
    }

    void unfollow(TopicIdPartition partition) {
        followed.remove(Slot.of(partition));
    }

    /** Ends all pauses after errors, because the leader's registration has changed. */
    void retryNow() {
        linkBackoff.reset();
        followed.values().forEach(FollowedPartition::retryNow);
        schedule();
    }

    void close() {
        isClosed = true;
        underWay = null;
        followed.clear();
        cancelTimer();
        peer.close();
    }

    /** Sends in a later task, since the same metadata update may add more partitions. */
    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            loop.execute(() -> {
                isScheduled = false;
                send();
            });
        }
    }

    private void send() {
        if (isClosed || underWay != null || followed.isEmpty()) {
            return;
        }
        cancelTimer();
        long nowMs = clock.monotonicMs();
        long earliestMs = Long.MAX_VALUE;
        Map<Slot, FetchItem> asked = new LinkedHashMap<>();
        for (FollowedPartition partition : followed.values()) {
            if (!partition.isReady(nowMs)) {
                earliestMs = Math.min(earliestMs, partition.notBeforeMs(nowMs));
            } else if (partition.isOutOfRange()) {
                askBounds(partition);
                return;
            } else if (partition.isMovedToRemote()) {
                askTiers(partition);
                return;
            } else if (partition.isBehind()
                    && throttle.holdsBack(partition.partition().topicPartition(), nowMs)) {
                earliestMs = Math.min(earliestMs, nowMs + throttle.waitMs(nowMs));
            } else {
                asked.put(Slot.of(partition.partition().id()), partition.item(settings.fetchMaxBytes()));
            }
        }
        if (asked.isEmpty()) {
            sendLater(earliestMs - nowMs);
            return;
        }
        // The request must not wait at the leader for longer than the shortest pause of the other partitions.
        int waitMs = (int) Math.min(settings.fetchWaitMaxMs(), earliestMs - nowMs);
        FetchRequest request = new FetchRequest()
                .setReplicaState(
                        new FetchRequest.ReplicaState().setReplicaId(brokerId).setReplicaEpoch(brokerEpoch.getAsLong()))
                .setMaxWaitMs(waitMs)
                .setMinBytes(settings.fetchMinBytes())
                .setMaxBytes(settings.fetchResponseMaxBytes());
        session.fill(request, asked.values());
        exchange(request, response -> onFetched(asked, (FetchResponse) response));
    }

    private void sendLater(long delayMs) {
        cancelTimer();
        timer = loop.schedule(Math.max(1, delayMs), () -> {
            timer = null;
            send();
        });
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void exchange(ApiMessage request, Exchange.Taker taker) {
        Exchange exchange = new Exchange(this, taker);
        underWay = exchange;
        peer.send(request, settings.socketTimeoutMs(), exchange);
    }

    private void onReply(Exchange exchange, ApiMessage response) {
        if (underWay != exchange) {
            return;
        }
        underWay = null;
        linkBackoff.reset();
        exchange.taker.take(response);
        send();
    }

    private void onFailure(Exchange exchange, IOException cause) {
        if (underWay != exchange) {
            return;
        }
        underWay = null;
        session.onFailure();
        followed.values().forEach(FollowedPartition::forgetDivergence);
        long waitMs = linkBackoff.next();
        LOG.debug("Fetch from broker {} failed; retrying in {} ms", leaderId, waitMs, cause);
        sendLater(waitMs);
    }

    private void onFetched(Map<Slot, FetchItem> asked, FetchResponse response) {
        ErrorCode error = session.onResponse(response);
        if (error != ErrorCode.NONE) {
            LOG.debug("Broker {} ended the fetch session: {}", leaderId, error);
            pauseIfUnknown(error);
            return;
        }
        for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                FollowedPartition partition = find(asked, topic, data);
                if (partition != null) {
                    whenWritable(partition, data);
                }
            }
        }
    }

    /** Pauses after errors other than session errors, which the next full fetch request resolves. */
    private void pauseIfUnknown(ErrorCode error) {
        boolean isSessionError = error == ErrorCode.FETCH_SESSION_ID_NOT_FOUND
                || error == ErrorCode.INVALID_FETCH_SESSION_EPOCH
                || error == ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
        if (!isSessionError) {
            long nowMs = clock.monotonicMs();
            followed.values().forEach(partition -> partition.onError(nowMs));
        }
    }

    /** Returns the partition of a response, or null if it has changed since the request was sent. */
    private @Nullable FollowedPartition find(
            Map<Slot, FetchItem> asked, FetchResponse.FetchableTopicResponse topic, FetchResponse.PartitionData data) {
        Slot slot = new Slot(topic.topicId(), data.partitionIndex());
        FetchItem item = asked.get(slot);
        FollowedPartition partition = followed.get(slot);
        if (item == null || partition == null) {
            return null;
        }
        boolean isAsAsked = partition.leaderEpoch() == item.currentLeaderEpoch()
                && partition.partition().logEndOffset() == item.fetchOffset();
        return isAsAsked ? partition : null;
    }

    /** While the records of a partition wait for a slow disk, it is left out of the fetches, and the other partitions go on. */
    private void whenWritable(FollowedPartition waiting, FetchResponse.PartitionData data) {
        HostedPartition partition = waiting.partition();
        BufferRecords records = data.records() instanceof BufferRecords inFrame ? inFrame : BufferRecords.EMPTY;
        DiskWait wait =
                records.sizeInBytes() == 0 ? DiskWait.NONE : partition.appends().nextWait();
        if (wait.isNone()) {
            onPartition(waiting, data);
            return;
        }
        data.setRecords(new BufferRecords(Unpooled.copiedBuffer(records.toByteBuf())));
        long fetchOffset = partition.logEndOffset();
        waiting.awaitDisk(clock.monotonicMs() + wait.delayMs());
        partition.appends().write(wait, () -> {
            waiting.onDiskReady();
            if (followed.get(Slot.of(partition.id())) == waiting && partition.logEndOffset() == fetchOffset) {
                onPartition(waiting, data);
            }
            if (wait.isCutShort().getAsBoolean()) {
                fetchAnew();
            } else {
                schedule();
            }
        });
    }

    private void onPartition(FollowedPartition followedPartition, FetchResponse.PartitionData data) {
        HostedPartition partition = followedPartition.partition();
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            followedPartition.onOutOfRange();
            return;
        }
        if (error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE) {
            followedPartition.isMovedToRemote(true);
            return;
        }
        boolean isGood = error == ErrorCode.NONE && take(followedPartition, data);
        FollowerPartition follower = partition.follower();
        if (isGood) {
            followedPartition.onSuccess();
            followedPartition.isBehind(partition.logEndOffset() < data.highWatermark());
            if (data.records() != null) {
                throttle.record(partition.topicPartition(), data.records().sizeInBytes(), clock.monotonicMs());
            }
        } else if (follower != null && follower.hasGivenUp()) {
            unfollow(partition.id());
        } else {
            LOG.debug("Fetch of {} from broker {} failed: {}", partition.topicPartition(), leaderId, error);
            followedPartition.onError(clock.monotonicMs());
        }
    }

    private boolean take(FollowedPartition followedPartition, FetchResponse.PartitionData data) {
        HostedPartition partition = followedPartition.partition();
        FollowerLog log = partition.followerLog();
        if (log == null) {
            return false;
        }
        LeaderEpochEnd diverging = new LeaderEpochEnd(
                data.divergingEpoch().epoch(), data.divergingEpoch().endOffset());
        if (diverging.leaderEpoch() >= 0 || diverging.endOffset() >= 0) {
            followedPartition.onDivergence(data);
            return log.truncateToDivergence(diverging);
        }
        long logStartOffset = followedPartition.repeatsDivergence(data) && session.isOpen()
                ? partition.logStartOffset()
                : data.logStartOffset();
        try {
            return log.append(bytes(data.records()), data.highWatermark(), logStartOffset);
        } catch (CorruptBatchException | IOException e) {
            LOG.warn(
                    "Broker {} sent corrupt records of {} at offset {}; fetching them again: {}",
                    leaderId,
                    partition.topicPartition(),
                    partition.logEndOffset(),
                    e.getMessage());
            return false;
        }
    }

    private static ByteBuf bytes(@Nullable Records records) throws IOException {
        return records == null ? Unpooled.EMPTY_BUFFER : records.toByteBuf();
    }

    private void askBounds(FollowedPartition partition) {
        LogBoundsRequest question = new LogBoundsRequest(brokerId, partition);
        exchange(question.ofStart(), start -> {
            Long startOffset = answered(partition, question, start);
            if (startOffset != null) {
                exchange(question.ofEnd(), end -> {
                    Long endOffset = answered(partition, question, end);
                    FollowerLog log = partition.partition().followerLog();
                    if (endOffset != null && log != null && log.fitInto(startOffset, endOffset)) {
                        partition.onSuccess();
                    }
                });
            }
        });
    }

    /** Has the log rebuilt from remote storage. Meanwhile, fetches are repeated as after any other error. */
    private void askTiers(FollowedPartition partition) {
        partition.isMovedToRemote(false);
        partition.onError(clock.monotonicMs());
        LogBoundsRequest question = new LogBoundsRequest(brokerId, partition);
        exchange(
                question.ofStart(),
                start -> exchange(
                        question.ofLocalStart(),
                        localStart -> exchange(
                                question.ofLastTiered(),
                                lastTiered -> question.rebuild(
                                        (ListOffsetsResponse) start,
                                        (ListOffsetsResponse) localStart,
                                        (ListOffsetsResponse) lastTiered))));
    }

    private @Nullable Long answered(FollowedPartition partition, LogBoundsRequest question, ApiMessage response) {
        TopicPartition asked = partition.partition().topicPartition();
        Long offset = question.answer((ListOffsetsResponse) response);
        if (offset == null) {
            LOG.debug("Broker {} did not return the log offsets of {}", leaderId, asked);
            partition.onError(clock.monotonicMs());
        }
        return offset;
    }

    /** The key of a partition in a fetch response. */
    private record Slot(Uuid topicId, int partition) {
        private static Slot of(TopicIdPartition id) {
            return new Slot(id.topicId(), id.partition());
        }
    }

    /** A request that waits for its response. */
    private static final class Exchange implements Peer.Reply {
        private final ReplicaFetcher fetcher;
        private final Taker taker;

        private Exchange(ReplicaFetcher fetcher, Taker taker) {
            this.fetcher = fetcher;
            this.taker = taker;
        }

        @Override
        public void onResponse(ApiMessage response) {
            fetcher.onReply(this, response);
        }

        @Override
        public void onFailure(IOException cause) {
            fetcher.onFailure(this, cause);
        }

        @FunctionalInterface
        interface Taker {
            void take(ApiMessage response);
        }
    }
}
