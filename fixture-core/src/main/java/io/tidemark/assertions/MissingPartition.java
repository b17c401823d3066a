package io.tidemark.assertions;

import io.tidemark.PartitionHandle;
import io.tidemark.TestMistakes;
import io.tidemark.errors.Mistake;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.Optional;

/** Fails a test whose assertion is about a partition that never exists, so that it cannot fail. */
final class MissingPartition {
    private MissingPartition() {}

    /** Decides at the end of the test, which may create the topic later: {@code orders-se} beside {@code orders-es} is no mistake. */
    static void suspect(String assertion, PartitionHandle partition) {
        if (isMissing(partition)) {
            TestMistakes.of(partition.cluster()).suspect(() -> mistakeOf(assertion, partition));
        }
    }

    private static Optional<Mistake> mistakeOf(String assertion, PartitionHandle partition) {
        if (!isMissing(partition) || hasExisted(partition)) {
            return Optional.empty();
        }
        return Optional.of(new Mistake(
                assertion,
                "has checked nothing, because " + partition
                        + " has never existed. Correct its name, or create the topic"
                        + Absence.ofPartition(partition).hint()));
    }

    /** Returns false if no node answers, which says nothing about the name. */
    private static boolean isMissing(PartitionHandle partition) {
        try {
            return partition.snapshotIfPresent().isEmpty();
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** A test may check that the offsets of a deleted topic are gone. */
    private static boolean hasExisted(PartitionHandle partition) {
        return partition.cluster().timeline().stream()
                .anyMatch(
                        event -> event.kind() == Kind.LEADER && event.subject().equals(partition.toString()));
    }
}
