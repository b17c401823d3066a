package io.tidemark.internal.explain.causes;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.Optional;

/**
 * The records of a partition on its leader, read after the account was copied.
 *
 * @param records in the order of their offsets
 * @param knownFromOffset earlier records were not kept
 */
public record LeaderLog(PartitionState state, List<ReplicaRecord> records, long knownFromOffset) {
    TopicPartition partition() {
        return new TopicPartition(state.topic(), state.partition());
    }

    /** Returns the records in a range of offsets, whose end is exclusive. */
    List<ReplicaRecord> between(long fromOffset, long endOffset) {
        return records.subList(indexOf(Math.min(fromOffset, endOffset)), indexOf(endOffset));
    }

    Optional<ReplicaRecord> at(long offset) {
        return between(offset, offset + 1).stream().findFirst();
    }

    private int indexOf(long offset) {
        int low = 0;
        int high = records.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (records.get(middle).offset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
