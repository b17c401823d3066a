package io.tidemark.broker.quota;

import io.tidemark.broker.quota.ClientQuotas.Limit;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What clients have used of their quotas for changes of topics. For one thread. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class MutationUsage {
    private static final int MANY = 1000;

    private final double burstSeconds;
    private final Map<String, TokenBucket> buckets = new LinkedHashMap<>();

    /** @param burstSeconds the time whose budget a client may use at once */
    public MutationUsage(double burstSeconds) {
        this.burstSeconds = burstSeconds;
    }

    /**
     * Returns the quota for one request.
     *
     * @param limit the client's limit, or null if it has none
     * @param isStrict whether changes above the quota are refused. Older clients do not know the error, so their
     *     requests are carried out and only delay the next one
     */
    public Request request(@Nullable Limit limit, boolean isStrict, long nowMs) {
        return new Request(limit, isStrict, nowMs);
    }

    private TokenBucket bucket(Limit limit, long nowMs) {
        if (buckets.size() > MANY) {
            buckets.values().removeIf(bucket -> bucket.isFull(limit.value(), nowMs));
        }
        return buckets.computeIfAbsent(limit.sharedBy(), client -> new TokenBucket(burstSeconds));
    }

    /** The quota for one request, and by how much it has delayed the client. */
    public final class Request implements MutationQuota {
        private final @Nullable Limit limit;
        private final boolean isStrict;
        private final long nowMs;
        private long delayMs;

        private Request(@Nullable Limit limit, boolean isStrict, long nowMs) {
            this.limit = limit;
            this.isStrict = isStrict;
            this.nowMs = nowMs;
        }

        @Override
        public boolean take(int partitions) {
            Limit own = limit;
            if (own == null) {
                return true;
            }
            TokenBucket bucket = bucket(own, nowMs);
            if (isStrict) {
                delayMs = bucket.delayMs(own.value(), nowMs);
                if (delayMs > 0) {
                    return false;
                }
            }
            bucket.take(partitions, own.value(), nowMs);
            if (!isStrict) {
                delayMs = bucket.delayMs(own.value(), nowMs);
            }
            return true;
        }

        /** Returns how long the client has to be delayed, in milliseconds; 0 if it is within its limit. */
        public int throttleTimeMs() {
            return (int) Math.min(delayMs, Integer.MAX_VALUE);
        }
    }
}
