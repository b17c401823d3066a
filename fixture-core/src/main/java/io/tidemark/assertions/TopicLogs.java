package io.tidemark.assertions;

import io.tidemark.ClusterWork;
import io.tidemark.TopicHandle;
import io.tidemark.assertions.RecordSelection.Isolation;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.observe.inspection.ReadableLog;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The logs of a topic's leaders, up to the offsets of one moment. Each reading of them streams the selected records anew.
 *
 * @param all the records that a consumer can read, before the selection
 */
record TopicLogs(String name, RecordSelection selection, List<ReadableLog> all) {
    /**
     * Takes the state of the partitions, and reads no record yet.
     *
     * @throws IllegalStateException if a partition has no leader
     * @throws IllegalArgumentException if the topic is deleted meanwhile
     */
    static TopicLogs of(TopicHandle topic, RecordSelection selection) {
        return new TopicLogs(
                topic.name(), selection, ClusterWork.logs(topic, selection.isolation() == Isolation.READ_COMMITTED));
    }

    List<PartitionState> partitions() {
        return all.stream().map(ReadableLog::state).toList();
    }

    /**
     * Judges the records if all open transactions are aborted, and if all are committed. These two decide a claim that some records
     * are there, that others are not, or both. Returns the first of them that fails, if one does.
     */
    Checked check(Supplier<Tally> tallies) {
        return check(
                tallies,
                selection.isolation() == Isolation.ANY_OUTCOME
                        && all.stream()
                                .anyMatch(log -> !log.state()
                                        .lastStableOffset()
                                        .equals(log.state().highWatermark())));
    }

    private Checked check(Supplier<Tally> tallies, boolean expectsOpen) {
        Tally ifCommitted = tallies.get();
        Tally ifAborted = expectsOpen ? tallies.get() : ifCommitted;
        TopicRecords records = read(expectsOpen ? new BothOutcomes(ifAborted, ifCommitted) : ifCommitted);
        if (records.open().isEmpty()) {
            return new Checked(records, ifCommitted.miss(records));
        }
        if (!expectsOpen) {
            // The leader does not know of a transaction that its log leaves open.
            return check(tallies, true);
        }
        TopicRecords aborted = records.committing(Set.of());
        Miss miss = ifAborted.miss(aborted);
        if (miss != null) {
            return new Checked(aborted, miss);
        }
        TopicRecords committed = records.committing(records.open().keySet());
        return new Checked(committed, ifCommitted.miss(committed));
    }

    private record BothOutcomes(Tally ifAborted, Tally ifCommitted) implements RecordSink {
        @Override
        public void add(int partition, ReplicaRecord record) {
            if (record.transactionOutcome() != TransactionOutcome.OPEN && ifAborted.needsRecords()) {
                ifAborted.add(partition, record);
            }
            if (ifCommitted.needsRecords()) {
                ifCommitted.add(partition, record);
            }
        }

        @Override
        public boolean needsRecords() {
            return ifAborted.needsRecords() || ifCommitted.needsRecords();
        }

        @Override
        public @Nullable String onlyKey() {
            return ifCommitted.onlyKey();
        }
    }

    /** Passes on the selected records, also those of open transactions, and counts them. */
    TopicRecords read(RecordSink sink) {
        Reading reading = new Reading(sink);
        all.forEach(reading::read);
        return new TopicRecords(this, reading.first, reading.count, reading.open, null);
    }

    /** Decodes records while the sink or a message needs them. It takes the number of the others from the headers of their batches. */
    private final class Reading {
        private final RecordSink sink;
        private final List<TopicRecords.Placed> first = new ArrayList<>();
        private final SortedMap<Long, Long> open = new TreeMap<>();
        private long count;
        private long openCount;
        private long nextOffset;

        Reading(RecordSink sink) {
            this.sink = sink;
        }

        void read(ReadableLog log) {
            RecordScan records = selection.in(log);
            int partition = log.state().partition();
            nextOffset = 0;
            if (!needsRecords() || !narrowed(records).forEachWhile(record -> take(partition, record))) {
                records.from(nextOffset)
                        .countByBatch((batch, outcome, inBatch) -> count(batch.producerId(), outcome, inBatch));
            }
        }

        /** Only counts the records of other keys, so that their values are not copied or decoded. */
        private RecordScan narrowed(RecordScan records) {
            String key = sink.onlyKey();
            return key == null
                    ? records
                    : records.where(record -> {
                        boolean isNeeded = showsMore() || key.equals(ReplicaRecords.exactKey(record));
                        if (!isNeeded) {
                            count(record.producerId(), record.transactionOutcome(), 1);
                        }
                        return isNeeded;
                    });
        }

        private boolean take(int partition, ReplicaRecord record) {
            if (showsMore()
                    && (!isOpen(record.transactionOutcome())
                            || open.getOrDefault(record.producerId(), 0L) < TopicRecords.MOST_SHOWN)) {
                first.add(new TopicRecords.Placed(partition, record));
            }
            count(record.producerId(), record.transactionOutcome(), 1);
            nextOffset = record.offset() + 1;
            if (sink.needsRecords()) {
                sink.add(partition, record);
            }
            return needsRecords();
        }

        private void count(long producerId, TransactionOutcome outcome, long added) {
            count += added;
            if (isOpen(outcome)) {
                openCount += added;
                open.merge(producerId, added, Long::sum);
            }
        }

        private boolean isOpen(TransactionOutcome outcome) {
            return outcome == TransactionOutcome.OPEN && selection.isolation() == Isolation.ANY_OUTCOME;
        }

        private boolean needsRecords() {
            return sink.needsRecords() || showsMore();
        }

        /** Returns true until each outcome of the open transactions has its records for a message. */
        private boolean showsMore() {
            return count - openCount < TopicRecords.MOST_SHOWN;
        }
    }
}
