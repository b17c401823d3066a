package io.tidemark.broker.network;

import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets a loop poll its sockets for a moment before it sleeps, while its events come in quick succession. Waking threads
 * up can take half the time of a replicated write whose producer waits for each response.
 *
 * <p>The loop yields its core before each poll. If another thread then keeps the core, all loops stop polling for a
 * while, because the system prefers a thread that wakes up to one that has yielded. On the loop only.
 */
final class BusyPolling implements SelectStrategy {
    /** Polling begins after this many turns in a row, each shorter than twice the time to poll. */
    private static final int QUICK_TURNS = 16;

    /** Makes Netty run the timers that are due and ask again. It would take 0 for a selector that is broken. */
    private static final int ASK_AGAIN = 1;

    private static final SpareCores CORES =
            new SpareCores(Runtime.getRuntime().availableProcessors(), System.nanoTime());

    private final long pollNanos;
    private final SpareCores cores;
    private final LongSupplier nanoTime;
    private final Runnable yieldCore;

    private boolean isPolling;
    private int quickTurns;
    private long turnEndNanos;

    BusyPolling(int pollMicros, SpareCores cores, LongSupplier nanoTime, Runnable yieldCore) {
        this.pollNanos = TimeUnit.MICROSECONDS.toNanos(pollMicros);
        this.cores = cores;
        this.nanoTime = nanoTime;
        this.yieldCore = yieldCore;
        this.turnEndNanos = nanoTime.getAsLong();
    }

    /** @param pollMicros how long the loop polls after an event; 0 for never */
    @SuppressWarnings("ThreadPriorityCheck") // Nothing but speed depends on the yield.
    static SelectStrategy of(int pollMicros) {
        return pollMicros == 0
                ? DefaultSelectStrategyFactory.INSTANCE.newSelectStrategy()
                : new BusyPolling(pollMicros, CORES, System::nanoTime, Thread::yield);
    }

    @Override
    public int calculateStrategy(IntSupplier selectNow, boolean hasTasks) throws Exception {
        if (hasTasks) {
            isPolling = false;
            return selectNow.get();
        }
        long now = nanoTime.getAsLong();
        if (!isPolling) {
            quickTurns = now - turnEndNanos < 2 * pollNanos ? Math.min(quickTurns + 1, QUICK_TURNS) : 0;
            turnEndNanos = now;
        } else if (now - turnEndNanos >= pollNanos) {
            quickTurns = 0;
        }
        isPolling = quickTurns == QUICK_TURNS && cores.tryAcquire(now);
        if (!isPolling) {
            return SELECT;
        }
        try {
            yieldCore.run();
            long yieldEnd = nanoTime.getAsLong();
            if (yieldEnd - now > pollNanos) {
                cores.onBusy(now, yieldEnd);
            }
            isPolling = selectNow.get() == 0;
            return ASK_AGAIN;
        } finally {
            cores.release();
        }
    }
}
