package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.TierSnapshot;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.TierInspection;
import io.tidemark.state.TierState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Shows where the records of a tiered partition are, and moves them sooner than the topic's configs would (KIP-405).
 * Whole segments move, so neighbouring records move too. The methods wait for at most the cluster's start timeout.
 * Only segments below the last stable offset can move, so end open transactions first. Thread-safe.
 *
 * <pre>{@code
 * PartitionTiers tiers = cluster.partition("orders", 0).tiers();
 * tiers.awaitTiered(41); // a consumer now gets offset 41 from remote storage
 * }</pre>
 */
@ApiStatus.Stable
public final class PartitionTiers {
    private final PartitionHandle partition;
    private final ClusterNodes nodes;

    PartitionTiers(PartitionHandle partition) {
        this.partition = partition;
        this.nodes = partition.cluster().members();
    }

    /** Returns the partition. */
    public PartitionHandle partition() {
        return partition;
    }

    /**
     * Returns the current places of the records.
     *
     * @throws IllegalStateException if the topic is not tiered, or no leader answers
     */
    public TierState snapshot() {
        return snapshotIfPresent().orElseThrow(() -> new IllegalStateException("Expected " + tieredLeader()));
    }

    /** Returns the places like {@link #snapshot()}, or an empty result instead of its exception. */
    public Optional<TierState> snapshotIfPresent() {
        return move(0, 0);
    }

    /**
     * Waits until the records up to an offset, inclusive, are in remote storage. Closes the active segment if it has the offset.
     *
     * @throws IllegalArgumentException if the offset is negative or deleted
     * @throws io.tidemark.errors.ClusterException if they are not copied in time; the message shows each replica
     */
    public void awaitCopied(long offset) {
        await("Offset " + offset + " of " + partition + " is not copied", offset + 1, 0, state -> {
            if (offset < state.leader().logStartOffset()) {
                throw new IllegalArgumentException("Offset [" + offset + "] is below the log start offset of " + state);
            }
            return state.isCopied(offset);
        });
    }

    /**
     * Waits like {@link #awaitCopied}, and until no running replica in the ISR has these records on its own disk. A
     * consumer that reads them afterwards has really used remote storage.
     */
    public void awaitTiered(long offset) {
        awaitCopied(offset);
        await("Offset " + offset + " of " + partition + " is still on a local disk", offset + 1, offset + 1, state -> {
            // The segment of a follower may end later than the leader's.
            long end = inSync(state)
                    .flatMap(tiers -> tiers.localBaseOffsets().stream()
                            .filter(base -> base > offset)
                            .limit(1))
                    .reduce(0L, Math::max);
            new TierInspection(nodes.broker(state.partition().leader().orElseThrow()), partition.topicPartition())
                    .move(end, 0);
            return inSync(state).allMatch(tiers -> tiers.localBaseOffsets().getFirst() > offset);
        });
    }

    /** Deletes the local segments whose records are all copied, on every running replica in the ISR. Starts no copy. */
    public void evictLocal() {
        await(
                "The remote metadata of " + partition + " is not read",
                0,
                0,
                state -> state.leader().isReady());
        long copiedEnd = snapshot().leader().copiedEndOffset();
        await(
                "Copied segments of " + partition + " are still on a local disk",
                0,
                copiedEnd,
                state -> inSync(state)
                        .allMatch(tiers -> tiers.localBaseOffsets().size() == 1
                                || tiers.localBaseOffsets().get(1) > copiedEnd));
    }

    private static Stream<TierSnapshot> inSync(TierState state) {
        return state.replicas().entrySet().stream()
                .filter(replica -> state.partition().isr().contains(replica.getKey()))
                .map(Map.Entry::getValue);
    }

    private void await(String failure, long copyBelow, long evictBelow, Predicate<TierState> isDone) {
        Readiness.awaitNothing(
                nodes,
                () -> move(copyBelow, evictBelow)
                        .map(state -> isDone.test(state)
                                ? List.<String>of()
                                : List.of("progress of " + state
                                        + "\n  Only segments that end at or below the last stable offset move."))
                        .orElseGet(() -> List.of(tieredLeader())),
                failure,
                nodes.timeoutMs());
    }

    private String tieredLeader() {
        return "a running leader of " + partition + ", whose topic has remote.storage.enable=true";
    }

    private Optional<TierState> move(long copyBelow, long evictBelow) {
        return partition.snapshotIfPresent().flatMap(state -> {
            SortedMap<Integer, TierSnapshot> replicas = new TreeMap<>();
            for (int id : nodes.runningBrokerIds()) {
                new TierInspection(nodes.broker(id), partition.topicPartition())
                        .move(copyBelow, evictBelow)
                        .ifPresent(tiers -> replicas.put(id, tiers));
            }
            return replicas.containsKey(state.leader().orElse(-1))
                    ? Optional.of(new TierState(state, replicas))
                    : Optional.empty();
        });
    }

    /** Returns for example {@code tiers of orders-0}. */
    @Override
    public String toString() {
        return "tiers of " + partition;
    }
}
