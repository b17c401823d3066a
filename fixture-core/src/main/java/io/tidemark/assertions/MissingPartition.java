package io.tidemark.assertions;

import io.tidemark.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports that an assertion is about a partition that does not exist, so that it cannot fail. */
final class MissingPartition {
    private static final Logger LOG = LoggerFactory.getLogger(MissingPartition.class);

    private MissingPartition() {}

    /** Only warns, because a test may create the topic later: {@code orders-se} beside {@code orders-es} is no mistake. */
    static void report(Cluster cluster, String assertion, String topic, int partition) {
        try {
            if (cluster.topic(topic).exists()
                    && partition < cluster.topic(topic).partitions().size()) {
                return;
            }
        } catch (IllegalStateException | IllegalArgumentException e) {
            // No node answers, which the assertion itself reports.
            return;
        }
        LOG.warn(
                "{} checks {}-{}, which does not exist{}",
                assertion,
                topic,
                partition,
                Absence.ofPartition(cluster.partition(topic, partition)).hint());
    }
}
