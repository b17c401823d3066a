package io.tidemark.broker.api.quota;

import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.WrappedRequest;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.quota.ClientQuotas;
import io.tidemark.broker.quota.ClientQuotas.Limit;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.broker.quota.QuotaUsage;
import io.tidemark.broker.time.Clock;
import org.jspecify.annotations.Nullable;

/** A request whose client is delayed after the response if it is above a quota. */
final class MeasuredRequest extends WrappedRequest {
    private static final double PERCENT_OF_A_SECOND_PER_NS = 1e-7;

    private final ClientQuotas quotas;
    private final QuotaUsage usage;
    private final Clock clock;
    private final long startNs;
    private long producedBytes;
    private boolean isTimeRecorded;

    MeasuredRequest(RequestContext context, ClientQuotas quotas, QuotaUsage usage, Clock clock) {
        super(context);
        this.quotas = quotas;
        this.usage = usage;
        this.clock = clock;
        this.startNs = clock.stopwatchNs();
    }

    void setProducedBytes(long bytes) {
        producedBytes = bytes;
    }

    int mostFetchedBytes() {
        Limit limit = limit(QuotaKey.CONSUMER_BYTE_RATE);
        return limit == null ? Integer.MAX_VALUE : usage.mostBytes(limit);
    }

    boolean hasFetchQuota() {
        return limit(QuotaKey.CONSUMER_BYTE_RATE) != null || limit(QuotaKey.REQUEST_PERCENTAGE) != null;
    }

    private @Nullable Limit limit(QuotaKey key) {
        String clientId = clientId();
        return quotas.limit(key, principal().name(), clientId == null ? "" : clientId);
    }

    /** Records the time that the handler has taken if it answers later. */
    void onHandled() {
        recordTime(clock.monotonicMs());
    }

    /** Records the time since the start, once. */
    private long recordTime(long nowMs) {
        long usedNs = isTimeRecorded ? 0 : clock.stopwatchNs() - startNs;
        isTimeRecorded = true;
        return record(QuotaKey.REQUEST_PERCENTAGE, usedNs * PERCENT_OF_A_SECOND_PER_NS, nowMs);
    }

    private long record(QuotaKey key, double value, long nowMs) {
        Limit limit = limit(key);
        return limit == null ? 0 : usage.record(key, limit, value, nowMs);
    }

    @Override
    public void respond(ApiMessage response) {
        long nowMs = clock.monotonicMs();
        long delayMs = recordTime(nowMs);
        if (response instanceof FetchResponse fetched) {
            respondToFetch(fetched, delayMs, nowMs);
            return;
        }
        send(response, Math.max(delayMs, recordProduced(nowMs)));
    }

    /** A producer above its quota delays no other requests of its user, such as heartbeats. */
    private long recordProduced(long nowMs) {
        return apiKey() == ApiKey.PRODUCE ? record(QuotaKey.PRODUCER_BYTE_RATE, producedBytes, nowMs) : 0;
    }

    /** Sends no records to a client above its quota. It fetches them again after the delay. */
    private void respondToFetch(FetchResponse response, long delayOfTimeMs, long nowMs) {
        Limit limit = limit(QuotaKey.CONSUMER_BYTE_RATE);
        long bytes = bytes(response);
        long delayOfBytesMs = limit == null ? 0 : usage.record(QuotaKey.CONSUMER_BYTE_RATE, limit, bytes, nowMs);
        long delayMs = Math.max(delayOfTimeMs, delayOfBytesMs);
        if (delayMs == 0) {
            send(response, 0);
            return;
        }
        if (limit != null) {
            usage.takeBack(QuotaKey.CONSUMER_BYTE_RATE, limit, bytes, nowMs);
        }
        send(new FetchResponse(), delayMs);
    }

    private static long bytes(FetchResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(partition ->
                        partition.records() == null ? 0 : partition.records().sizeInBytes())
                .sum();
    }

    private void send(ApiMessage response, long delayMs) {
        if (delayMs > 0) {
            ThrottleTimes.set(apiKey(), response, (int) Math.min(delayMs, Integer.MAX_VALUE));
            throttle(delayMs);
        }
        super.respond(response);
    }

    @Override
    public void respondNothing() {
        long nowMs = clock.monotonicMs();
        throttle(Math.max(recordTime(nowMs), recordProduced(nowMs)));
        super.respondNothing();
    }
}
