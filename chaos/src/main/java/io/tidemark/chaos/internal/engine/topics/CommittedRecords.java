package io.tidemark.chaos.internal.engine.topics;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.PartitionHandle;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.LoggerFactory;

/**
 * Reads from the logs of the leaders what a consumer with {@code read_committed} would get, each record once. A record stays when
 * compaction or retention removes it. One that a new leader has lost is forgotten. Used by one thread.
 *
 * @param <T> what the caller keeps of a record
 */
public final class CommittedRecords<T> {
    /** Far more than a replayed test may write. The search for secrets is slow. */
    private static final int MAX_SEARCHED_OFFSETS = 10_000;

    private final Cluster cluster;
    private final Map<String, Long> starts;
    private final BiFunction<PartitionState, ReplicaRecord, T> parse;
    private final Map<String, Position> positions = new HashMap<>();

    /** The records of each topic, in the order in which they were read. */
    private final Map<String, List<Read<T>>> topics = new HashMap<>();

    private record Position(long offset, int leaderEpoch) {}

    private record Read<T>(int partition, long offset, T value) {}

    /** @param starts the first offset of each partition that is not read from its beginning */
    public CommittedRecords(
            Cluster cluster, Map<String, Long> starts, BiFunction<PartitionState, ReplicaRecord, T> parse) {
        this.cluster = cluster;
        this.starts = starts;
        this.parse = parse;
    }

    /** Returns the high watermark of each partition, by its name. */
    public static Map<String, Long> endsOf(Cluster cluster) {
        Map<String, Long> ends = new HashMap<>();
        cluster.partitions()
                .forEach(one -> ends.put(one.name(), one.highWatermark().orElse(0)));
        return ends;
    }

    /** Returns those of the topics of applications. */
    public List<PartitionState> partitions() {
        return cluster.partitionsNow().stream()
                .filter(partition -> !partition.topic().startsWith("__"))
                .toList();
    }

    /** Reads what is new in a partition, and returns all its records. Without a leader, these are the ones that were read before. */
    public List<T> of(PartitionState partition) {
        read(partition);
        return topics.getOrDefault(partition.topic(), List.of()).stream()
                .filter(read -> read.partition() == partition.partition())
                .map(Read::value)
                .toList();
    }

    /** Returns the offset after the last record, which is not the end of a log with markers or aborted records. */
    public long endOf(PartitionState partition) {
        read(partition);
        List<Read<T>> known = topics.getOrDefault(partition.topic(), List.of());
        for (int index = known.size() - 1; index >= 0; index--) {
            if (known.get(index).partition() == partition.partition()) {
                return known.get(index).offset() + 1;
            }
        }
        return 0;
    }

    /** Reads what is new in some topics, and returns all their records. */
    public List<T> poll(Collection<String> names) {
        cluster.partitionsNow().stream()
                .filter(one -> names.contains(one.topic()))
                .forEach(this::read);
        return soFar(names);
    }

    /**
     * Returns the records like {@link #poll}, but first waits until each partition can be read to its end.
     *
     * @throws IllegalStateException if one cannot within the patience
     */
    public List<T> readToEnd(Collection<String> names, Duration patience) {
        if (!Wait.upTo(patience, "the leaders of " + names)
                .backingOff(Duration.ofMillis(5))
                .until(() -> cluster.partitions().stream()
                        .filter(one -> names.contains(one.topic()))
                        .allMatch(this::read))) {
            throw new IllegalStateException("Cannot read " + names + " to the end within " + patience.toMillis()
                    + " ms. Does every partition have a leader, and are all faults healed?");
        }
        return soFar(names);
    }

    /** Returns the records of some topics that were read before. */
    public List<T> soFar(Collection<String> names) {
        return names.stream()
                .distinct()
                .flatMap(name -> topics.getOrDefault(name, List.of()).stream())
                .map(Read::value)
                .toList();
    }

    /** Reads a partition up to its last stable offset. Returns false if it has no leader that can be read. */
    public boolean read(PartitionState partition) {
        if (partition.lastStableOffset().isEmpty()) {
            return false;
        }
        long stable = partition.lastStableOffset().getAsLong();
        Position last = positions.get(partition.name());
        PartitionHandle log = cluster.partition(partition.topic(), partition.partition());
        List<ReplicaRecord> records = new ArrayList<>();
        long from;
        try {
            from = last == null ? starts.getOrDefault(partition.name(), 0L) : keptOf(last, log, partition);
            if (from < stable) {
                ClusterInternals.readCommitted(log, partition)
                        .from(from)
                        .below(stable)
                        .forEach(records::add);
            }
        } catch (ClusterException | IllegalStateException e) {
            // Its leader has just gone, and the next look finds the new one.
            cluster.requireNoHalt();
            return false;
        }
        List<Read<T>> known = topics.computeIfAbsent(partition.topic(), first -> new ArrayList<>());
        if (last != null && from < last.offset()) {
            known.removeIf(read -> read.partition() == partition.partition() && read.offset() >= from);
        }
        records.forEach(record ->
                known.add(new Read<>(partition.partition(), record.offset(), parse.apply(partition, record))));
        // A new leader may not know yet how far the log is stable.
        positions.put(partition.name(), new Position(Math.max(from, stable), partition.leaderEpoch()));
        return true;
    }

    /** Returns the offset up to which the leader has the log that was read. It ends there, or goes on with a later leader epoch. */
    private static long keptOf(Position last, PartitionHandle log, PartitionState partition) {
        return partition.leaderEpoch() == last.leaderEpoch()
                ? last.offset()
                : ClusterInternals.inspection(log)
                        .endBeforeLeaderEpoch(partition, last.leaderEpoch() + 1, last.offset());
    }

    /** Returns a record as a deserializer of the test needs it. */
    public static ConsumerRecord<byte[], byte[]> asConsumed(PartitionState partition, ReplicaRecord record) {
        ConsumerRecord<byte[], byte[]> consumed = new ConsumerRecord<>(
                partition.topic(), partition.partition(), record.offset(), record.key(), record.value());
        record.headers().forEach(header -> consumed.headers().add(header.name(), header.value()));
        return consumed;
    }

    /** Returns the records that some topics have now, also the aborted ones. */
    public static Stream<ConsumerRecord<byte[], byte[]>> withAborted(Cluster cluster, Collection<String> names) {
        return cluster.partitions().stream()
                .filter(one ->
                        names.contains(one.topic()) && one.highWatermark().orElse(0) > 0)
                .flatMap(one -> cluster.partition(one.topic(), one.partition()).committedRecords().stream()
                        .map(record -> asConsumed(one, record)));
    }

    /** Makes the secrets in the newest records known, also in aborted ones: the application may print them without their names. */
    public static void noteSecrets(Cluster cluster, ToLongFunction<PartitionState> fromOffset) {
        for (PartitionState partition : cluster.partitionsNow()) {
            long endOffset = partition.highWatermark().orElse(0);
            long first = Math.max(fromOffset.applyAsLong(partition), endOffset - MAX_SEARCHED_OFFSETS);
            try {
                if (first < endOffset && !partition.topic().startsWith("__")) {
                    PartitionHandle log = cluster.partition(partition.topic(), partition.partition());
                    ClusterInternals.recordsOn(log, partition.leader().orElseThrow(), partition)
                            .from(first)
                            .forEach(KnownSecrets::noteRecord);
                }
            } catch (RuntimeException e) {
                // A log that the test has damaged must not fail it.
                LoggerFactory.getLogger(CommittedRecords.class)
                        .debug("Cannot search {} for secrets", partition.name(), e);
            }
        }
    }
}
