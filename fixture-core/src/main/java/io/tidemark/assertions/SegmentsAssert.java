package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ReplicaSegments;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.files.StoredSegment;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on the segments of a partition on the disk of one broker. Each one checks the current files. After
 * {@link #eventually()} each one waits until it holds, and fails early if the topic is deleted.
 *
 * <pre>{@code
 * // passes as soon as the log has rolled and the closed segment has one record for each key
 * assertThat(cluster.partition("prices", 0).segments(1)).eventually().hasSegments(2).isCompacted();
 *
 * // fails early if the first segment was deleted: its offsets are never used again
 * assertThat(cluster.partition("orders", 0).segments(1)).eventually().hasBaseOffsets(0, 100);
 * }</pre>
 */
@ApiStatus.Stable
public final class SegmentsAssert extends WaitingAssert<SegmentsAssert, ReplicaSegments> {
    /** The search for repeated keys ends after so many repetitions. */
    private static final int MOST_REPETITIONS = 100;

    /** The memory for an entry of a map from a key to an offset, without the characters of the key. */
    private static final int KEY_BYTES = 110;

    SegmentsAssert(ReplicaSegments segments, @Nullable Patience patience) {
        super(segments, SegmentsAssert.class, patience);
    }

    @Override
    Cluster cluster() {
        return actual.partition().cluster();
    }

    @Override
    SegmentsAssert waiting(@Nullable Patience patience) {
        return new SegmentsAssert(actual, patience);
    }

    /** Verifies the number of segments. It is 1 until the log rolls for the first time. */
    public SegmentsAssert hasSegments(int count) {
        return check("segments", count, List::size);
    }

    /**
     * Verifies the base offsets of all segments, in order. Before the log rolls for the first time,
     * {@code hasBaseOffsets(0)} passes. With {@link #eventually()}, fails early if the first expected segment was
     * deleted.
     */
    public SegmentsAssert hasBaseOffsets(long... baseOffsets) {
        List<Long> expected = Arrays.stream(baseOffsets).boxed().toList();
        return check(new Expectation<>("base offsets", expected.toString(), seen -> {
            List<Long> offsets =
                    seen.all().stream().map(StoredSegment::baseOffset).toList();
            if (offsets.equals(expected)) {
                return new Met();
            }
            boolean past = !offsets.isEmpty() && !expected.isEmpty() && offsets.getFirst() > expected.getFirst();
            return past && !seen.partition().uncleanElection()
                    ? new Never(offsets.toString(), "a deleted segment does not come back")
                    : new NotYet(offsets.toString());
        }));
    }

    /**
     * Verifies that files with these names exist, for example {@code 00000000000000000000.log}. There may be others.
     */
    public SegmentsAssert hasFiles(String... names) {
        requireAny(names, "name");
        return check(new Expectation<>("files", "with " + List.of(names), seen -> {
            List<String> there = seen.all().stream()
                    .flatMap(segment -> segment.files().keySet().stream())
                    .toList();
            List<String> missing =
                    Arrays.stream(names).filter(name -> !there.contains(name)).toList();
            return missing.isEmpty() ? new Met() : new NotYet("without " + missing);
        }));
    }

    /** Verifies the total size of all log files in bytes, without indexes. */
    public SegmentsAssert hasSize(long bytes) {
        return check("bytes of the logs", bytes, SegmentsAssert::bytes);
    }

    /** Verifies that the total size of all log files, without indexes, is at most the given number of bytes. */
    public SegmentsAssert hasSizeAtMost(long bytes) {
        return check(new Expectation<>(
                "bytes of the logs",
                "at most " + bytes,
                seen -> bytes(seen.all()) <= bytes ? new Met() : new NotYet(Long.toString(bytes(seen.all())))));
    }

    /**
     * Verifies the size of each log file in bytes, in the order of the segments. If the log rolled after one batch of
     * 123 bytes, {@code hasSizes(123, 0)} passes and {@code hasSizes(123)} fails.
     */
    public SegmentsAssert hasSizes(long... bytes) {
        return check(
                "bytes of each log",
                Arrays.stream(bytes).boxed().toList(),
                segments -> segments.stream().map(StoredSegment::sizeInBytes).toList());
    }

    /**
     * Verifies that each key occurs only once in all segments except the active one, which is so after compaction.
     *
     * @throws io.tidemark.errors.ClusterException if the keys need more than half of the heap
     */
    public SegmentsAssert isCompacted() {
        return check(new Expectation<>("keys in the closed segments", "each of them once", this::judgeKeys));
    }

    private Verdict judgeKeys(Segments seen) {
        HeapBudget budget = new HeapBudget("The keys in the " + actual, "Write fewer keys");
        Map<String, Long> firstOffsets = new HashMap<>();
        Predicate<ReplicaRecord> isRepeated = record -> {
            String key = keyOf(record);
            boolean isKnown = firstOffsets.putIfAbsent(key, record.offset()) != null;
            budget.add(isKnown ? 0 : KEY_BYTES + key.length());
            return isKnown;
        };
        SortedMap<String, List<Long>> offsets = new TreeMap<>();
        AtomicInteger repetitions = new AtomicInteger();
        Predicate<ReplicaRecord> note = record -> {
            offsets.computeIfAbsent(keyOf(record), key -> new ArrayList<>(Collections.singleton(firstOffsets.get(key))))
                    .add(record.offset());
            return repetitions.incrementAndGet() < MOST_REPETITIONS;
        };
        boolean isComplete = seen.all().stream()
                .filter(segment -> !segment.active())
                .allMatch(segment -> segment.records().where(isRepeated).forEachWhile(note));
        return offsets.isEmpty()
                ? new Met()
                : new NotYet("more than once, at these offsets: " + offsets
                        + (isComplete ? "" : ", and perhaps at later ones"));
    }

    private static String keyOf(ReplicaRecord record) {
        return String.valueOf(ReplicaRecords.exactKey(record));
    }

    private static long bytes(List<StoredSegment> segments) {
        return segments.stream().mapToLong(StoredSegment::sizeInBytes).sum();
    }

    private SegmentsAssert check(String what, Object expected, Function<List<StoredSegment>, Object> actualOf) {
        return check(new Expectation<>(what, expected.toString(), seen -> {
            Object value = actualOf.apply(seen.all());
            return value.equals(expected) ? new Met() : new NotYet(value.toString());
        }));
    }

    private SegmentsAssert check(Expectation<Segments> expectation) {
        isNotNull();
        Subject<Segments> ofPartition = Subject.of(
                actual.partition(), "replica on broker " + actual.brokerId(), this::look, Segments::partition);
        return check(
                new Subject<>(
                        actual.toString(),
                        ofPartition.kind(),
                        ofPartition.cluster(),
                        ofPartition.look(),
                        ofPartition.absence(),
                        ofPartition.goneSince()),
                expectation);
    }

    private Optional<Segments> look() {
        return actual.partition()
                .snapshotIfPresent()
                .map(partition -> new Segments(partition, ClusterInternals.segments(actual, partition)))
                .filter(segments -> !segments.all().isEmpty());
    }

    /** The segments with the state of their partition. */
    private record Segments(PartitionState partition, List<StoredSegment> all) {
        private static final int MOST_SHOWN = 10;

        @Override
        public String toString() {
            return partition + "\n"
                    + all.stream().limit(MOST_SHOWN).map(Segments::shown).collect(Collectors.joining("\n"))
                    + (all.size() > MOST_SHOWN ? "\nand so on, " + all.size() + " in all" : "");
        }

        /** Only a message needs the number of records. It is left out if the file has changed since the check. */
        private static String shown(StoredSegment segment) {
            long count = segment.records().count();
            return "segment " + segment.baseOffset() + (segment.active() ? " (active)" : "") + ": "
                    + segment.sizeInBytes() + " bytes, "
                    + (segment.isUnchanged() ? TopicRecords.counted(count) + ", " : "")
                    + segment.files().keySet();
        }
    }
}
