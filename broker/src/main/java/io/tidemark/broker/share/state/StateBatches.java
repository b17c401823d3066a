package io.tidemark.broker.share.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Merges the delivery states of overlapping offsets. Of two states for one offset, the later one counts, so the result
 * does not depend on the order in which the states were written.
 */
final class StateBatches {
    private final TreeMap<Long, StateBatch> byFirstOffset = new TreeMap<>();

    private StateBatches() {}

    /**
     * Merges batches.
     *
     * @param startOffset offsets below it are left out; -1 keeps all
     * @return batches in the order of their offsets, without overlaps; adjacent ones with the same state are joined
     */
    static List<StateBatch> merge(List<StateBatch> known, List<StateBatch> added, long startOffset) {
        StateBatches merged = new StateBatches();
        known.forEach(merged::add);
        added.forEach(merged::add);
        return merged.from(startOffset);
    }

    private void add(StateBatch added) {
        Map.Entry<Long, StateBatch> floor = byFirstOffset.floorEntry(added.firstOffset());
        long from = floor == null ? added.firstOffset() : floor.getKey();
        List<StateBatch> touched = new ArrayList<>(
                byFirstOffset.subMap(from, true, added.lastOffset(), true).values());
        long next = added.firstOffset();
        for (StateBatch old : touched) {
            if (old.lastOffset() < added.firstOffset()) {
                continue;
            }
            byFirstOffset.remove(old.firstOffset());
            put(old, old.firstOffset(), added.firstOffset() - 1);
            put(added, next, old.firstOffset() - 1);
            long first = Math.max(old.firstOffset(), added.firstOffset());
            long last = Math.min(old.lastOffset(), added.lastOffset());
            put(added.isLaterThan(old) ? added : old, first, last);
            put(old, added.lastOffset() + 1, old.lastOffset());
            next = last + 1;
        }
        put(added, next, added.lastOffset());
    }

    private void put(StateBatch state, long first, long last) {
        if (first <= last) {
            byFirstOffset.put(first, state.between(first, last));
        }
    }

    private List<StateBatch> from(long startOffset) {
        List<StateBatch> joined = new ArrayList<>();
        for (StateBatch batch : byFirstOffset.values()) {
            if (batch.lastOffset() < startOffset) {
                continue;
            }
            StateBatch kept = batch.between(Math.max(batch.firstOffset(), startOffset), batch.lastOffset());
            StateBatch previous = joined.isEmpty() ? null : joined.getLast();
            if (previous != null && previous.lastOffset() + 1 == kept.firstOffset() && previous.hasStateOf(kept)) {
                joined.set(joined.size() - 1, previous.between(previous.firstOffset(), kept.lastOffset()));
            } else {
                joined.add(kept);
            }
        }
        return joined;
    }
}
