package io.tidemark.chaos.history;

import io.tidemark.broker.types.ApiStatus;
import java.util.Collection;
import java.util.Set;

/** @deprecated Use {@link AllowedAnomalies}. */
@Deprecated
@ApiStatus.Stable
public record Allowances(int transactionsVersion, Set<String> compacted, boolean otherWriters) {
    public Allowances {
        compacted = Set.copyOf(compacted);
    }

    public static Allowances none() {
        return new Allowances(2, Set.of(), false);
    }

    public Allowances transactionsVersion(int version) {
        return new Allowances(version, compacted, otherWriters);
    }

    public Allowances compacted(String... partitions) {
        return new Allowances(transactionsVersion, Set.of(partitions), otherWriters);
    }

    public Allowances compacted(Collection<String> partitions) {
        return new Allowances(transactionsVersion, Set.copyOf(partitions), otherWriters);
    }

    public Allowances withOtherWriters() {
        return new Allowances(transactionsVersion, compacted, true);
    }
}
