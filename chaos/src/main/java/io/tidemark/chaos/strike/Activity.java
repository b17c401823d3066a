package io.tidemark.chaos.strike;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.strike.Cycle.Membership;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one instance has done since its start. Guarded by {@link Traffic}. */
final class Activity {
    final Gateway gateway;
    final int stage;
    final StepReader reader;
    /** The partitions from which it has got records since the last trigger was armed. */
    final Set<String> newInput = new HashSet<>();

    boolean hasFetched;
    boolean awaitsCommit;
    /** True from a step after a fetch until its commit is answered. */
    boolean isInBatch;

    boolean isJoining;
    boolean mustRejoin;

    /** The step whose requests are held until the instance is killed or resumed. */
    @Nullable
    Step slowStep;

    boolean isHeld;
    int heartbeats;
    int commits;
    long stepNanos = System.nanoTime();
    long exchangeNanos = System.nanoTime();
    boolean hasConnected;
    Membership membership = Membership.NONE;

    Activity(Gateway gateway, int stage, StepReader reader) {
        this.gateway = gateway;
        this.stage = stage;
        this.reader = reader;
    }

    void onFetch(List<String> partitions) {
        newInput.addAll(partitions);
        hasFetched = true;
        awaitsCommit = true;
        stepNanos = System.nanoTime();
    }

    /** Records that a step was answered; returns true if it has made the progress of the instance durable. */
    boolean onAnswer(Step step) {
        stepNanos = System.nanoTime();
        boolean isCommit = !step.isOutput() && !step.isInTransaction();
        if (isCommit) {
            awaitsCommit = false;
            isInBatch = false;
            commits++;
        }
        return isCommit;
    }

    /** Follows the membership of the instance in its group. */
    void onKafka(ApiKey api, Exchange exchange) {
        hasConnected = true;
        exchangeNanos = System.nanoTime();
        switch (api) {
            case JOIN_GROUP -> {
                membership = Membership.CLASSIC;
                isJoining = !exchange.isAnswered();
            }
            case HEARTBEAT -> onHeartbeat(Membership.CLASSIC, exchange);
            case CONSUMER_GROUP_HEARTBEAT, STREAMS_GROUP_HEARTBEAT -> onHeartbeat(Membership.INCREMENTAL, exchange);
            case SHARE_GROUP_HEARTBEAT -> onHeartbeat(Membership.SHARE, exchange);
            default -> {}
        }
    }

    private void onHeartbeat(Membership kind, Exchange exchange) {
        membership = kind;
        if (!exchange.isAnswered()) {
            heartbeats++;
            if (mustRejoin && kind == Membership.CLASSIC) {
                mustRejoin = false;
                exchange.refuse(ErrorCode.REBALANCE_IN_PROGRESS);
            }
        }
    }
}
