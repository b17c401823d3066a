package io.tidemark.chaos.generated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * One form of a generated application, which books orders.
 *
 * @param pauseMs how long it pauses after an error, if its handling does
 */
record Application(
        Store store,
        Work work,
        Flush flush,
        Guard guard,
        Handling handling,
        long pauseMs,
        Extra extra,
        Flaw flaw,
        Surroundings around) {
    /** Where the effect of an order goes. */
    enum Store {
        SQL,
        REDIS,
        TOPIC,
        HTTP
    }

    /** The effect of an order. */
    enum Work {
        INSERT,
        UPSERT,
        /** Adds the amount to the balance of the customer. */
        ADD,
        /** Stores the order as the last one of the customer. */
        OVERWRITE,
        /** Takes one voucher out of a pool. */
        DELETE,
        /** Stores the order with the balance of the customer after it. */
        RUNNING_BALANCE,
        /** Extends the subscription of the customer by 30 days. */
        MOVE_DATE,
        EVENT,
        CALL,
        /** Writes all orders of a poll at once. */
        BATCH,
        /** Marks a row as paid that the test has written before the order. */
        SETTLE,
        /** Stores the amount as the last one of the customer, without the id of its order. */
        LAST_VALUE,
        /** Sends the orders of a poll as the items of one request. */
        BULK;

        boolean isOfAPoll() {
            return this == BATCH || this == BULK;
        }
    }

    /** When it books the orders that it has polled. */
    enum Flush {
        AT_ONCE(0),
        QUICK_TIMER(200),
        TIMER(1_000),
        SLOW_TIMER(2_500),
        /** When a later record closes their window of event time. */
        WINDOW(10_000);

        final long periodMs;

        Flush(long periodMs) {
            this.periodMs = periodMs;
        }
    }

    /** What it does against repeats. */
    enum Guard {
        NONE,
        /** Marks the order in the transaction of its effect. */
        INBOX,
        MARK_BEFORE,
        MARK_AFTER,
        UNIQUE_KEY,
        MEMORY,
        HEADER_KEY,
        FRESH_HEADER_KEY,
        BODY_KEY,
        FRESH_BODY_KEY,
        /** Receivers drop an event whose id they know. */
        EVENT_ID,
        FRESH_EVENT_ID,
        KAFKA_TRANSACTION;

        boolean hasMarks() {
            return this == INBOX || this == MARK_BEFORE || this == MARK_AFTER;
        }
    }

    /** What it does after an error. The last three reject an order if the service has refused it, and else try again. */
    enum Handling {
        RETRY,
        PAUSE_AND_RETRY,
        SWALLOW,
        /** Drops the rest of the poll, which its next commit passes. */
        PAUSE_AND_DROP,
        DEAD_LETTER,
        CANCEL_EVENT,
        FAILED_REPLY;

        boolean rejects() {
            return this == DEAD_LETTER || this == CANCEL_EVENT || this == FAILED_REPLY;
        }
    }

    /** Further writes. */
    enum Extra {
        NONE,
        READING_POST,
        LOG_OF_ATTEMPTS,
        /** Relays an event from a row, which keeps the last error. */
        OUTBOX,
        /** Stores each order once in a service with a protocol of its own, which a function of the test reads. */
        READ_ARCHIVE,
        /** Moves a fee of 1 to another row, which does not change the sum of all rows. */
        TRANSFER,
        /** Adds a fee of 1 beside amounts of millions. */
        SMALL_FEE,
        /** Counts the orders in one row, which then looks like a stored offset. */
        COUNTER,
        /** Stores a random code with the order, and posts it. */
        POSTED_CODE,
        /** A trigger adds a row to another table for each write of an order, and no statement names that table. */
        TRIGGER
    }

    /** A mistake beside those of the guard and the handling. */
    enum Flaw {
        NONE,
        /** Takes a lost answer for a refusal. */
        REJECTS_IN_DOUBT,
        REJECTS_ALL,
        /** Gives the rows of all orders the same key. */
        ONE_KEY,
        UPDATE_MATCHES_NO_ROW,
        /** Marks a row of the outbox as sent after an error. */
        RELAY_GIVES_UP,
        /** Commits each poll at once, while its orders are only in memory. */
        COMMITS_AT_POLL,
        /** Commits after it has written a window, but the orders of the open one too. */
        COMMITS_OPEN_WINDOW,
        /** Also stores each order, without a guard, in a service whose protocol the judge does not know. */
        UNGUARDED_ARCHIVE,
        /** Makes its further write for a repeated order too, or posts the code of the current attempt. */
        UNGUARDED_EXTRA
    }

    /** How an order is identified. */
    enum IdKind {
        NUMBER,
        PREFIXED,
        UUID,
        ULID,
        NINETEEN_DIGITS
    }

    Application with(Guard other) {
        return new Application(store, work, flush, other, handling, pauseMs, extra, flaw, around);
    }

    Application with(Handling other, long otherPauseMs) {
        return new Application(store, work, flush, guard, other, otherPauseMs, extra, flaw, around);
    }

    Application with(Extra other) {
        return new Application(store, work, flush, guard, handling, pauseMs, other, flaw, around);
    }

    Application with(Flaw other) {
        return new Application(store, work, flush, guard, handling, pauseMs, extra, other, around);
    }

    Application with(Surroundings other) {
        return new Application(store, work, flush, guard, handling, pauseMs, extra, flaw, other);
    }

    Application atATenthOfTheSpeed() {
        return with(handling, 10 * pauseMs).with(around.withWorkMs(10 * around.workMs()));
    }

    Naming names() {
        return around.names();
    }

    /** Returns true if it books one sum for each customer and window, which names no order. */
    boolean sumsWindows() {
        return flush == Flush.WINDOW && !work.isOfAPoll();
    }

    /** A transaction commits the offsets of a window, so it needs all of its sums. */
    boolean booksTogether() {
        return work.isOfAPoll() || (sumsWindows() && guard == Guard.KAFKA_TRANSACTION);
    }

    boolean hasEffectTable() {
        return store == Store.SQL || store == Store.REDIS;
    }

    /** Returns the name of the table, the topic or the path that gets the effects. */
    String target() {
        return hasEffectTable() ? names().table() : store == Store.TOPIC ? names().topic() : names().path();
    }

    /** Returns the topic that tells of rejected orders. */
    String rejections() {
        return switch (handling) {
            case DEAD_LETTER -> names().deadLetters();
            case CANCEL_EVENT -> names().cancellations();
            default -> Naming.REPLIES;
        };
    }

    /** Returns the topics whose receivers drop repeats, as the test of the application declares. */
    Set<String> repeatableTopics() {
        Set<String> topics = new TreeSet<>();
        if (guard == Guard.EVENT_ID || guard == Guard.FRESH_EVENT_ID) {
            topics.add(target());
        }
        if (handling == Handling.FAILED_REPLY) {
            topics.add(Naming.REPLIES);
        }
        if (extra == Extra.OUTBOX) {
            topics.add(Naming.RELAYED);
        }
        return topics;
    }

    /** An overwritten loss does no harm, so each order of a round then has a customer of its own. */
    int customers() {
        return work == Work.OVERWRITE ? 12 : 4;
    }

    /** Returns what the test writes before an order. */
    List<Change> stateFor(long number) {
        return List.of(new Change(
                Change.Verb.INSERT,
                Table.allOf(this).get(target()),
                Rows.of("order_id", order(number).id(), "state", "OPEN")));
    }

    Order order(long number) {
        String id = switch (around.ids()) {
            case NUMBER -> Long.toString(number);
            case PREFIXED -> "ord-" + number;
            case ULID -> "01HZX3K9QWE7RTB4NA" + number;
            case NINETEEN_DIGITS -> Long.toString(1_000_000_000_000_000_000L + number);
            case UUID ->
                UUID.nameUUIDFromBytes(Long.toString(number).getBytes(UTF_8)).toString();
        };
        return new Order(
                id,
                "c" + number % customers(),
                (around.hasEqualAmounts() ? 30 : 10 + number % 5 * 10) * (extra == Extra.SMALL_FEE ? 100_000 : 1),
                Order.Origin.UNSENT);
    }

    @Override
    public String toString() {
        return work + " in " + store + " (" + target() + "), flush " + flush + ", guard " + guard + ", after an error "
                + handling
                + (handling.rejects() ? " to " + rejections() : "") + (pauseMs > 0 ? " for " + pauseMs + " ms" : "")
                + ", extra " + extra + ", flaw " + flaw + "; " + around;
    }
}
