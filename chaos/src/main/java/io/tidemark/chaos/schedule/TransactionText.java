package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.chaos.Chaos;
import java.util.List;

/**
 * A hanging transaction as a line of text. It cannot be an entry of a schedule, because it outlasts a heal and ends
 * only with its {@link Chaos}.
 *
 * <pre>
 * openTransaction refunds orders 0 refund-1 refund-2
 * orphanTransaction orders 0 refund-1
 * </pre>
 */
final class TransactionText {
    static final String OPEN = "openTransaction";
    static final String ORPHAN = "orphanTransaction";

    private TransactionText() {}

    static boolean beginsWith(String word) {
        return word.equals(OPEN) || word.equals(ORPHAN);
    }

    /** @throws IllegalArgumentException if the words name no partition of the cluster, or no value */
    static void open(Cluster cluster, Chaos chaos, List<String> words) {
        boolean hasId = words.get(0).equals(OPEN);
        int topicAt = hasId ? 2 : 1;
        int valuesAt = topicAt + 2;
        if (words.size() <= valuesAt || !ArgumentType.PARTITION.fits(words.get(topicAt + 1))) {
            throw new IllegalArgumentException("Invalid arguments " + words.subList(1, words.size()) + " for ["
                    + words.get(0) + "]: expected " + (hasId ? "a transactional id, then " : "")
                    + "a topic, then a partition's number, then the values of one or more records");
        }
        PartitionHandle partition = cluster.partition(words.get(topicAt), Integer.parseInt(words.get(topicAt + 1)));
        // Refuses an unknown partition before a producer with this transactional id is fenced.
        partition.snapshot();
        String[] values = words.subList(valuesAt, words.size()).toArray(String[]::new);
        if (hasId) {
            chaos.openTransaction(words.get(1), partition, values);
        } else {
            chaos.orphanTransaction(partition, values);
        }
    }
}
