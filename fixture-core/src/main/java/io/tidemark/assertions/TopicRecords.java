package io.tidemark.assertions;

import io.tidemark.internal.observe.inspection.ReadableLog;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What one reading has found in a topic, apart from the claim: the number of the selected records, and the first of them.
 *
 * @param first those that a message can show, in order
 * @param open how many of the records belong to open transactions, by producer id; empty if their outcome does not matter
 * @param committing the producers that are assumed to commit while the others abort; null if nothing is assumed
 */
record TopicRecords(
        TopicLogs logs,
        List<Placed> first,
        long count,
        SortedMap<Long, Long> open,
        @Nullable Set<Long> committing) {
    static final int MOST_SHOWN = 20;

    /** Limits the open transactions of which {@link #allOutcomes} returns each combination. */
    private static final int MAX_COMBINED = 10;

    record Placed(int partition, ReplicaRecord record) {}

    String name() {
        return logs.name();
    }

    /**
     * Returns the records for each way in which the open transactions can end, first if all abort and if all commit.
     *
     * @throws IllegalStateException if there are too many ways
     */
    List<TopicRecords> allOutcomes() {
        if (open.isEmpty()) {
            return List.of(this);
        }
        List<Long> producers = List.copyOf(open.keySet());
        if (producers.size() > MAX_COMBINED) {
            throw new IllegalStateException(producers.size() + " transactions are open in " + name()
                    + ", which can end in too many ways to check each. Wait for their end, or use readCommitted()");
        }
        int all = (1 << producers.size()) - 1;
        return IntStream.concat(IntStream.of(0, all), IntStream.range(1, all))
                .mapToObj(bits -> committing(IntStream.range(0, producers.size())
                        .filter(index -> (bits >> index & 1) == 1)
                        .mapToObj(producers::get)
                        .collect(Collectors.toCollection(TreeSet::new))))
                .toList();
    }

    /** Returns the records that remain if these producers commit their open transactions, and the others abort theirs. */
    TopicRecords committing(Set<Long> producerIds) {
        long committedCount =
                producerIds.stream().mapToLong(id -> open.getOrDefault(id, 0L)).sum();
        return new TopicRecords(logs, first, count - openCount() + committedCount, open, producerIds);
    }

    private long openCount() {
        return open.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns false for a selected record whose open transaction is assumed to abort. */
    boolean has(ReplicaRecord record) {
        return committing == null
                || record.transactionOutcome() != TransactionOutcome.OPEN
                || committing.contains(record.producerId());
    }

    /** Returns the records that a message shows. */
    List<Placed> shown() {
        return first.stream()
                .filter(placed -> has(placed.record()))
                .limit(MOST_SHOWN)
                .toList();
    }

    /** Passes on the records once more, to explain a miss. Unless they are few, it reads the logs, which may have lost some since. */
    void replay(RecordSink sink) {
        if (count <= MOST_SHOWN) {
            shown().forEach(placed -> sink.add(placed.partition(), placed.record()));
            return;
        }
        for (ReadableLog log : logs.all()) {
            logs.selection().in(log).forEach(record -> {
                if (has(record)) {
                    sink.add(log.state().partition(), record);
                }
            });
        }
    }

    static String counted(long count) {
        return count + (count == 1 ? " record" : " records");
    }

    /** Returns the first records with their partitions. */
    String text(boolean withHeaders) {
        StringBuilder text = new StringBuilder(
                "topic " + name() + logs.selection().isolation().suffix() + ": " + counted(count));
        List<Placed> shown = shown();
        int next = 0;
        for (PartitionState state : logs.partitions()) {
            text.append("\n  ").append(state.name());
            state.highWatermark()
                    .ifPresent(offset -> text.append(", high watermark ").append(offset));
            state.lastStableOffset()
                    .ifPresent(offset -> text.append(", last stable offset ").append(offset));
            while (next < shown.size() && shown.get(next).partition() == state.partition()) {
                ReplicaRecord record = shown.get(next++).record();
                text.append("\n    ").append(Difference.shortened(record));
                if (withHeaders && !record.headers().isEmpty()) {
                    text.append(" with headers ").append(Difference.shown(record.headers()));
                }
            }
            if (next == MOST_SHOWN && count > next) {
                text.append("\n    and so on");
                break;
            }
        }
        return text + logs.selection().remarksOn(logs.all()) + assumption();
    }

    private String assumption() {
        if (committing == null) {
            return "";
        }
        String outcome = committing.isEmpty()
                ? "they are aborted"
                : committing.size() == open.size()
                        ? "they are committed"
                        : "only those of the producer ids " + committing + " are committed";
        return "\nOpen transactions have " + counted(openCount()) + " here, and this is the topic if " + outcome
                + ". An assertion must hold however they end. To count their records now, use readUncommitted(); to leave them out, readCommitted().";
    }
}
