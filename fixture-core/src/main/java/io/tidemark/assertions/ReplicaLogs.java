package io.tidemark.assertions;

import io.tidemark.PartitionHandle;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The records of each replica of a partition below the high watermark.
 *
 * @param state the partition
 * @param records the records by broker id
 */
record ReplicaLogs(PartitionState state, SortedMap<Integer, List<ReplicaRecord>> records) {
    private static final int MOST_SHOWN = 5;

    /** Reads the records of a partition; empty if it does not exist or has no leader that is ready. */
    static Optional<ReplicaLogs> of(PartitionHandle partition) {
        PartitionState state = partition.snapshotIfPresent().orElse(null);
        if (state == null || state.highWatermark().isEmpty()) {
            return Optional.empty();
        }
        long highWatermark = state.highWatermark().getAsLong();
        SortedMap<Integer, List<ReplicaRecord>> records = new TreeMap<>();
        for (int brokerId : state.replicaIds()) {
            records.put(
                    brokerId,
                    partition.recordsOn(brokerId).stream()
                            .filter(record -> record.offset() < highWatermark)
                            .toList());
        }
        return Optional.of(new ReplicaLogs(state, records));
    }

    static Expectation<ReplicaLogs> identical() {
        return new Expectation<>("records below the high watermark", "the same on every replica", logs -> {
            int leader = logs.state().leader().orElseThrow();
            List<ReplicaRecord> wanted = logs.records().getOrDefault(leader, List.of());
            for (Map.Entry<Integer, List<ReplicaRecord>> replica :
                    logs.records().entrySet()) {
                if (!replica.getValue().equals(wanted)) {
                    return new NotYet(difference(leader, wanted, replica.getKey(), replica.getValue()));
                }
                for (int i = 0; i < wanted.size(); i++) {
                    ReplicaRecord copy = replica.getValue().get(i);
                    if (!copy.headers().equals(wanted.get(i).headers())) {
                        return new NotYet(
                                "different at offset " + copy.offset() + ": leader " + leader + " has the headers "
                                        + Difference.shown(wanted.get(i).headers()) + ", broker " + replica.getKey()
                                        + " has " + Difference.shown(copy.headers()));
                    }
                }
            }
            return new Met();
        });
    }

    private static String difference(int leader, List<ReplicaRecord> wanted, int broker, List<ReplicaRecord> actual) {
        int same = 0;
        while (same < wanted.size() && same < actual.size() && wanted.get(same).equals(actual.get(same))) {
            same++;
        }
        return "different after " + same + " records: leader " + leader + " continues with " + shown(wanted, same)
                + " of " + wanted.size() + ", broker " + broker + " with " + shown(actual, same) + " of "
                + actual.size();
    }

    private static String shown(List<ReplicaRecord> records, int from) {
        return Difference.shown(records.subList(from, Math.min(records.size(), from + MOST_SHOWN)));
    }

    @Override
    public String toString() {
        return state.toString();
    }
}
