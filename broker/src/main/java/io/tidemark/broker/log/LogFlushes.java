package io.tidemark.broker.log;

import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.metrics.Durations;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.Metric;
import java.io.IOException;
import java.util.Collections;
import java.util.function.Supplier;

/** Measures the flushes of a node's logs, also of its metadata log. On the node's loop, except {@link #measure}. */
public final class LogFlushes {
    private final Clock clock;
    private final Loop loop;
    private final Durations durations = new Durations();

    public LogFlushes(Clock clock, Loop loop) {
        this.clock = clock;
        this.loop = loop;
    }

    /** Carries out a flush. It counts only if it succeeds. From any thread, because most flushes run beside the loop. */
    void measure(Flush flush, Supplier<DiskWait> waitOnLoop) throws IOException {
        long startMs = clock.elapsedMs();
        flush.run();
        long durationMs = clock.elapsedMs() - startMs;
        if (loop.inLoop()) {
            // Its append has waited for a slow disk beforehand.
            durations.add(durationMs + waitOnLoop.get().delayMs());
        } else {
            loop.execute(() -> durations.add(durationMs));
        }
    }

    /** Returns the number and the durations of the flushes since the start of the node. */
    public Metric metric() {
        return new Metric(
                "kafka.log", "LogFlushStats", "LogFlushRateAndTimeMs", Collections.emptyMap(), durations.values());
    }

    /** A flush of one log. */
    @FunctionalInterface
    interface Flush {
        void run() throws IOException;
    }
}
