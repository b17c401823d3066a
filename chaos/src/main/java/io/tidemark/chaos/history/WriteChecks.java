package io.tidemark.chaos.history;

import io.tidemark.chaos.history.Anomaly.Kind;
import io.tidemark.chaos.history.History.LogEnd;
import io.tidemark.chaos.history.History.Send;
import io.tidemark.chaos.history.History.Transaction;
import io.tidemark.chaos.history.History.TransactionEnd;
import io.tidemark.chaos.history.HistoryIndex.Entry;
import io.tidemark.chaos.history.HistoryIndex.Place;
import io.tidemark.chaos.history.HistoryIndex.Standing;
import io.tidemark.chaos.history.ReadRanges.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds lost, unseen and duplicate writes, several values at one offset, and torn transactions. */
record WriteChecks(HistoryIndex index, AllowedAnomalies allowances, List<Anomaly> anomalies) {
    static final String VERSION_1 =
            "with transactions version 1, a delayed commit, abort or write of one transaction can affect"
                    + " the producer's next one (KAFKA-17754, KIP-890)";

    void check() {
        index.history().sends().forEach(this::checkIsThere);
        index.traces().forEach(this::checkIsOnce);
        index.logs()
                .forEach((partition, log) -> log.forEach((offset, entries) -> checkIsOne(partition, offset, entries)));
        checkTransactionsAreWhole();
    }

    private void checkIsThere(Send send) {
        if (index.standing(send) != Standing.WRITTEN
                || !index.seenAnywhere(send.value()).isEmpty()
                || isCompactedAway(send)) {
            return;
        }
        String partition = HistoryIndex.partitionOf(send);
        String written = "[" + send.value() + "] of " + send.process() + " was acknowledged at offset " + send.offset()
                + " (event " + send.answerStep() + ")";
        Span span = index.passedOver(partition, send.offset());
        LogEnd end = index.endOf(partition);
        if (span != null) {
            add(
                    Kind.LOST_WRITE,
                    partition,
                    written + ", but " + span.lane() + " read from " + span.startOffset() + " to " + span.endOffset()
                            + " without seeing it",
                    versionOne(send));
        } else if (end != null && end.endOffset() <= send.offset()) {
            add(
                    Kind.UNSEEN,
                    partition,
                    written + ", but the log ended at " + end.endOffset() + " when " + end.process()
                            + " read it to its end",
                    versionOne(send));
        }
    }

    private boolean isCompactedAway(Send send) {
        String partition = HistoryIndex.partitionOf(send);
        return allowances.compacted().contains(partition) && index.hasNewer(partition, send.offset(), send.key());
    }

    private void checkIsOnce(String value, ValueTrace trace) {
        // Consumers with read_uncommitted also see aborted records, which the application may have sent again.
        Set<Place> places = trace.isTransactional() ? trace.seenCommitted() : trace.seenAnywhere();
        if (places.size() > 1 && trace.sendCount() > 0) {
            add(
                    Kind.DUPLICATE,
                    places.iterator().next().partition(),
                    "[" + value + "] is at " + places + ", and was sent " + trace.sendCount() + " times",
                    null);
        }
    }

    private void checkIsOne(String partition, long offset, List<Entry> entries) {
        if (entries.size() > 1) {
            add(
                    Kind.INCONSISTENT_OFFSETS,
                    partition,
                    "offset " + offset + " was acknowledged or polled with different values: "
                            + entries.stream()
                                    .map(entry -> "[" + entry.value() + "]")
                                    .toList(),
                    null);
        }
    }

    private void checkTransactionsAreWhole() {
        Map<Long, List<Send>> byTransaction = new TreeMap<>();
        for (Send send : index.history().sends()) {
            Transaction transaction = index.transactionOf(send);
            if (transaction != null && transaction.end() == TransactionEnd.INDETERMINATE) {
                byTransaction
                        .computeIfAbsent(transaction.number(), none -> new ArrayList<>())
                        .add(send);
            }
        }
        byTransaction.values().forEach(this::checkIsWhole);
    }

    private void checkIsWhole(List<Send> sends) {
        List<Send> seen = sends.stream()
                .filter(send -> !index.seenCommitted(send.value()).isEmpty())
                .toList();
        List<Send> missing = sends.stream().filter(this::isKnownToBeMissing).toList();
        if (!seen.isEmpty() && !missing.isEmpty()) {
            add(
                    Kind.TORN_TRANSACTION,
                    "transaction " + sends.getFirst().transaction() + " of "
                            + sends.getFirst().process(),
                    "of one transaction, " + values(seen) + " was read and " + values(missing) + " is missing",
                    versionOne(sends.getFirst()));
        }
    }

    private boolean isKnownToBeMissing(Send send) {
        String partition = send.partition();
        return partition != null
                && send.offset() != History.UNKNOWN
                && index.seenAnywhere(send.value()).isEmpty()
                && !isCompactedAway(send)
                && index.passedOver(partition, send.offset()) != null;
    }

    private static List<String> values(List<Send> sends) {
        return sends.stream().map(Send::value).toList();
    }

    private @Nullable String versionOne(Send send) {
        return allowances.transactionsVersion() < 2 && send.transaction() != History.NO_TRANSACTION ? VERSION_1 : null;
    }

    private void add(Kind kind, String where, String evidence, @Nullable String allowedBy) {
        anomalies.add(new Anomaly(kind, where, evidence, allowedBy));
    }
}
