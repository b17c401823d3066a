package io.tidemark.chaos.history;

import io.tidemark.broker.types.ApiStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recorded history of sends, polls and transactions. A process is one application with all its producers and
 * consumers. Partitions have names such as {@code orders-0}. Each call and each answer has a number, in one order
 * across all processes. Methods such as {@code step()} return that number, and messages call it an <i>event</i>.
 * Immutable.
 *
 * <pre>{@code
 * History history = recorder.history();
 * assertThat(history.sends()).hasSize(100);
 * new HistoryChecker().check(history).assertHolds();
 * }</pre>
 *
 * @param sends all sends, in the order of the calls
 * @param polls all polls that returned records, in the order of their returns
 * @param positions all changes of a consumer's position by an assignment, a rebalance or a seek
 * @param transactions all transactions, in the order in which they began
 * @param logEnds the ends to which {@link HistoryRecorder#readToEnd} read partitions
 */
@ApiStatus.Stable
public record History(
        List<Send> sends,
        List<Poll> polls,
        List<Position> positions,
        List<Transaction> transactions,
        List<LogEnd> logEnds) {
    /** The value of {@link Send#transaction()} for a send outside of a transaction. */
    public static final long NO_TRANSACTION = -1;

    /** The value of an unknown offset or step. */
    public static final long UNKNOWN = -1;

    public History {
        sends = List.copyOf(sends);
        polls = List.copyOf(polls);
        positions = List.copyOf(positions);
        transactions = List.copyOf(transactions);
        logEnds = List.copyOf(logEnds);
    }

    /** The outcome of a send, as far as the producer knows it. */
    public enum SendOutcome {
        /** The record was acknowledged with its offset. */
        OK,
        /** The record is not in the log and never will be. */
        FAILED,
        /** There was no answer, or the client gave up: the record may be in the log, or may still be appended. */
        INDETERMINATE
    }

    /** The outcome of a transaction, as far as its producer knows it. */
    public enum TransactionEnd {
        /** The producer never requested a commit, and no abort succeeded. */
        OPEN,
        COMMITTED,
        ABORTED,
        /** The producer requested a commit and got no result. */
        INDETERMINATE
    }

    /**
     * A record that was sent.
     *
     * @param step the step of the call
     * @param answerStep the step of the answer; {@link #UNKNOWN} if there was none
     * @param process the process that sent the record
     * @param lane the producer and the thread; the sends of one lane are in order
     * @param transaction the number of the transaction, or {@link #NO_TRANSACTION}
     * @param partition the partition; null if the client did not choose one before it failed
     * @param offset the acknowledged offset, or {@link #UNKNOWN}
     * @param key the key as text, or null
     * @param value the value as text, which identifies the record
     * @param outcome the outcome
     * @param why the error message; empty if there was no error
     */
    public record Send(
            long step,
            long answerStep,
            String process,
            String lane,
            long transaction,
            @Nullable String partition,
            long offset,
            @Nullable String key,
            String value,
            SendOutcome outcome,
            String why) {}

    /**
     * A poll that returned records.
     *
     * @param step the step at which the poll returned
     * @param process the process that polled
     * @param lane the consumer; its polls continue where the last one ended
     * @param committedOnly true for {@code isolation.level=read_committed}
     * @param seen the records, in the order in which they were returned
     */
    public record Poll(long step, String process, String lane, boolean committedOnly, List<Seen> seen) {
        public Poll {
            seen = List.copyOf(seen);
        }
    }

    /** A record that was polled. */
    public record Seen(
            String partition, long offset, @Nullable String key, String value) {}

    /** A change of a consumer's position; the new offset may be {@link #UNKNOWN} to the recorder. */
    public record Position(long step, String lane, String partition, long offset) {}

    /**
     * A transaction.
     *
     * @param number a number that is unique in the history
     * @param process the process whose producer began it
     * @param beginStep the step at which it began
     * @param commitStep the step at which the commit was requested, or {@link #UNKNOWN}
     * @param endStep the step at which the commit or abort returned or failed, or {@link #UNKNOWN}
     * @param end the outcome
     */
    public record Transaction(
            long number, String process, long beginStep, long commitStep, long endStep, TransactionEnd end) {}

    /**
     * A partition that a process read to its end, from its first offset at that time; {@code endOffset} is exclusive.
     */
    public record LogEnd(String process, String partition, long startOffset, long endOffset) {}
}
