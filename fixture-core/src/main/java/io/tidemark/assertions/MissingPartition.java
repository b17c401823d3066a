package io.tidemark.assertions;

import io.tidemark.ClusterInternals;
import io.tidemark.PartitionHandle;
import io.tidemark.TestMistakes;
import io.tidemark.internal.support.failures.Mistake;
import java.util.Optional;

/** Fails a test whose assertion is about a partition that never exists, so that it cannot fail. */
final class MissingPartition {
    private MissingPartition() {}

    /** Decides at the end of the test, which may create the topic later: {@code orders-se} beside {@code orders-es} is no mistake. */
    static void suspect(String assertion, PartitionHandle partition) {
        if (ClusterInternals.isMissing(partition)) {
            TestMistakes.of(partition.cluster()).suspect(() -> mistakeOf(assertion, partition));
        }
    }

    private static Optional<Mistake> mistakeOf(String assertion, PartitionHandle partition) {
        if (!ClusterInternals.hasNeverExisted(partition)) {
            return Optional.empty();
        }
        return Optional.of(new Mistake(
                assertion,
                "has checked nothing, because " + partition
                        + " has never existed. Correct its name, or create the topic"
                        + Absence.ofPartition(partition).hint()));
    }
}
