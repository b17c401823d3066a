package io.tidemark.broker.quota;

/** The number of partitions that a client may still create and delete (KIP-599). */
@FunctionalInterface
@org.jetbrains.annotations.ApiStatus.Internal
public interface MutationQuota {
    MutationQuota UNLIMITED = partitions -> true;

    /**
     * Counts partitions that the client creates or deletes.
     *
     * @return false if the client is above its quota. The change is then refused, and not counted
     */
    boolean take(int partitions);
}
