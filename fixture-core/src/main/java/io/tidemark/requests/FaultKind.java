package io.tidemark.requests;

import io.tidemark.broker.types.ApiStatus;
import java.util.Locale;

/**
 * The kinds into which a replay sorts its faults. It tries them in this order, and reports a guarantee for each.
 *
 * <pre>{@code
 * @Replay(faults = FaultKind.CRASH)
 * void paysAnOrder() {}
 * }</pre>
 */
@ApiStatus.Experimental
public enum FaultKind {
    /** The application is killed before, during or after a request. Or one write is slow, and a kill follows if a commit overtakes it. */
    CRASH,
    /** One request fails or loses its answer, a query is slow, a transaction is aborted, or a partition gets another leader. */
    ERROR,
    /** A database or another service fails for up to 10 seconds, which is longer than most bounded retries last. */
    OUTAGE,
    /** The application is shut down during its work, a member joins its group, or it is stuck and loses its partitions. */
    REBALANCE;

    /** Returns the word of the report and of the setting {@code tidemark.replay.faults}, such as {@code crash}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
