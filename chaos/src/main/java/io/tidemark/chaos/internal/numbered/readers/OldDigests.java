package io.tidemark.chaos.internal.numbered.readers;

import java.util.Arrays;
import java.util.BitSet;

/** The old rows of a table, at eight bytes each. Equal rows have a digest each. */
final class OldDigests {
    private final long[] sorted;
    /** Those that the current reading has found. */
    private final BitSet found = new BitSet();

    OldDigests(long[] digests) {
        sorted = digests;
        Arrays.sort(sorted);
    }

    int size() {
        return sorted.length;
    }

    void beginReading() {
        found.clear();
    }

    /** Returns true if an old row that was not found yet has this digest. */
    boolean find(long digest) {
        // The search must end at the first that is free, because a table without a key may have one row many times.
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] < digest || (sorted[middle] == digest && found.get(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == sorted.length || sorted[low] != digest) {
            return false;
        }
        found.set(low);
        return true;
    }

    /** Returns those that the current reading has found. */
    OldDigests remaining() {
        return found.cardinality() == sorted.length
                ? this
                : new OldDigests(
                        found.stream().mapToLong(index -> sorted[index]).toArray());
    }
}
