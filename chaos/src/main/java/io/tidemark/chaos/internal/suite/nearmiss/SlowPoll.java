package io.tidemark.chaos.internal.suite.nearmiss;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.nodes.account.CloseCall;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.requests.ObservedMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A consumer commits shortly before its {@code max.poll.interval.ms}. A consumer that has polled buffered records since its last
 * fetch is not confirmed in the second run.
 */
final class SlowPoll extends RiskWatch {

    /** The time for a client to notice that the interval is over. */
    private static final long NOTICE_MS = 1_000;

    private @Nullable CloseCall provoked;

    SlowPoll(Cluster cluster) {
        super(cluster, ApiKey.JOIN_GROUP, ApiKey.CONSUMER_GROUP_HEARTBEAT, ApiKey.OFFSET_COMMIT);
    }

    @Override
    public Optional<NearMiss> nearMiss() {
        return first(CloseCall.Type.SLOW_POLL)
                .map(slow -> new NearMiss(
                        Risk.SLOW_POLL,
                        0,
                        Subjects.of(cluster).consumer(slow.clientId(), slow.owner(), ""),
                        "The consumer [" + slow.clientId() + "] worked for " + slow.percent()
                                + " % of its max.poll.interval.ms of " + slow.limit()
                                + ". Lower max.poll.records, or raise the interval"));
    }

    @Override
    void onMessage(ObservedMessage message) {
        if (provoked == null && message.body() instanceof OffsetCommitRequest) {
            firstOf(message, CloseCall.Type.SLOW_POLL).ifPresent(this::delay);
        } else if (provoked != null && hasReturned(provoked)) {
            onLoss("its commit took the rest of the interval, and the consumer lost its partitions");
        }
    }

    private void delay(CloseCall slow) {
        provoked = slow;
        try {
            Thread.sleep(Math.max(0, slow.limit() - slow.value()) + Math.min(NOTICE_MS, slow.limit() / 10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A closed consumer leaves too, but does not return. */
    private boolean hasReturned(CloseCall slow) {
        return ClusterAccount.of(cluster).milestones().stream()
                .filter(step ->
                        step.clientId().equals(slow.clientId()) && slow.when().isBefore(step.when()))
                .dropWhile(step -> step.type() != Milestone.Type.LEFT)
                .anyMatch(step -> step.type() == Milestone.Type.ASKED_TO_JOIN);
    }
}
