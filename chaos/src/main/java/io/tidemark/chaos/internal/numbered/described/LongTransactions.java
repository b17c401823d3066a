package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.Cluster;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Finds the transactions that keep the last stable offset of a topic from advancing. */
public final class LongTransactions {
    private LongTransactions() {}

    /** Returns true if these topics have no open transaction. */
    public static boolean isNothingOpen(Cluster cluster, List<String> topics) {
        return cluster.partitionsNow().stream()
                .filter(partition -> topics.contains(partition.topic()))
                .allMatch(partition -> partition.highWatermark().isPresent()
                        && partition.highWatermark().equals(partition.lastStableOffset()));
    }

    /** Returns the transactions with a partition of these topics that are open for longer than this, by the cluster's clock. */
    public static List<TransactionSnapshot> in(Cluster cluster, List<String> topics, Duration age) {
        List<String> heldBack = cluster.partitionsNow().stream()
                .filter(partition -> topics.contains(partition.topic()))
                .filter(partition -> !partition.lastStableOffset().equals(partition.highWatermark()))
                .map(PartitionState::name)
                .toList();
        if (heldBack.isEmpty()) {
            return List.of();
        }
        Instant limit = cluster.clock().now().minus(age);
        return cluster.transactionalIds().stream()
                .flatMap(id -> cluster.transaction(id).snapshotIfPresent().stream())
                .filter(open -> !Collections.disjoint(open.partitions(), heldBack))
                .filter(open -> open.startTime().filter(limit::isAfter).isPresent())
                .toList();
    }
}
