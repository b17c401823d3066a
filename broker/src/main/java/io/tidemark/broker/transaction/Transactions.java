package io.tidemark.broker.transaction;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the transactional ids of a shard. For each id, committed metadata is kept apart from later records that are
 * logged but not yet committed. An id with such a record is in transition, and requests for it are rejected.
 */
final class Transactions {
    private final SortedMap<String, Entry> byId = new TreeMap<>();
    private final Queue<Logged> logged = new ArrayDeque<>();

    /** A logged record that is not committed yet. The metadata is null for a tombstone. */
    private record Logged(
            long offset, String transactionalId, @Nullable TransactionMetadata metadata) {}

    private static final class Entry {
        private @Nullable TransactionMetadata committed;
        private @Nullable TransactionMetadata proposed;
        private @Nullable TransactionMetadata loaded;
        private long lastOffset = -1;
        private boolean inTransition;

        private @Nullable TransactionMetadata described() {
            return loaded == null ? committed : loaded;
        }
    }

    /** Returns the committed metadata of an id, or null. */
    @Nullable
    TransactionMetadata find(String transactionalId) {
        Entry entry = byId.get(transactionalId);
        return entry == null ? null : entry.committed;
    }

    /** Returns true if the id has an uncommitted record, or the markers of its transaction are being written. */
    boolean isBusy(String transactionalId) {
        Entry entry = byId.get(transactionalId);
        return entry != null
                && (entry.inTransition
                        || (entry.committed != null && entry.committed.state().isPrepared()));
    }

    /** Returns true if the id has an uncommitted record. */
    boolean isInTransition(String transactionalId) {
        Entry entry = byId.get(transactionalId);
        return entry != null && entry.inTransition;
    }

    /** Returns true if the id has a loaded record above the high watermark, so its committed metadata may be older than what its producer was told. */
    boolean isBehind(String transactionalId) {
        Entry entry = byId.get(transactionalId);
        return entry != null && entry.loaded != null;
    }

    /** Returns the committed metadata of all ids. */
    Collection<TransactionMetadata> all() {
        return byId.values().stream()
                .map(entry -> entry.committed)
                .filter(committed -> committed != null)
                .toList();
    }

    /** Keeps the loaded records above the high watermark for descriptions: the former coordinator may have answered them. */
    void onLoaded() {
        logged.forEach(record -> Objects.requireNonNull(byId.get(record.transactionalId())).loaded = record.metadata());
    }

    /** Returns the metadata that clients are shown, which is not for decisions, or null. */
    @Nullable
    TransactionMetadata described(String transactionalId) {
        Entry entry = byId.get(transactionalId);
        return entry == null ? null : entry.described();
    }

    Collection<TransactionMetadata> allDescribed() {
        return byId.values().stream()
                .map(Entry::described)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Stores metadata that is about to be logged, since the record does not contain all of it. */
    void propose(TransactionMetadata next) {
        byId.computeIfAbsent(next.transactionalId(), id -> new Entry()).proposed = next;
    }

    void replay(long offset, String transactionalId, @Nullable TransactionMetadata recorded) {
        Entry entry = byId.computeIfAbsent(transactionalId, id -> new Entry());
        TransactionMetadata proposed = entry.proposed;
        entry.proposed = null;
        entry.inTransition = true;
        entry.lastOffset = offset;
        boolean isOwn = proposed != null && recorded != null && sameButForLastEpoch(proposed, recorded);
        logged.add(new Logged(offset, transactionalId, isOwn ? proposed : recorded));
    }

    /** Compares the fields that all versions of the record contain. */
    private static boolean sameButForLastEpoch(TransactionMetadata proposed, TransactionMetadata recorded) {
        return proposed.producerId() == recorded.producerId()
                && proposed.producerEpoch() == recorded.producerEpoch()
                && proposed.state() == recorded.state()
                && proposed.lastUpdateTimestampMs() == recorded.lastUpdateTimestampMs()
                && proposed.partitions().equals(recorded.partitions());
    }

    /**
     * Applies all records below the high watermark.
     *
     * @param settled called with the new metadata of each id that has no further uncommitted record. A new coordinator
     *     may commit several records of an id at once, and only the last of them determines what has to be done
     */
    void onCommitted(long endOffset, Consumer<TransactionMetadata> settled) {
        Logged next = logged.peek();
        while (next != null && next.offset() < endOffset) {
            logged.remove();
            commit(next, settled);
            next = logged.peek();
        }
    }

    private void commit(Logged record, Consumer<TransactionMetadata> settled) {
        Entry entry = byId.get(record.transactionalId());
        if (entry == null) {
            return;
        }
        TransactionMetadata metadata = record.metadata();
        entry.committed = metadata;
        if (entry.lastOffset != record.offset()) {
            return;
        }
        entry.inTransition = false;
        entry.loaded = null;
        if (metadata == null) {
            byId.remove(record.transactionalId());
        } else {
            settled.accept(metadata);
        }
    }
}
