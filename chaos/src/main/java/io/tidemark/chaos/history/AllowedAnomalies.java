package io.tidemark.chaos.history;

import io.tidemark.broker.types.ApiStatus;
import java.util.Collection;
import java.util.Set;

/**
 * The anomalies that {@link HistoryChecker} reports as allowed instead of as faults. Gaps between offsets, where Kafka
 * writes transaction markers, and rebalances are always allowed.
 *
 * <pre>{@code
 * new HistoryChecker(AllowedAnomalies.none().transactionsVersion(1).compacted("accounts-0")).check(history);
 * }</pre>
 *
 * @param transactionsVersion the lower one of the transaction versions of cluster and clients. Below 2, a delayed
 *     commit, abort or write of one transaction can affect the producer's next one (KAFKA-17754, KIP-890); anomalies
 *     that this can cause are allowed
 * @param compacted the partitions with {@code cleanup.policy=compact}, in which a newer record may have replaced an
 *     older one with the same key
 * @param otherWriters true if producers that are not recorded write to the same topics
 */
@ApiStatus.Stable
public record AllowedAnomalies(int transactionsVersion, Set<String> compacted, boolean otherWriters) {
    public AllowedAnomalies {
        compacted = Set.copyOf(compacted);
    }

    /** Returns the default: transactions version 2, no compacted partitions, and all producers are recorded. */
    public static AllowedAnomalies none() {
        return new AllowedAnomalies(2, Set.of(), false);
    }

    /** Sets the transactions version of the cluster or the clients, whichever is lower. */
    public AllowedAnomalies transactionsVersion(int version) {
        return new AllowedAnomalies(version, compacted, otherWriters);
    }

    /** Sets the compacted partitions, by names such as {@code accounts-0}. */
    public AllowedAnomalies compacted(String... partitions) {
        return new AllowedAnomalies(transactionsVersion, Set.of(partitions), otherWriters);
    }

    /** Sets the compacted partitions, by names such as {@code accounts-0}. */
    public AllowedAnomalies compacted(Collection<String> partitions) {
        return new AllowedAnomalies(transactionsVersion, Set.copyOf(partitions), otherWriters);
    }

    /** Allows values that no recorded producer sent. */
    public AllowedAnomalies withOtherWriters() {
        return new AllowedAnomalies(transactionsVersion, compacted, true);
    }
}
