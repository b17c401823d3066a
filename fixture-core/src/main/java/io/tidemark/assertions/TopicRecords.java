package io.tidemark.assertions;

import io.tidemark.TopicHandle;
import io.tidemark.assertions.RecordSelection.Isolation;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The records of a topic, read from the leaders of its partitions.
 *
 * @param name the topic's name
 * @param selection says which of the topic's records these are
 * @param partitions the state of all partitions
 * @param byPartition the records of each partition, in order
 * @param count the number of records, including those that were not kept
 * @param open how many of these records belong to open transactions, by producer id; empty if their outcome does not matter
 * @param remarks the sentences about the records that were not selected
 */
record TopicRecords(
        String name,
        RecordSelection selection,
        List<PartitionState> partitions,
        SortedMap<Integer, List<ReplicaRecord>> byPartition,
        long count,
        SortedMap<Long, Long> open,
        String remarks)
        implements TopicAssert.OfTopic {
    static final int MOST_SHOWN = 20;

    /** Limits the open transactions of which {@link #allOutcomes} returns each combination. */
    private static final int MAX_COMBINED = 10;

    /**
     * Counts the records of all partitions, and keeps the first {@code mostKept} of them.
     *
     * @throws IllegalStateException if a partition has no leader
     * @throws IllegalArgumentException if the topic is deleted meanwhile
     */
    static TopicRecords of(TopicHandle topic, RecordSelection selection, int mostKept) {
        RecordSelection.Filter filter = selection.filterOf(topic);
        AtomicLong count = new AtomicLong();
        SortedMap<Integer, List<ReplicaRecord>> byPartition = new TreeMap<>();
        SortedMap<Long, Long> open = new TreeMap<>();
        Isolation isolation = selection.isolation();
        List<PartitionState> partitions =
                topic.forEachRecord(isolation == Isolation.READ_COMMITTED, (record, partition) -> {
                    if (!filter.accepts(record, partition)) {
                        return;
                    }
                    if (isolation == Isolation.ANY_OUTCOME && record.transactionOutcome() == TransactionOutcome.OPEN) {
                        open.merge(record.producerId(), 1L, Long::sum);
                    }
                    if (count.incrementAndGet() <= mostKept) {
                        byPartition
                                .computeIfAbsent(partition, first -> new ArrayList<>())
                                .add(record);
                    }
                });
        return new TopicRecords(topic.name(), selection, partitions, byPartition, count.get(), open, filter.remarks());
    }

    /**
     * Returns the records if all open transactions are aborted, and if all are committed. These two decide a claim that some records
     * are there, that others are not, or both.
     */
    Stream<TopicRecords> extremeOutcomes() {
        return open.isEmpty()
                ? Stream.of(this)
                : Stream.of(Set.<Long>of(), open.keySet()).map(this::committing);
    }

    /**
     * Returns the records for each way in which the open transactions can end, the extremes first.
     *
     * @throws IllegalStateException if there are too many ways
     */
    Stream<TopicRecords> allOutcomes() {
        List<Long> producers = List.copyOf(open.keySet());
        if (producers.size() > MAX_COMBINED) {
            throw new IllegalStateException(producers.size() + " transactions are open in " + name
                    + ", which can end in too many ways to check each. Wait for their end, or use readCommitted()");
        }
        Stream<TopicRecords> mixed = IntStream.range(1, (1 << producers.size()) - 1)
                .mapToObj(bits -> committing(IntStream.range(0, producers.size())
                        .filter(index -> (bits >> index & 1) == 1)
                        .mapToObj(producers::get)
                        .collect(Collectors.toCollection(TreeSet::new))));
        return Stream.concat(extremeOutcomes(), mixed);
    }

    /** Returns the records that remain if these producers commit their open transactions, and the others abort theirs. */
    private TopicRecords committing(Set<Long> producerIds) {
        SortedMap<Integer, List<ReplicaRecord>> kept = new TreeMap<>(byPartition);
        kept.replaceAll((partition, records) -> records.stream()
                .filter(record -> record.transactionOutcome() != TransactionOutcome.OPEN
                        || producerIds.contains(record.producerId()))
                .toList());
        long openCount = open.values().stream().mapToLong(Long::longValue).sum();
        long committedCount =
                producerIds.stream().mapToLong(id -> open.getOrDefault(id, 0L)).sum();
        String outcome = producerIds.isEmpty()
                ? "they are aborted"
                : producerIds.size() == open.size()
                        ? "they are committed"
                        : "only those of the producer ids " + producerIds + " are committed";
        return new TopicRecords(
                name,
                selection,
                partitions,
                kept,
                count - openCount + committedCount,
                new TreeMap<>(),
                remarks + "\nOpen transactions have " + counted(openCount) + " here, and this is the topic if "
                        + outcome
                        + ". An assertion must hold however they end. To count their records now, use readUncommitted(); to leave them out, readCommitted().");
    }

    /** Returns the topic as if it had no records, and no partitions. */
    static TopicRecords none(String name, RecordSelection selection) {
        return new TopicRecords(name, selection, List.of(), new TreeMap<>(), 0, new TreeMap<>(), "");
    }

    static String counted(long count) {
        return count + (count == 1 ? " record" : " records");
    }

    /** Returns all records, partition by partition. */
    List<ReplicaRecord> inOrder() {
        return byPartition.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the same topic, but keeps only the records with one key. */
    TopicRecords withKey(String key) {
        SortedMap<Integer, List<ReplicaRecord>> kept = new TreeMap<>(byPartition);
        kept.replaceAll((partition, records) -> records.stream()
                .filter(record -> Objects.equals(ReplicaRecords.exactKey(record), key))
                .toList());
        return new TopicRecords(name, selection, partitions, kept, count, open, remarks);
    }

    /**
     * Returns the keys that occur in several partitions, each as {@code order-3 in [0, 1]}. Records without a key are
     * ignored.
     */
    List<String> keysInSeveralPartitions() {
        SortedMap<String, SortedSet<Integer>> partitionsOf = new TreeMap<>();
        byPartition.forEach((partition, records) -> records.forEach(record -> {
            String key = ReplicaRecords.exactKey(record);
            if (key != null) {
                partitionsOf.computeIfAbsent(key, any -> new TreeSet<>()).add(partition);
            }
        }));
        List<String> spread = new ArrayList<>();
        partitionsOf.forEach((key, found) -> {
            if (found.size() > 1) {
                spread.add(key + " in " + found);
            }
        });
        return spread;
    }

    /** Returns the first records with their partitions. */
    @Override
    public String toString() {
        return text(false);
    }

    String text(boolean withHeaders) {
        StringBuilder text =
                new StringBuilder("topic " + name + selection.isolation().suffix() + ": " + counted(count));
        int shown = 0;
        for (PartitionState state : partitions) {
            text.append("\n  ").append(state.name());
            state.highWatermark()
                    .ifPresent(offset -> text.append(", high watermark ").append(offset));
            state.lastStableOffset()
                    .ifPresent(offset -> text.append(", last stable offset ").append(offset));
            for (ReplicaRecord record : byPartition.getOrDefault(state.partition(), List.of())) {
                text.append("\n    ").append(Difference.shortened(record));
                if (withHeaders && !record.headers().isEmpty()) {
                    text.append(" with headers ").append(Difference.shown(record.headers()));
                }
                if (++shown == MOST_SHOWN && count > shown) {
                    return text.append("\n    and so on").append(remarks).toString();
                }
            }
        }
        return text.append(remarks).toString();
    }
}
