package io.tidemark.broker.replication;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.log.LogConfig;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.log.PartitionLog;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens, moves and deletes the logs of this broker's replicas in its log directories, and reports to the controller
 * which directory has which replica. Used on the node's loop only.
 */
final class ReplicaLogs {
    private final int brokerId;
    private final Clock clock;
    private final List<LogDirectory> directories;
    private final StrayLogs strayLogs;
    private final DirectoryChoice choice;
    private final DirectoryAssigner assigner;
    private final DirectoryMoves moves;
    private final int mostEagerPartitions;

    /**
     * @param brokerEpoch returns this broker's epoch, or -1 before it is registered
     * @param directories the log directories, already open
     */
    ReplicaLogs(
            int brokerId,
            LongSupplier brokerEpoch,
            NodeDoors doors,
            List<LogDirectory> directories,
            ControllerRequests controller,
            ConfigValues brokerConfig) {
        this.brokerId = brokerId;
        this.clock = doors.clock();
        this.directories = directories;
        this.mostEagerPartitions = brokerConfig.intValue(BrokerConfigs.LOG_EAGER_FILES_MAX_PARTITIONS);
        this.strayLogs = new StrayLogs(brokerId, directories);
        this.choice = new DirectoryChoice(brokerId, directories);
        this.assigner = new DirectoryAssigner(brokerId, brokerEpoch, controller, doors.loop());
        this.moves = DirectoryMoves.of(
                brokerConfig,
                brokerId,
                doors,
                directories,
                moved -> assigner.assign(
                        moved.partition().id(), Objects.requireNonNull(DirectoryChoice.idOf(moved.to()))));
    }

    /**
     * Renames the logs that this broker must not use: of partitions that are no longer assigned to it, and duplicates.
     *
     * @param gone called with each partition that is no longer on this broker
     */
    void putStraysAside(MetadataImage image, Consumer<TopicPartition> gone) {
        strayLogs.putStraysAside(image, gone);
        choice.putDuplicatesAside(image);
    }

    /** Restarts the moves between log directories that the last stop of the broker interrupted. */
    void restartInterruptedMoves(Collection<HostedPartition> replicas) {
        moves.restartInterrupted(replicas);
    }

    /**
     * Opens or creates the log of a replica. Returns null if its log directory is offline, or fails now.
     *
     * @param topicPartitions the number of partitions of its topic
     */
    @Nullable
    PartitionLog open(TopicIdPartition id, PartitionRegistration registration, LogConfig config, int topicPartitions) {
        LogDirectory directory = choice.directoryOf(id, registration);
        if (directory == null || !directory.health().isOnline()) {
            return null;
        }
        PartitionLog log;
        try {
            log = topicPartitions > mostEagerPartitions
                    ? directory.openPartitionLazily(id.topicPartition(), id.topicId(), config, clock.wallTimeMs())
                    : directory.openPartition(id.topicPartition(), id.topicId(), config, clock.wallTimeMs());
        } catch (IOException e) {
            directory.health().fail("open the log of " + id.topicPartition(), e);
            return null;
        }
        report(id, registration, directory);
        return log;
    }

    /** Reports the directory of an open replica if the metadata lacks it, as after two reassignments in quick succession. */
    void onRegistration(HostedPartition replica, PartitionRegistration registration) {
        for (LogDirectory directory : directories) {
            if (isIn(directory, replica)) {
                report(replica.id(), registration, directory);
            }
        }
    }

    private void report(TopicIdPartition id, PartitionRegistration registration, LogDirectory directory) {
        Uuid directoryId = DirectoryChoice.idOf(directory);
        if (directoryId != null && !directoryId.equals(registration.directory(brokerId))) {
            assigner.assign(id, directoryId);
        }
    }

    /** Deletes the log of a replica, and its copy if it is being moved. */
    void delete(TopicPartition partition) {
        moves.cancel(partition);
        strayLogs.delete(partition);
    }

    /**
     * Starts to move a replica to another log directory (KIP-113). If the replica does not exist yet, it will be
     * created there.
     *
     * @param path the absolute path of the log directory
     * @param replica the replica, or the reason why there is none
     * @return NONE if the move has started or the replica is already there, else the error for the response
     */
    ErrorCode move(TopicPartition partition, String path, PartitionLookup replica) {
        if (DirectoryMoves.isNameTooLong(partition)) {
            return ErrorCode.INVALID_TOPIC_EXCEPTION;
        }
        LogDirectory to = moves.directory(path);
        if (to == null) {
            return ErrorCode.LOG_DIR_NOT_FOUND;
        }
        if (!to.health().isOnline()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        if (to.isCordoned()) {
            return ErrorCode.INVALID_REPLICA_ASSIGNMENT;
        }
        HostedPartition hosted = replica.partition();
        if (hosted != null) {
            return moves.move(hosted, to);
        }
        if (replica.error() == ErrorCode.KAFKA_STORAGE_ERROR) {
            return replica.error();
        }
        choice.prefer(partition, to);
        // Kafka answers this request with REPLICA_NOT_AVAILABLE, not with NOT_LEADER_OR_FOLLOWER.
        return replica.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER ? ErrorCode.REPLICA_NOT_AVAILABLE : replica.error();
    }

    /** Applies changed configs, which may include the rate limit for moves. */
    void onConfigs(ConfigResource resource, MetadataImage image) {
        moves.onConfigs(resource, image);
    }

    /** Takes the log directory of a replica offline, because an operation on its log has failed. */
    void onDiskFailure(HostedPartition replica, String attempt, IOException cause) {
        for (LogDirectory directory : directories) {
            if (isIn(directory, replica)) {
                directory.health().fail(attempt, cause);
            }
        }
    }

    /** Cancels all moves from or to a directory that has gone offline. */
    void onOffline(LogDirectory directory) {
        moves.onOffline(directory);
    }

    static boolean isIn(LogDirectory directory, HostedPartition replica) {
        return directory.partition(replica.topicPartition()) == replica.log();
    }

    void close() {
        assigner.close();
        moves.close();
    }
}
