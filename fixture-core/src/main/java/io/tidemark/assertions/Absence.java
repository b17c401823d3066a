package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.GroupHandle;
import io.tidemark.PartitionHandle;
import io.tidemark.TransactionHandle;
import io.tidemark.broker.controller.TopicNames;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.internal.support.names.KnownNames;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Explains why something was not found. Often its name is misspelled.
 *
 * @param impossible returns the reason why it can never exist, or null if it can; called each time nothing is found
 * @param others returns the names that do exist; called once, for the message
 * @param mayExist returns true if it may have been missed, because its leader or coordinator did not answer
 */
record Absence(Supplier<@Nullable String> impossible, Supplier<String> others, BooleanSupplier mayExist) {
    static final Absence UNEXPLAINED = new Absence(() -> null, () -> "", () -> false);

    static Absence ofTopic(Cluster cluster, String topic) {
        return new Absence(
                () -> impossible(cluster, topic),
                () -> new KnownNames("topics", cluster.topics()).insteadOf(topic),
                () -> false);
    }

    static Absence ofPartition(PartitionHandle partition) {
        Cluster cluster = partition.cluster();
        Absence ofTopic = ofTopic(cluster, partition.topic());
        return new Absence(
                ofTopic.impossible(),
                () -> {
                    if (!cluster.topic(partition.topic()).exists()) {
                        return ofTopic.others().get();
                    }
                    int count = cluster.topic(partition.topic()).partitions().size();
                    return partition.partition() < count
                            ? ""
                            : "Topic " + partition.topic() + " has "
                                    + (count == 1 ? "partition 0 only." : "the partitions 0 to " + (count - 1) + ".");
                },
                () -> partition.snapshotIfPresent().isPresent());
    }

    static Absence ofGroup(GroupHandle group) {
        return new Absence(
                () -> null,
                () -> new KnownNames("groups", group.cluster().groupIds()).insteadOf(group.groupId()),
                () -> mayExist(
                        group.cluster(), InternalTopics.CONSUMER_OFFSETS, group.groupId(), group::snapshotIfPresent));
    }

    static Absence ofTransaction(TransactionHandle transaction) {
        return new Absence(
                () -> null,
                () -> new KnownNames("transactional ids", transaction.cluster().transactionalIds())
                        .insteadOf(transaction.transactionalId()),
                () -> mayExist(
                        transaction.cluster(),
                        InternalTopics.TRANSACTION_STATE,
                        transaction.transactionalId(),
                        transaction::snapshotIfPresent));
    }

    /** Only a coordinator that was ready before and after the look has shown that an id does not exist. */
    private static boolean mayExist(Cluster cluster, String topic, String id, Supplier<Optional<?>> look) {
        OptionalInt leaderEpoch = ClusterWork.coordinatorEpoch(cluster, topic, id);
        return leaderEpoch.isEmpty()
                || look.get().isPresent()
                || !leaderEpoch.equals(ClusterWork.coordinatorEpoch(cluster, topic, id));
    }

    private static @Nullable String impossible(Cluster cluster, String topic) {
        String problem = TopicNames.problem(topic);
        if (problem != null) {
            return problem;
        }
        String asInMetrics = topic.replace('.', '_');
        return cluster.topics().stream()
                .filter(existing ->
                        !existing.equals(topic) && existing.replace('.', '_').equals(asInMetrics))
                .findFirst()
                .map(existing -> "there is a topic [" + existing
                        + "], and Kafka creates none whose name differs from it only in dots and underscores")
                .orElse(null);
    }

    /** Returns the sentence about existing names, or an empty text if the cluster no longer answers. */
    String hint() {
        try {
            String text = others.get();
            return text.isEmpty() ? "" : ". " + text;
        } catch (RuntimeException e) {
            return "";
        }
    }
}
