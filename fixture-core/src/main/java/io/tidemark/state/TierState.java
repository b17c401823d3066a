package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.TierSnapshot;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The places of the records of a tiered partition (KIP-405). Immutable.
 *
 * <pre>{@code
 * boolean isSafe = cluster.partition("orders", 0).tiers().snapshot().isCopied(41);
 * }</pre>
 *
 * @param partition the state of the partition, which has a leader
 * @param replicas the view of the leader and of each follower that runs, by broker id
 */
@ApiStatus.Stable
public record TierState(PartitionState partition, SortedMap<Integer, TierSnapshot> replicas) {
    public TierState {
        replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
    }

    /** Returns the view of the leader. */
    public TierSnapshot leader() {
        return Objects.requireNonNull(replicas.get(partition.leader().orElseThrow()));
    }

    /** Returns whether a finished copy in remote storage has an offset. */
    public boolean isCopied(long offset) {
        return leader().logStartOffset() <= offset && offset < leader().copiedEndOffset();
    }

    /** Returns the running brokers that can read an offset from their own disks, in ascending order. */
    public List<Integer> localOn(long offset) {
        return replicas.entrySet().stream()
                .filter(replica -> offset >= replica.getValue().logStartOffset()
                        && offset >= replica.getValue().localBaseOffsets().getFirst()
                        && offset < partition.logEndOffset(replica.getKey()).orElse(0))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns one line for each replica. */
    public String describeReplicas() {
        StringBuilder text = new StringBuilder();
        replicas.forEach((id, tiers) -> text.append(
                "\n  " + partition.name() + " on broker " + id + ": starts at " + tiers.logStartOffset() + ", "
                        + (tiers.isReady() ? "copied below " + tiers.copiedEndOffset() : "remote metadata not read yet")
                        + ", local from " + tiers.localBaseOffsets().getFirst()
                        + (tiers.problem().isEmpty() ? "" : "; " + tiers.problem())));
        return text.toString();
    }

    @Override
    public String toString() {
        return partition + describeReplicas();
    }
}
