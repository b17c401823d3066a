package io.tidemark.nearmiss;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.LeaveGroupRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.requests.ObservedMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A consumer commits shortly before its {@code max.poll.interval.ms}. A broker does not see polls, so the time counts from
 * the last fetch. A consumer that has polled buffered records since then is not confirmed in the second run.
 */
final class SlowPoll extends RiskWatch {
    /** The time for a client to notice that the interval is over. */
    private static final long NOTICE_MS = 1_000;

    private final Map<String, Integer> intervalsMs = new HashMap<>();
    private final Map<String, Long> lastFetchNanos = new HashMap<>();
    private @Nullable String delayedClientId;
    private boolean hasLeft;

    SlowPoll(Cluster cluster) {
        super(
                cluster,
                ApiKey.JOIN_GROUP,
                ApiKey.CONSUMER_GROUP_HEARTBEAT,
                ApiKey.LEAVE_GROUP,
                ApiKey.FETCH,
                ApiKey.OFFSET_COMMIT);
    }

    @Override
    void onMessage(ObservedMessage message) {
        String clientId = message.clientId();
        ApiMessage body = message.body();
        if (body instanceof JoinGroupRequest join) {
            onJoin(clientId, join.rebalanceTimeoutMs());
        } else if (body instanceof ConsumerGroupHeartbeatRequest heartbeat && heartbeat.memberEpoch() == 0) {
            onJoin(clientId, heartbeat.rebalanceTimeoutMs());
        } else if (body instanceof LeaveGroupRequest
                || (body instanceof ConsumerGroupHeartbeatRequest heartbeat && heartbeat.memberEpoch() < 0)) {
            hasLeft |= clientId.equals(delayedClientId);
        } else if (body instanceof FetchRequest) {
            lastFetchNanos.put(clientId, message.timeNanos());
        } else if (body instanceof OffsetCommitRequest && found == null) {
            onCommit(clientId, message.timeNanos());
        }
    }

    /** Consumers send their poll interval as the rebalance timeout. A closed one leaves too, but does not return. */
    private void onJoin(String clientId, int rebalanceTimeoutMs) {
        intervalsMs.put(clientId, rebalanceTimeoutMs);
        lastFetchNanos.remove(clientId);
        if (trial != null && hasLeft && clientId.equals(delayedClientId)) {
            trial.onLoss().accept("its commit took the rest of the interval, and the consumer lost its partitions");
        }
    }

    private void onCommit(String clientId, long timeNanos) {
        int intervalMs = intervalsMs.getOrDefault(clientId, 0);
        long tookMs = TimeUnit.NANOSECONDS.toMillis(timeNanos - lastFetchNanos.getOrDefault(clientId, timeNanos));
        if (intervalMs <= 0 || 100 * tookMs < (long) CLOSE_PERCENT * intervalMs) {
            return;
        }
        found = new NearMiss(
                Risk.SLOW_POLL,
                0,
                "The consumer [" + clientId + "] worked for " + 100 * tookMs / intervalMs
                        + " % of its max.poll.interval.ms of " + intervalMs
                        + ". Lower max.poll.records, or raise the interval");
        if (trial != null) {
            delayedClientId = clientId;
            try {
                Thread.sleep(Math.max(0, intervalMs - tookMs) + Math.min(NOTICE_MS, intervalMs / 10));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
