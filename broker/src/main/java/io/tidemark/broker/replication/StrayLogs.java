package io.tidemark.broker.replication;

import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Removes the logs of partitions that the metadata no longer assigns to this broker. */
final class StrayLogs {
    private static final NodeLog LOG = NodeLog.of(StrayLogs.class);

    private final int brokerId;
    private final List<LogDirectory> directories;

    StrayLogs(int brokerId, List<LogDirectory> directories) {
        this.brokerId = brokerId;
        this.directories = directories;
    }

    /** Deletes the log of a partition in all online log directories. */
    void delete(TopicPartition partition) {
        for (LogDirectory directory : directories) {
            if (!directory.health().isOnline()) {
                continue;
            }
            try {
                directory.deletePartition(partition);
            } catch (IOException e) {
                directory.health().fail("delete the log of " + partition, e);
            }
        }
    }

    /**
     * Renames the logs of topics that were deleted, and of replicas that were reassigned, while this broker was down.
     * As in Kafka, they become stray folders instead of being deleted, so that a broker with the wrong metadata loses
     * no records.
     *
     * @param gone called with each such partition
     */
    void putStraysAside(MetadataImage image, Consumer<TopicPartition> gone) {
        for (LogDirectory directory : directories) {
            for (PartitionLog log : new ArrayList<>(directory.partitions().values())) {
                TopicPartition name = log.topicPartition();
                PartitionRegistration known = image.topics().partition(log.topicId(), name.partition());
                boolean isOurs = known != null && known.replicas().contains(brokerId);
                if (!isOurs && !name.equals(LogDirectory.METADATA_PARTITION)) {
                    LOG.warn(
                            "Renamed the log of {} as stray: {}",
                            name,
                            log.topicId().isZero()
                                    ? "it has no topic id, as can happen to an empty log in a power loss"
                                    : "the partition is no longer on this broker");
                    putAside(directory, name);
                    gone.accept(name);
                }
            }
        }
    }

    private static void putAside(LogDirectory directory, TopicPartition partition) {
        try {
            directory.renameToStray(partition);
        } catch (IOException e) {
            directory.health().fail("put the log of " + partition + " aside", e);
        }
    }
}
