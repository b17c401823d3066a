package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.state.TimelineEvent.Kind;

/**
 * Tells whether a test has named a partition that does not exist.
 *
 * <pre>{@code
 * boolean isMistyped = PartitionExistence.hasNeverExisted(cluster.partition("order", 0));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class PartitionExistence {
    private PartitionExistence() {}

    /** Returns false if no node answers, which says nothing about the name. */
    public static boolean isMissing(PartitionHandle partition) {
        try {
            return partition.snapshotIfPresent().isEmpty();
        } catch (IllegalStateException e) {
            return false;
        }
    }

    public static boolean hasNeverExisted(PartitionHandle partition) {
        return isMissing(partition) && !hasExisted(partition);
    }

    /** A test may check that the offsets of a deleted topic are gone. */
    private static boolean hasExisted(PartitionHandle partition) {
        return partition.cluster().timeline().stream()
                .anyMatch(
                        event -> event.kind() == Kind.LEADER && event.subject().equals(partition.toString()));
    }
}
