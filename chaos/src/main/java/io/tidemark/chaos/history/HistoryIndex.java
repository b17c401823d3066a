package io.tidemark.chaos.history;

import io.tidemark.chaos.history.History.LogEnd;
import io.tidemark.chaos.history.History.Poll;
import io.tidemark.chaos.history.History.Position;
import io.tidemark.chaos.history.History.Seen;
import io.tidemark.chaos.history.History.Send;
import io.tidemark.chaos.history.History.SendOutcome;
import io.tidemark.chaos.history.History.Transaction;
import io.tidemark.chaos.history.ReadRanges.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index over a history by partition and value: which records must be in each log, which were read there, and which
 * offsets were passed by a consumer.
 */
final class HistoryIndex {
    /**
     * Whether a record is in the log for {@code read_committed} consumers, given the outcomes of send and transaction.
     */
    enum Standing {
        WRITTEN,
        NOT_WRITTEN,
        UNKNOWN
    }

    /** A record at an offset. */
    record Entry(String value, @Nullable String key) {}

    /** A consumer as the reader of one partition. */
    record Reading(String lane, String partition) {}

    /** The partition and offset at which a value was read. */
    record Place(String partition, long offset) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byPartition = partition.compareTo(other.partition);
            return byPartition != 0 ? byPartition : Long.compare(offset, other.offset);
        }

        @Override
        public String toString() {
            return partition + " offset " + offset;
        }
    }

    private final History history;
    private final Map<Long, Transaction> transactions = new HashMap<>();
    private final Map<String, ValueTrace> traces = new LinkedHashMap<>();
    private final Map<String, NavigableMap<Long, List<Entry>>> logs = new TreeMap<>();
    private final List<Object> moves = new ArrayList<>();
    private final Map<String, LogEnd> ends = new HashMap<>();
    /** The highest offset of each key, for the partitions that were asked for. */
    private final Map<String, Map<String, Long>> newestOffsets = new HashMap<>();

    private final Map<String, NavigableMap<Long, Long>> transactionsByEnd = new HashMap<>();

    /** By partition; null until they are asked for, which only happens for a write that nobody has seen. */
    private @Nullable Map<String, ReadRanges> ranges;

    HistoryIndex(History history) {
        this.history = history;
        history.transactions().forEach(transaction -> transactions.put(transaction.number(), transaction));
        findTransactionsOfProcesses();
        for (Send send : history.sends()) {
            traces.computeIfAbsent(send.value(), none -> new ValueTrace())
                    .onSend(send, standing(send), transactionOf(send));
            if (standing(send) == Standing.WRITTEN) {
                add(partitionOf(send), send.offset(), new Entry(send.value(), send.key()));
            }
        }
        for (Poll poll : history.polls()) {
            for (Seen seen : poll.seen()) {
                ValueTrace trace = traces.computeIfAbsent(seen.value(), none -> new ValueTrace());
                if (trace.onSeen(new Place(seen.partition(), seen.offset()), poll.committedOnly())) {
                    add(seen.partition(), seen.offset(), new Entry(seen.value(), seen.key()));
                }
            }
        }
        moves.addAll(history.positions());
        moves.addAll(history.polls());
        moves.sort(Comparator.comparingLong(
                move -> move instanceof Position position ? position.step() : ((Poll) move).step()));
        history.logEnds()
                .forEach(end -> ends.merge(
                        end.partition(), end, (first, next) -> next.endOffset() > first.endOffset() ? next : first));
    }

    private void findTransactionsOfProcesses() {
        Map<Long, Long> lastSends = new HashMap<>();
        history.sends().forEach(send -> lastSends.merge(send.transaction(), send.step(), Math::max));
        for (Transaction transaction : history.transactions()) {
            // An open transaction counts until its last send: the process may have crashed, and later polls may belong
            // to its restart.
            long end = transaction.endStep() != History.UNKNOWN
                    ? transaction.endStep()
                    : Math.max(transaction.beginStep(), lastSends.getOrDefault(transaction.number(), History.UNKNOWN));
            transactionsByEnd
                    .computeIfAbsent(transaction.process(), none -> new TreeMap<>())
                    .put(end, transaction.number());
        }
    }

    private void add(String partition, long offset, Entry entry) {
        logs.computeIfAbsent(partition, none -> new TreeMap<>()).merge(offset, List.of(entry), HistoryIndex::joined);
    }

    /** Adds a single entry to the known ones, unless one of them has its value. */
    private static List<Entry> joined(List<Entry> known, List<Entry> single) {
        for (Entry other : known) {
            if (other.value().equals(single.getFirst().value())) {
                return known;
            }
        }
        return Stream.concat(known.stream(), single.stream()).toList();
    }

    /** Returns the spans of each partition, the oldest first. */
    private Map<String, List<Span>> findSpans() {
        Map<String, List<Span>> spans = new HashMap<>();
        Map<Reading, Long> starts = new HashMap<>();
        for (Object move : moves) {
            if (move instanceof Position position) {
                starts.compute(
                        new Reading(position.lane(), position.partition()),
                        (reading, before) -> position.offset() == History.UNKNOWN ? null : position.offset());
            } else if (move instanceof Poll poll) {
                for (Seen seen : poll.seen()) {
                    long start = starts.merge(new Reading(poll.lane(), seen.partition()), seen.offset(), Math::min);
                    addSpan(spans, seen.partition(), new Span(poll.lane(), start, seen.offset() + 1));
                }
            }
        }
        for (LogEnd end : history.logEnds()) {
            addSpan(spans, end.partition(), new Span(end.process(), end.startOffset(), end.endOffset()));
        }
        return spans;
    }

    private static void addSpan(Map<String, List<Span>> spans, String partition, Span span) {
        List<Span> known = spans.computeIfAbsent(partition, none -> new ArrayList<>());
        int last = known.size() - 1;
        // Each record extends the span of its consumer: keep only the longest one.
        if (last >= 0
                && known.get(last).lane().equals(span.lane())
                && known.get(last).startOffset() == span.startOffset()
                && known.get(last).endOffset() <= span.endOffset()) {
            known.set(last, span);
        } else {
            known.add(span);
        }
    }

    History history() {
        return history;
    }

    /** Returns each {@link Position} and each {@link Poll}, in the order of their steps. */
    List<Object> moves() {
        return moves;
    }

    /** Returns the trace of each value, in the order of their first sends. */
    Map<String, ValueTrace> traces() {
        return traces;
    }

    /** Returns the trace of a value that was sent or polled. */
    ValueTrace traceOf(String value) {
        return Objects.requireNonNull(traces.get(value));
    }

    /** Returns the known records of each log, by partition and offset: acknowledged and committed, or read. */
    Map<String, NavigableMap<Long, List<Entry>>> logs() {
        return logs;
    }

    @Nullable
    Transaction transactionOf(Send send) {
        return transactions.get(send.transaction());
    }

    /** Returns the process's transaction that ends next after a poll, to which the poll belongs; or NO_TRANSACTION. */
    long transactionAt(Poll poll) {
        NavigableMap<Long, Long> byEnd = transactionsByEnd.get(poll.process());
        Map.Entry<Long, Long> next = byEnd == null ? null : byEnd.higherEntry(poll.step());
        return next == null ? History.NO_TRANSACTION : next.getValue();
    }

    Set<Place> seenAnywhere(String value) {
        return traceOf(value).seenAnywhere();
    }

    Set<Place> seenCommitted(String value) {
        return traceOf(value).seenCommitted();
    }

    /** Returns a range that a consumer read and that contains this offset, or null. */
    @Nullable
    Span passedOver(String partition, long offset) {
        if (ranges == null) {
            Map<String, ReadRanges> found = new HashMap<>();
            findSpans().forEach((name, spans) -> found.put(name, new ReadRanges(spans)));
            ranges = found;
        }
        ReadRanges read = ranges.get(partition);
        return read == null ? null : read.firstOver(offset);
    }

    /** Returns the greatest end to which the partition was read, or null if it was never read to its end. */
    @Nullable
    LogEnd endOf(String partition) {
        return ends.get(partition);
    }

    /** Returns true if a newer record with the same key is known, so that compaction may have removed this one. */
    boolean hasNewer(String partition, long offset, @Nullable String key) {
        return key != null
                && newestOffsets
                                .computeIfAbsent(partition, this::newestOffsetsIn)
                                .getOrDefault(key, offset)
                        > offset;
    }

    private Map<String, Long> newestOffsetsIn(String partition) {
        Map<String, Long> newest = new HashMap<>();
        logs.getOrDefault(partition, new TreeMap<>())
                .forEach((offset, entries) -> entries.forEach(entry -> newest.put(entry.key(), offset)));
        return newest;
    }

    Standing standing(Send send) {
        if (send.outcome() == SendOutcome.FAILED) {
            return Standing.NOT_WRITTEN;
        }
        Transaction transaction = transactionOf(send);
        return switch (transaction == null ? History.TransactionEnd.COMMITTED : transaction.end()) {
            case COMMITTED -> send.outcome() == SendOutcome.OK ? Standing.WRITTEN : Standing.UNKNOWN;
            case ABORTED, OPEN -> Standing.NOT_WRITTEN;
            case INDETERMINATE -> Standing.UNKNOWN;
        };
    }

    static String partitionOf(Send send) {
        return Objects.requireNonNullElse(send.partition(), "an unknown partition");
    }
}
