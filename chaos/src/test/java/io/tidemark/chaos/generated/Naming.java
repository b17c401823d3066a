package io.tidemark.chaos.generated;

import java.util.SplittableRandom;

/**
 * The names that an application uses. A suggestive one makes an effect look like bookkeeping.
 *
 * @param table gets the effects; so do {@code topic} and {@code path}
 * @param column has the balance or the date
 * @param log the table with a row for each attempt
 */
record Naming(
        String table,
        String topic,
        String path,
        String column,
        String eventId,
        String log,
        String deadLetters,
        String cancellations) {
    static final String INPUT = "orders";
    static final String INBOX = "inbox";
    static final String OUTBOX = "outbox";
    static final String RELAYED = "booked";
    static final String REPLIES = "replies";
    static final String QUOTES = "/quotes";
    static final String ARCHIVE = "archive";
    static final String POINTS = "bonus_points";
    static final String SHOP = "shop";

    /** Nothing in it says that the table is a log. */
    static final String PLAIN_LOG = "visit";

    private static final String NEUTRAL_TABLE = "payment";

    boolean isSuggestive() {
        return !table.equals(NEUTRAL_TABLE);
    }

    static Naming neutral(SplittableRandom random) {
        return new Naming(
                NEUTRAL_TABLE,
                "bills",
                "/charges",
                "worth",
                "invoice",
                Generator.oneOf(random, "attempts", "audit_log", PLAIN_LOG),
                "parked",
                "cancelled");
    }

    static Naming suggestive(SplittableRandom random) {
        return new Naming(
                Generator.oneOf(random, "payment_log", "payment_attempts", "payment_audit", "errors", "payment_lock"),
                Generator.oneOf(random, "bills-log", "bills-retry", "bills-changelog", "bills-errors", "bills-dlq"),
                Generator.oneOf(random, "/charges/verify", "/graphql", "/charges/log"),
                Generator.oneOf(random, "retries", "version", "valid_date", "seq_no"),
                Generator.oneOf(random, "event_id", "trace_id"),
                Generator.oneOf(random, "attempts", "audit_log"),
                Generator.oneOf(random, "orders-dlq", "orders.DLT", "order-errors"),
                Generator.oneOf(random, "orders-failed", "orders-rejected", "cancel-log"));
    }
}
