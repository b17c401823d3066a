package io.tidemark.chaos.history;

import io.tidemark.broker.types.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A violation that was found in a history. It is a fault unless {@link #allowedBy} says why it is allowed.
 *
 * <pre>{@code
 * for (Anomaly anomaly : verdict.faults()) {
 *     System.out.println(anomaly.kind() + " in " + anomaly.where() + ": " + anomaly.evidence());
 * }
 * }</pre>
 *
 * @param kind the kind of anomaly
 * @param where the partition, for example {@code orders-0}, or the transactions
 * @param evidence what was sent and polled, with the numbers of the events
 * @param allowedBy the reason why the anomaly is allowed; null for a fault
 */
@ApiStatus.Stable
public record Anomaly(
        Kind kind, String where, String evidence, @Nullable String allowedBy) {
    /** The kinds of anomalies. Most have the names of Jepsen's workload for Kafka. */
    public enum Kind {
        /** A write was acknowledged, but a consumer read past its offset without seeing it. */
        LOST_WRITE("lost-write"),
        /**
         * A write was acknowledged, but the log was read to its end and that end is at or before the write's offset.
         */
        UNSEEN("unseen"),
        /** One value was found at several offsets. */
        DUPLICATE("duplicate"),
        /** Several values were found at one offset. */
        INCONSISTENT_OFFSETS("inconsistent-offsets"),
        /** A producer's later send has a lower offset than an earlier one. */
        NONMONOTONIC_SEND("nonmonotonic-send"),
        /** A later send has a lower offset than an earlier one of the same transaction. */
        INTERNAL_NONMONOTONIC_SEND("int-nonmonotonic-send"),
        /**
         * A consumer's later poll returned a lower offset than an earlier one, without a rebalance or seek in between.
         */
        NONMONOTONIC_POLL("nonmonotonic-poll"),
        /** Polled offsets go back within one poll or one transaction. */
        INTERNAL_NONMONOTONIC_POLL("int-nonmonotonic-poll"),
        /** A consumer's next poll skipped records that it should have returned. */
        POLL_SKIP("poll-skip"),
        /** Records were skipped within one poll or one transaction. */
        INTERNAL_POLL_SKIP("int-poll-skip"),
        /** A consumer saw a record whose send failed or whose transaction was aborted; G1a in Adya's terms. */
        ABORTED_READ("aborted-read"),
        /** A consumer saw a record before the commit of its transaction was requested. */
        PRECOMMITTED_READ("precommitted-read"),
        /** Only some of a transaction's records are visible. */
        TORN_TRANSACTION("torn-transaction"),
        /** A consumer saw a record that no recorded producer sent. */
        UNWRITTEN_READ("unwritten-read"),
        /** The writes of several transactions precede each other in a cycle; G0 in Adya's terms. */
        WRITE_CYCLE("write-cycle (G0)"),
        /** Several transactions depend on each other's writes in a cycle; G1c in Adya's terms. */
        CIRCULAR_FLOW("circular-flow (G1c)");

        private final String term;

        Kind(String term) {
            this.term = term;
        }

        /** Returns the name that reports use, for example {@code lost-write}. */
        public String term() {
            return term;
        }
    }

    /** Returns true if nothing allows this anomaly. */
    public boolean isFault() {
        return allowedBy == null;
    }

    /** For example {@code lost-write in orders-0: [b] at offset 1 ...}. */
    @Override
    public String toString() {
        return kind.term() + " in " + where + ": " + evidence
                + (allowedBy == null ? "" : "\n      allowed: " + allowedBy);
    }
}
