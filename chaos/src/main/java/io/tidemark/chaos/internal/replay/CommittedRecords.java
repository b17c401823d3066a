package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.slf4j.LoggerFactory;

/** The committed records of a cluster. It reads a partition again only when its last stable offset has moved. */
final class CommittedRecords {
    /** Far more than a replayed test may write. The search for secrets is slow. */
    private static final int MOST_SEARCHED_OFFSETS = 10_000;

    private final Cluster cluster;
    private final Map<String, Long> stableOffsets = new HashMap<>();
    private final Map<String, List<ReplicaRecord>> records = new HashMap<>();

    CommittedRecords(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns those of the topics of applications. */
    List<PartitionState> partitions() {
        return cluster.partitionsNow().stream()
                .filter(partition -> !partition.topic().startsWith("__"))
                .toList();
    }

    /** Returns the records as they were last read if the partition has no leader. */
    List<ReplicaRecord> of(PartitionState partition) {
        long stable = partition.lastStableOffset().orElse(0);
        if (stable > stableOffsets.getOrDefault(partition.name(), 0L)) {
            try {
                List<ReplicaRecord> known = records.getOrDefault(partition.name(), List.of());
                List<ReplicaRecord> now = new ArrayList<>(cluster.partition(partition.topic(), partition.partition())
                        .readCommittedRecords());
                // A record stays the same object, so that its fields are parsed only once.
                for (int index = 0; index < Math.min(known.size(), now.size()); index++) {
                    if (isSame(known.get(index), now.get(index))) {
                        now.set(index, known.get(index));
                    }
                }
                records.put(partition.name(), List.copyOf(now));
                stableOffsets.put(partition.name(), stable);
            } catch (ClusterException | IllegalStateException e) {
                cluster.requireNoHalt();
            }
        }
        return records.getOrDefault(partition.name(), List.of());
    }

    /** Makes the secrets in the newest records known, also in aborted ones: the application may print them without their names. */
    void noteSecrets(ToLongFunction<PartitionState> fromOffset) {
        for (PartitionState partition : partitions()) {
            long endOffset = partition.highWatermark().orElse(0);
            long first = Math.max(fromOffset.applyAsLong(partition), endOffset - MOST_SEARCHED_OFFSETS);
            if (first < endOffset) {
                noteSecrets(partition, first);
            }
        }
    }

    private void noteSecrets(PartitionState partition, long fromOffset) {
        try {
            cluster.partition(partition.topic(), partition.partition())
                    .forEachRecordOn(partition.leader().orElseThrow(), record -> {
                        if (record.offset() >= fromOffset) {
                            KnownSecrets.noteRecord(record);
                        }
                    });
        } catch (RuntimeException e) {
            // A log that the test has damaged must not fail it.
            LoggerFactory.getLogger(CommittedRecords.class).debug("Cannot search {} for secrets", partition.name(), e);
        }
    }

    /** A crash of a leader may put another record at an offset. */
    private static boolean isSame(ReplicaRecord one, ReplicaRecord other) {
        return one.offset() == other.offset() && one.leaderEpoch() == other.leaderEpoch();
    }

    /** Returns the offset after the last record, which is not the end of a log with markers or aborted records. */
    long endOf(PartitionState partition) {
        List<ReplicaRecord> all = of(partition);
        return all.isEmpty() ? 0 : all.get(all.size() - 1).offset() + 1;
    }
}
