package io.tidemark.assertions;

import io.tidemark.assertions.RecordReading.Unreadable;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.assertj.core.api.ListAssert;
import org.jspecify.annotations.Nullable;

/**
 * Passes all records to the user's assertions, once for each outcome of the open transactions. It has to keep them, and refuses more
 * than a {@link HeapBudget} allows. A record that the last look has read in the same form is not deserialized again.
 */
final class AllRecords<K, V> implements Function<TopicLogs, Checked> {
    /** The memory of a {@link TypedRecord} and of its place in the lists, without its key and value. */
    private static final int TYPED_BYTES = 160;

    private final RecordReading<K, V> reading;
    private final Consumer<ListAssert<TypedRecord<K, V>>> assertions;
    private Deque<Kept<K, V>> kept = new ArrayDeque<>();

    /** Has either the deserialized record, or the reason why there is none. */
    private record Kept<K, V>(
            int partition,
            ReplicaRecord stored,
            @Nullable TypedRecord<K, V> typed,
            @Nullable Unreadable unreadable) {}

    AllRecords(RecordReading<K, V> reading, Consumer<ListAssert<TypedRecord<K, V>>> assertions) {
        this.reading = reading;
        this.assertions = assertions;
    }

    @Override
    public Checked apply(TopicLogs logs) {
        TopicRecords records = logs.read(new Keeping(logs.name()));
        for (TopicRecords outcome : records.allOutcomes()) {
            Miss miss = missOf(outcome);
            if (miss != null) {
                return new Checked(outcome, miss);
            }
        }
        return new Checked(records, null);
    }

    private final class Keeping implements RecordSink {
        private final String topic;
        private final HeapBudget budget;
        private final Deque<Kept<K, V>> before = kept;
        private boolean failsInEachOutcome;

        Keeping(String topic) {
            this.topic = topic;
            this.budget = new HeapBudget(
                    "For satisfy(...), the records of " + topic,
                    RecordSelection.REMEDY + ", use an assertion that keeps no records, such as anySatisfy");
            kept = new ArrayDeque<>();
        }

        @Override
        public void add(int partition, ReplicaRecord record) {
            budget.add(record);
            budget.add(TYPED_BYTES + reading.sizeOf(record));
            try {
                TypedRecord<K, V> known = takeKnown(partition, record);
                kept.add(new Kept<>(
                        partition, record, known == null ? reading.read(topic, partition, record) : known, null));
            } catch (Unreadable e) {
                // An exception takes much memory.
                budget.add(16 * TYPED_BYTES);
                kept.add(new Kept<>(partition, record, null, e));
                failsInEachOutcome = record.transactionOutcome() != TransactionOutcome.OPEN;
            }
        }

        /** Drops the records of the last look up to this one, and returns its result if nothing in it has changed. */
        private @Nullable TypedRecord<K, V> takeKnown(int partition, ReplicaRecord record) {
            while (!before.isEmpty() && isUpTo(before.getFirst(), partition, record.offset())) {
                Kept<K, V> old = before.removeFirst();
                if (old.partition() == partition
                        && old.stored().equals(record)
                        && old.stored().timestampMs() == record.timestampMs()
                        && old.stored().headers().equals(record.headers())) {
                    return old.typed();
                }
            }
            return null;
        }

        @Override
        public boolean needsRecords() {
            return !failsInEachOutcome;
        }
    }

    private static boolean isUpTo(Kept<?, ?> one, int partition, long offset) {
        return one.partition() < partition
                || (one.partition() == partition && one.stored().offset() <= offset);
    }

    private @Nullable Miss missOf(TopicRecords outcome) {
        List<TypedRecord<K, V>> records = new ArrayList<>(kept.size());
        for (Kept<K, V> one : kept) {
            if (outcome.has(one.stored())) {
                if (one.unreadable() != null) {
                    return one.unreadable().missOf(outcome);
                }
                records.add(one.typed());
            }
        }
        return RecordsAssert.failureOf(() -> assertions.accept(new ListAssert<>(List.copyOf(records))))
                .map(failure -> Miss.ofCounted(
                        "a list of %s that does not pass them",
                        outcome.count(),
                        () -> RecordsAssert.textOf(failure),
                        () -> new Mismatch.Rejected(outcome.name(), outcome.count(), failure),
                        failure))
                .orElse(null);
    }
}
