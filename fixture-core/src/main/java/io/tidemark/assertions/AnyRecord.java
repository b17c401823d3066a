package io.tidemark.assertions;

import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a record that passes the user's assertions. Each record that fails them costs an exception, and the expected one is most
 * likely new. So the first reading tries only the newest records of each partition, and a second one the others.
 */
final class AnyRecord<K, V> implements Function<TopicLogs, Checked> {
    private static final int MAX_SHOWN = 5;

    /** Limits the newest records that are kept, for all partitions together. */
    private static final int MAX_NEWEST_BYTES = 1 << 21;

    private static final int RECORD_BYTES = 200;

    private final RecordReading<K, V> reading;
    private final Consumer<? super TypedRecord<K, V>> assertions;
    private boolean hasSkipped;

    private record Sized<K, V>(TypedRecord<K, V> record, long bytes) {}

    AnyRecord(RecordReading<K, V> reading, Consumer<? super TypedRecord<K, V>> assertions) {
        this.reading = reading;
        this.assertions = assertions;
    }

    @Override
    public Checked apply(TopicLogs logs) {
        hasSkipped = false;
        Checked newest = logs.check(() -> new Search(logs, false));
        return newest.miss() != null && newest.miss().verdict() instanceof NotYet && hasSkipped
                ? logs.check(() -> new Search(logs, true))
                : newest;
    }

    private final class Search extends TypedTally<K, V> {
        private final boolean triesOlder;
        private final long maxBytesOfPartition;

        /** The last records of the topic, which a message explains. */
        private final Deque<Sized<K, V>> last = new ArrayDeque<>();

        /** The newest records before those, in the partition that is being read. */
        private Deque<Sized<K, V>> window = new ArrayDeque<>();

        /** The windows of earlier partitions. They are tried in turn, each from its end. */
        private final Deque<Deque<Sized<K, V>>> windows = new ArrayDeque<>();

        private long windowBytes;
        private boolean isFound;

        Search(TopicLogs logs, boolean triesOlder) {
            super(logs.name(), reading);
            this.triesOlder = triesOlder;
            this.maxBytesOfPartition = MAX_NEWEST_BYTES / Math.max(1, logs.all().size());
        }

        @Override
        void take(TypedRecord<K, V> record, ReplicaRecord stored) {
            last.addLast(new Sized<>(record, RECORD_BYTES + reading.sizeOf(stored)));
            if (last.size() <= MAX_SHOWN) {
                return;
            }
            Sized<K, V> next = last.removeFirst();
            if (!window.isEmpty()
                    && window.getLast().record().partition() != next.record().partition()) {
                windows.addFirst(window);
                window = new ArrayDeque<>();
                windowBytes = 0;
            }
            window.addLast(next);
            windowBytes += next.bytes();
            while (windowBytes > maxBytesOfPartition) {
                Sized<K, V> older = window.removeFirst();
                windowBytes -= older.bytes();
                hasSkipped = true;
                isFound = isFound || (triesOlder && failureOf(older) == null);
            }
        }

        @Override
        @Nullable
        Miss judge(TopicRecords records) {
            Deque<Supplier<String>> reasons = new ArrayDeque<>();
            Throwable ofLast = null;
            while (!isFound && !last.isEmpty()) {
                Sized<K, V> next = last.removeLast();
                Throwable failure = failureOf(next);
                isFound = failure == null;
                ofLast = ofLast == null ? failure : ofLast;
                if (failure != null) {
                    reasons.addFirst(() -> reasonOf(records.name(), next.record(), failure));
                }
            }
            windows.addFirst(window);
            while (!isFound && !windows.isEmpty()) {
                Deque<Sized<K, V>> next = windows.removeFirst();
                if (!next.isEmpty()) {
                    isFound = failureOf(next.removeLast()) == null;
                    windows.addLast(next);
                }
            }
            String heading = records.count() > MAX_SHOWN ? "These are the last " + MAX_SHOWN + " records.\n" : "";
            return isFound
                    ? null
                    : Miss.ofCounted(
                            "%s, and none passes them",
                            records.count(),
                            () -> heading + reasons.stream().map(Supplier::get).collect(Collectors.joining("\n")),
                            () -> new Mismatch.Absent(records.name()),
                            ofLast);
        }
    }

    private @Nullable Throwable failureOf(Sized<K, V> kept) {
        return RecordsAssert.failureOf(() -> assertions.accept(kept.record())).orElse(null);
    }

    private static String reasonOf(String topic, TypedRecord<?, ?> record, Throwable failure) {
        return "The record at offset " + record.offset() + " of " + topic + "-" + record.partition()
                + " does not pass:\n" + RecordsAssert.textOf(failure).indent(2) + "  The record is "
                + Difference.shortened(record);
    }
}
