package io.tidemark.chaos.history;

import io.tidemark.chaos.history.Anomaly.Kind;
import io.tidemark.chaos.history.History.Poll;
import io.tidemark.chaos.history.History.Seen;
import io.tidemark.chaos.history.History.Send;
import io.tidemark.chaos.history.HistoryIndex.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds transactions that depend on each other in a cycle. There are two kinds of dependency: a transaction wrote just
 * before another one in a partition (ww), or its record was read by the other one (wr).
 *
 * <p>Kafka lets transactions write to a partition at the same time, so cycles that contain ww are allowed. A cycle of
 * wr only is a fault: each transaction read records of the other before they were committed.
 */
record CycleCheck(HistoryIndex index, List<Anomaly> anomalies) {
    private static final String NO_WRITE_ISOLATION =
            "Kafka does not isolate the writes of transactions from each other: they may interleave in a partition";

    /**
     * A dependency between two transactions, through a value in a partition.
     *
     * @param valueBefore the value that precedes it in the log; null if the dependency is that it was read
     */
    private record Edge(
            long from, long to, String partition, @Nullable String valueBefore, String value) implements Cycles.Edge {
        @Override
        public String toString() {
            return valueBefore == null
                    ? from + " -wr-> " + to + " by [" + value + "] seen in " + partition
                    : from + " -ww-> " + to + " by [" + valueBefore + "] before [" + value + "] in " + partition;
        }
    }

    void check() {
        if (index.history().transactions().size() < 2) {
            return;
        }
        List<Edge> writes = writesBefore();
        List<Edge> reads = readsFrom();
        Set<Long> blamed = new HashSet<>();
        report(Kind.CIRCULAR_FLOW, reads, blamed, null);
        report(Kind.WRITE_CYCLE, writes, blamed, NO_WRITE_ISOLATION);
        List<Edge> both = new ArrayList<>(writes);
        both.addAll(reads);
        report(Kind.CIRCULAR_FLOW, both, blamed, NO_WRITE_ISOLATION);
    }

    private List<Edge> writesBefore() {
        List<Edge> edges = new ArrayList<>();
        for (Map.Entry<String, NavigableMap<Long, List<Entry>>> log :
                index.logs().entrySet()) {
            long before = History.NO_TRANSACTION;
            String valueBefore = "";
            for (Map.Entry<Long, List<Entry>> at : log.getValue().entrySet()) {
                String value = at.getValue().getFirst().value();
                long transaction = writerOf(value);
                if (transaction != History.NO_TRANSACTION) {
                    if (before != History.NO_TRANSACTION && before != transaction) {
                        edges.add(new Edge(before, transaction, log.getKey(), valueBefore, value));
                    }
                    before = transaction;
                    valueBefore = value;
                }
            }
        }
        return edges;
    }

    private List<Edge> readsFrom() {
        List<Edge> edges = new ArrayList<>();
        for (Poll poll : index.history().polls()) {
            long reader = poll.committedOnly() ? index.transactionAt(poll) : History.NO_TRANSACTION;
            if (reader == History.NO_TRANSACTION) {
                continue;
            }
            for (Seen seen : poll.seen()) {
                long writer = writerOf(seen.value());
                if (writer != History.NO_TRANSACTION && writer != reader) {
                    edges.add(new Edge(writer, reader, seen.partition(), null, seen.value()));
                }
            }
        }
        return edges;
    }

    /** Returns the transaction that sent a value; NO_TRANSACTION if the value was sent more than once. */
    private long writerOf(String value) {
        ValueTrace trace = index.traceOf(value);
        Send send = trace.lastSend();
        return send != null && trace.sendCount() == 1 ? send.transaction() : History.NO_TRANSACTION;
    }

    private void report(Kind kind, List<Edge> edges, Set<Long> blamed, @Nullable String allowedBy) {
        for (List<Edge> cycle : new Cycles<>(edges).find(blamed)) {
            anomalies.add(new Anomaly(
                    kind,
                    "transactions " + cycle.stream().map(Edge::from).sorted().toList(),
                    cycle.stream().map(Edge::toString).collect(Collectors.joining("; ")),
                    allowedBy));
        }
    }
}
