package io.tidemark.chaos.internal.proxy.redis;

import io.tidemark.chaos.internal.tables.Table;
import java.util.List;

/** The digests of the names that a scan has returned, because Redis may return a name twice. */
final class SeenNames {
    /** Zero marks a free slot. */
    private long[] slots = new long[16];

    private int size;

    /** Returns false if it has the name already. */
    boolean add(String name) {
        if (2 * size >= slots.length) {
            long[] old = slots;
            slots = new long[2 * old.length];
            for (long digest : old) {
                slots[slotOf(digest)] = digest;
            }
        }
        long digest = Table.digestOf(List.of(name)) | 1;
        int slot = slotOf(digest);
        if (slots[slot] == digest) {
            return false;
        }
        slots[slot] = digest;
        size++;
        return true;
    }

    private int slotOf(long digest) {
        int slot = (int) (digest >>> 1) & (slots.length - 1);
        while (slots[slot] != 0 && slots[slot] != digest) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
