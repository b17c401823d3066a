package io.tidemark.assertions;

import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares the log of a follower with that of its leader, one part after the other, so that both may be larger than the heap. */
final class LogComparison {
    static final int PART_BYTES = 8 << 20;
    private static final int MOST_SHOWN = 5;

    private final Replica leader;
    private final Replica follower;
    private long sameCount;
    /** The offset after the last record that both have. */
    private long sameEndOffset = Long.MIN_VALUE;

    private boolean hasOtherRecords;
    private @Nullable String otherHeaders;

    record Replica(int brokerId, RecordScan records) {
        /** Only a message needs the texts of the schema registry. */
        private RecordScan undecoded() {
            return records.decodedBy(record -> record);
        }
    }

    private LogComparison(Replica leader, Replica follower) {
        this.leader = leader;
        this.follower = follower;
    }

    /** Describes the difference of the first follower that has one. */
    static Optional<String> firstDifference(Replica leader, List<Replica> followers) {
        List<LogComparison> all = followers.stream()
                .map(follower -> new LogComparison(leader, follower))
                .toList();
        long fromOffset = Long.MIN_VALUE;
        do {
            List<ReplicaRecord> part = new ArrayList<>();
            long endOffset = readPart(leader.undecoded().from(fromOffset), part);
            for (LogComparison comparison : all) {
                comparison.compare(part, fromOffset, endOffset);
            }
            fromOffset = endOffset;
        } while (fromOffset < Long.MAX_VALUE && (all.isEmpty() || !all.getFirst().hasOtherRecords));
        return all.stream()
                .flatMap(comparison -> comparison.difference().stream())
                .findFirst();
    }

    /** Adds the first records to a part, and returns its end offset; {@code Long.MAX_VALUE} for the last part. */
    private static long readPart(RecordScan records, List<ReplicaRecord> part) {
        long[] bytes = {0};
        boolean isLast = records.forEachWhile(record -> {
            part.add(record);
            bytes[0] += HeapBudget.sizeOf(record);
            return bytes[0] < PART_BYTES;
        });
        return isLast ? Long.MAX_VALUE : part.getLast().offset() + 1;
    }

    private void compare(List<ReplicaRecord> part, long fromOffset, long endOffset) {
        if (hasOtherRecords) {
            return;
        }
        long before = sameCount;
        boolean isPrefix = follower.undecoded()
                .from(fromOffset)
                .below(endOffset)
                .forEachWhile(copy -> {
                    int index = (int) (sameCount - before);
                    return index < part.size() && isSame(part.get(index), copy);
                });
        hasOtherRecords = !isPrefix || sameCount - before < part.size();
    }

    private boolean isSame(ReplicaRecord wanted, ReplicaRecord copy) {
        if (!wanted.equals(copy)) {
            return false;
        }
        sameCount++;
        sameEndOffset = copy.offset() + 1;
        if (otherHeaders == null && !wanted.headers().equals(copy.headers())) {
            otherHeaders =
                    "different at offset " + copy.offset() + ": leader " + leader.brokerId() + " has the headers "
                            + Difference.shown(wanted.headers()) + ", broker " + follower.brokerId() + " has "
                            + Difference.shown(copy.headers());
        }
        return true;
    }

    private Optional<String> difference() {
        return hasOtherRecords
                ? Optional.of("different after " + sameCount + " records: leader " + leader.brokerId()
                        + " continues with " + rest(leader) + ", broker " + follower.brokerId() + " with "
                        + rest(follower))
                : Optional.ofNullable(otherHeaders);
    }

    private String rest(Replica replica) {
        RecordScan rest = replica.records().from(sameEndOffset);
        List<ReplicaRecord> shown = new ArrayList<>();
        rest.forEachWhile(record -> shown.add(record) && shown.size() < MOST_SHOWN);
        return Difference.shown(shown) + " of " + (sameCount + rest.count());
    }
}
