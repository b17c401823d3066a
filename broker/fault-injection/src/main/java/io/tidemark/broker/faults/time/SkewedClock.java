package io.tidemark.broker.faults.time;

import io.tidemark.broker.time.Clock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The clock of one node, whose wall time differs from the other nodes.
 *
 * @param real the clock that the other nodes read
 * @param skewMs how far the wall time is ahead of the other nodes; negative if it is behind
 */
public record SkewedClock(Clock real, AtomicLong skewMs) implements Clock {
    @Override
    public long wallTimeMs() {
        return real.wallTimeMs() + skewMs.get();
    }

    @Override
    public long monotonicMs() {
        return real.monotonicMs();
    }

    @Override
    public long elapsedMs() {
        return real.elapsedMs();
    }

    @Override
    public long wallPushedMs() {
        return real.wallPushedMs();
    }

    @Override
    public long pushedMs() {
        return real.pushedMs();
    }

    @Override
    public long stopwatchNs() {
        return real.stopwatchNs();
    }

    @Override
    public long frozenMs() {
        return real.frozenMs();
    }

    @Override
    public void addPushListener(Runnable listener) {
        real.addPushListener(listener);
    }

    @Override
    public void removePushListener(Runnable listener) {
        real.removePushListener(listener);
    }
}
