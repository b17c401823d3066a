package io.tidemark.chaos.history;

import io.tidemark.chaos.history.Anomaly.Kind;
import io.tidemark.chaos.history.History.Poll;
import io.tidemark.chaos.history.History.Seen;
import io.tidemark.chaos.history.History.Send;
import io.tidemark.chaos.history.History.Transaction;
import io.tidemark.chaos.history.History.TransactionEnd;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds records that consumers should not have seen: aborted, not yet committed, or never sent. */
final class ReadChecks {
    private final HistoryIndex index;
    private final AllowedAnomalies allowances;
    private final List<Anomaly> anomalies;
    private final Set<String> told = new HashSet<>();

    ReadChecks(HistoryIndex index, AllowedAnomalies allowances, List<Anomaly> anomalies) {
        this.index = index;
        this.allowances = allowances;
        this.anomalies = anomalies;
    }

    void check() {
        Set<String> topics = new HashSet<>();
        for (Send send : index.history().sends()) {
            String partition = send.partition();
            if (partition != null) {
                topics.add(topicOf(partition));
            }
        }
        for (Poll poll : index.history().polls()) {
            for (Seen seen : poll.seen()) {
                ValueTrace trace = index.traceOf(seen.value());
                // Of several sends of the value, the last one is the most likely explanation.
                Send send = trace.lastSend();
                if (send != null) {
                    if (!trace.mayBeCommittedAt(poll.step())) {
                        addUncommitted(poll, seen, send);
                    }
                } else if (topics.contains(topicOf(seen.partition())) && !allowances.otherWriters()) {
                    add(Kind.UNWRITTEN_READ, poll, seen, "but no recorded producer sent it", null);
                }
            }
        }
    }

    private void addUncommitted(Poll poll, Seen seen, Send send) {
        Transaction transaction = index.transactionOf(send);
        String allowedBy = allowedBy(poll, send);
        if (transaction == null) {
            String why = "but its send failed (event " + send.answerStep() + "): " + send.why();
            add(Kind.ABORTED_READ, poll, seen, why, allowedBy);
            return;
        }
        String subject = "but transaction " + transaction.number() + " of " + transaction.process();
        if (transaction.end() == TransactionEnd.ABORTED) {
            add(
                    Kind.ABORTED_READ,
                    poll,
                    seen,
                    subject + " was aborted (event " + transaction.endStep() + ")",
                    allowedBy);
        } else {
            String own = transaction.process().equals(poll.process()) ? ", its own," : "";
            String commit = transaction.commitStep() == History.UNKNOWN
                    ? " was never committed"
                    : " was committed only later (event " + transaction.commitStep() + ")";
            add(Kind.PRECOMMITTED_READ, poll, seen, subject + own + commit, allowedBy);
        }
    }

    private @Nullable String allowedBy(Poll poll, Send send) {
        if (send.transaction() == History.NO_TRANSACTION) {
            return null;
        }
        if (!poll.committedOnly()) {
            return "the consumer has isolation.level=read_uncommitted";
        }
        return allowances.transactionsVersion() < 2 ? WriteChecks.VERSION_1 : null;
    }

    private void add(Kind kind, Poll poll, Seen seen, String why, @Nullable String allowedBy) {
        if (told.add(kind + seen.partition() + '@' + seen.offset() + (allowedBy == null))) {
            anomalies.add(new Anomaly(
                    kind,
                    seen.partition(),
                    poll.lane() + " saw [" + seen.value() + "] at offset " + seen.offset() + " (event " + poll.step()
                            + "), " + why,
                    allowedBy));
        }
    }

    private static String topicOf(String partition) {
        return partition.substring(0, partition.lastIndexOf('-'));
    }
}
