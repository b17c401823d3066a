package io.tidemark.chaos.history;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.history.History.Send;
import io.tidemark.chaos.history.History.SendOutcome;
import io.tidemark.chaos.history.HistoryIndex.Standing;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a history for the anomalies of Jepsen's workload for Kafka. {@link Anomaly.Kind} lists them all.
 *
 * <p>The checker reports only what is certain:
 *
 * <ul>
 *   <li>A write is lost only if a consumer read past its offset, or read the log to its end.
 *   <li>Gaps between offsets count as transaction markers.
 *   <li>After a rebalance or a seek, a consumer may continue at any offset.
 *   <li>Sends of two threads through one producer are ordered only if one was acknowledged before the other was called.
 * </ul>
 *
 * <pre>{@code
 * HistoryVerdict verdict = new HistoryChecker().check(recorder.history());
 * verdict.assertHolds();
 * }</pre>
 *
 * <p>The checker reports a cycle through each transaction that lies on one. Its searches follow at most a million
 * dependencies, plus 20 for each dependency in the history. After that, it reports one cycle for each set of
 * transactions that all depend on each other.
 */
@ApiStatus.Stable
public final class HistoryChecker {
    private final AllowedAnomalies allowances;

    /** Creates a checker that allows no exceptions and expects {@code transaction.version} 2. */
    public HistoryChecker() {
        this(AllowedAnomalies.none());
    }

    /** Creates a checker that allows some anomalies. */
    public HistoryChecker(AllowedAnomalies allowances) {
        this.allowances = allowances;
    }

    /** Checks a history. The same history always gets the same verdict. */
    public HistoryVerdict check(History history) {
        HistoryIndex index = new HistoryIndex(history);
        List<Anomaly> anomalies = new ArrayList<>();
        new WriteChecks(index, allowances, anomalies).check();
        new ReadChecks(index, allowances, anomalies).check();
        new OrderChecks(index, allowances, anomalies).check();
        new CycleCheck(index, anomalies).check();
        boolean isEmpty = history.sends().isEmpty()
                && history.polls().stream().allMatch(poll -> poll.seen().isEmpty());
        return new HistoryVerdict(anomalies, isEmpty ? List.of(HistoryVerdict.EMPTY) : unknown(index), counts(history));
    }

    private static List<String> unknown(HistoryIndex index) {
        List<String> unknown = new ArrayList<>();
        for (Send send : index.history().sends()) {
            boolean isSeen = !index.seenAnywhere(send.value()).isEmpty();
            if (index.standing(send) == Standing.UNKNOWN) {
                unknown.add("outcome of [" + send.value() + "] unknown to its client: "
                        + (isSeen ? "it was written" : "it was not seen, and may still appear")
                        + (send.why().isEmpty() ? "" : " (" + send.why() + ")"));
            } else if (index.standing(send) == Standing.WRITTEN && !isSeen && isPending(index, send)) {
                unknown.add("[" + send.value() + "] was acknowledged at " + send.partition() + " offset "
                        + send.offset() + ", but no consumer has read that far: call readToEnd() to check it");
            }
        }
        return unknown;
    }

    private static boolean isPending(HistoryIndex index, Send send) {
        String partition = HistoryIndex.partitionOf(send);
        return index.passedOver(partition, send.offset()) == null && index.endOf(partition) == null;
    }

    private static String counts(History history) {
        long told = history.sends().stream()
                .filter(send -> send.outcome() == SendOutcome.OK)
                .count();
        long seen =
                history.polls().stream().mapToLong(poll -> poll.seen().size()).sum();
        return history.sends().size() + " sends, " + told + " acknowledged, "
                + history.transactions().size() + " transactions, " + seen + " records polled";
    }
}
