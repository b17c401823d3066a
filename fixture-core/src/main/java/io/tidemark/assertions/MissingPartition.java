package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports that an assertion is about a partition that does not exist, so that it cannot fail. */
final class MissingPartition {
    private static final Logger LOG = LoggerFactory.getLogger(MissingPartition.class);

    private MissingPartition() {}

    /** Only warns of a name that a correct test could have, such as {@code orders-v2} of a topic that it creates later. */
    static void report(Cluster cluster, String assertion, String topic, int partition) {
        List<String> topics;
        try {
            if (cluster.topic(topic).exists()
                    && partition < cluster.topic(topic).partitions().size()) {
                return;
            }
            topics = cluster.topics();
        } catch (IllegalStateException | IllegalArgumentException e) {
            // No node answers, which the assertion itself reports.
            return;
        }
        String text = assertion + " checks " + topic + "-" + partition + ", which does not exist"
                + Absence.ofPartition(cluster.partition(topic, partition)).hint();
        if (!topics.contains(topic)
                && topics.stream().anyMatch(existing -> hasTwoLettersSwapped(existing, topic))
                && ClusterAccount.of(cluster).clients().values().stream()
                        .noneMatch(
                                client -> client.hasPattern() || client.topics().contains(topic))) {
            throw new IllegalArgumentException(text);
        }
        LOG.warn("{}", text);
    }

    private static boolean hasTwoLettersSwapped(String one, String other) {
        return IntStream.range(1, one.length())
                .filter(at -> Character.isLetter(one.charAt(at - 1)) && Character.isLetter(one.charAt(at)))
                .anyMatch(at -> other.equals(
                        one.substring(0, at - 1) + one.charAt(at) + one.charAt(at - 1) + one.substring(at + 1)));
    }
}
