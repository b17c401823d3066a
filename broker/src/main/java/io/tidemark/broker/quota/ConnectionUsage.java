package io.tidemark.broker.quota;

import java.util.LinkedHashMap;
import java.util.Map;

/** How fast new connections have arrived, from each address and on each listener (KIP-612). For one thread. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class ConnectionUsage {
    private static final int MANY = 1000;

    private final int windows;
    private final long windowMs;
    private final Map<String, RateWindow> rates = new LinkedHashMap<>();

    /**
     * @param windows {@code quota.window.num}
     * @param windowMs {@code quota.window.size.seconds}, in milliseconds
     */
    public ConnectionUsage(int windows, long windowMs) {
        this.windows = windows;
        this.windowMs = windowMs;
    }

    /**
     * Counts a connection.
     *
     * @param owner what the limit applies to, for example an address
     * @param perSecond the limit
     * @param countsIfLate whether a connection above the limit is accepted later, and therefore counts
     * @return by how much it has to be delayed, at most one window; 0 if it is within the limit
     */
    public long record(String owner, double perSecond, boolean countsIfLate, long nowMs) {
        if (rates.size() > MANY) {
            rates.values().removeIf(rate -> rate.perSecond(nowMs) == 0);
        }
        RateWindow rate = rates.computeIfAbsent(owner, created -> new RateWindow(windows, windowMs));
        rate.record(1, nowMs);
        double measured = rate.perSecond(nowMs);
        if (measured <= perSecond) {
            return 0;
        }
        if (!countsIfLate) {
            rate.record(-1, nowMs);
        }
        return Math.max(1, Math.min(windowMs, Math.round((measured - perSecond) / perSecond * rate.measuredMs(nowMs))));
    }
}
