package io.tidemark.chaos.internal.engine.traffic;

import java.time.Duration;

/** The times by which the work of an application is told from its rest. */
public final class Timing {
    /** The time in which a running application takes its next step. */
    public static final Duration MOMENT = Duration.ofMillis(300);

    /** The time in which a client passes an answer on to the application. */
    public static final Duration REACTION = Duration.ofMillis(100);

    /** Longer than the default of {@code auto.commit.interval.ms}. */
    public static final Duration COMMIT_INTERVAL = Duration.ofSeconds(6);

    /** The longest wait for a group. It is below the transaction timeout of Kafka Streams. */
    public static final Duration REBALANCE = Duration.ofSeconds(8);

    private Timing() {}
}
