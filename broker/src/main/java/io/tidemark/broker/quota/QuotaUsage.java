package io.tidemark.broker.quota;

import io.tidemark.broker.quota.ClientQuotas.Limit;
import java.util.LinkedHashMap;
import java.util.Map;

/** The recent usage of the quotas of clients on this broker. For one thread. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class QuotaUsage {
    /** Up to this number, rates that are not needed any more are kept. */
    private static final int MANY = 1000;

    private final int windows;
    private final long windowMs;
    private final Map<Owner, RateWindow> rates = new LinkedHashMap<>();
    private int cleanAbove = MANY;

    /**
     * Creates an empty usage.
     *
     * @param windows {@code quota.window.num}
     * @param windowMs {@code quota.window.size.seconds}, in milliseconds
     */
    public QuotaUsage(int windows, long windowMs) {
        this.windows = windows;
        this.windowMs = windowMs;
    }

    private record Owner(QuotaKey key, String sharedBy) {}

    /**
     * Records what a request has used.
     *
     * @param value bytes, or the time on the node's thread as a percentage of a second
     * @return how long the client has to be delayed, in milliseconds; 0 if it is within its limit
     */
    public long record(QuotaKey key, Limit limit, double value, long nowMs) {
        RateWindow rate = rate(key, limit, nowMs);
        rate.record(value, nowMs);
        double perSecond = rate.perSecond(nowMs);
        if (perSecond <= limit.value()) {
            return 0;
        }
        long delayMs = Math.round((perSecond - limit.value()) / limit.value() * rate.measuredMs(nowMs));
        // A delay for the time of requests is capped, because it also holds back heartbeats (KIP-124).
        return key == QuotaKey.REQUEST_PERCENTAGE ? Math.min(delayMs, windowMs) : delayMs;
    }

    /** Takes back what was recorded for a response that is not sent. */
    public void takeBack(QuotaKey key, Limit limit, double value, long nowMs) {
        rate(key, limit, nowMs).record(-value, nowMs);
    }

    /** Returns the most bytes that a response may have without breaking the limit on its own. */
    public int mostBytes(Limit limit) {
        return (int) Math.min(Integer.MAX_VALUE, limit.value() * (windows - 1) * windowMs / 1000);
    }

    private RateWindow rate(QuotaKey key, Limit limit, long nowMs) {
        if (rates.size() > cleanAbove) {
            rates.values().removeIf(rate -> rate.perSecond(nowMs) == 0);
            // Otherwise, each request would look at all rates while many clients are active.
            cleanAbove = Math.max(MANY, 2 * rates.size());
        }
        return rates.computeIfAbsent(new Owner(key, limit.sharedBy()), owner -> new RateWindow(windows, windowMs));
    }

    /** Forgets everything, for example when the quotas change. */
    public void clear() {
        rates.clear();
    }
}
