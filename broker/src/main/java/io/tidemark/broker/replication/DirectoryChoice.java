package io.tidemark.broker.replication;

import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.LogDirectory;
import io.tidemark.broker.log.directory.MetaProperties;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Selects the log directory for each replica of this broker (KIP-858). */
final class DirectoryChoice {
    private static final NodeLog LOG = NodeLog.of(DirectoryChoice.class);

    private final int brokerId;
    private final List<LogDirectory> directories;

    /** The directories that clients have requested for replicas that do not exist yet. */
    private final Map<TopicPartition, LogDirectory> preferred = new HashMap<>();

    DirectoryChoice(int brokerId, List<LogDirectory> directories) {
        this.brokerId = brokerId;
        this.directories = directories;
    }

    /**
     * Returns the directory of a replica: the one in which its log is open, else the one that a client has requested,
     * else the one in the metadata, else the online directory with the fewest logs. That is a cordoned one only if
     * there is no other.
     *
     * @return the directory, which may be offline; null if an existing replica may be in an offline directory, since a
     *     new, empty log would replace its records
     */
    @Nullable
    LogDirectory directoryOf(TopicIdPartition id, PartitionRegistration registration) {
        for (LogDirectory directory : directories) {
            if (directory.partition(id.topicPartition()) != null) {
                return directory;
            }
        }
        LogDirectory wanted = preferred.remove(id.topicPartition());
        if (wanted != null && wanted.health().isOnline() && !wanted.isCordoned()) {
            return wanted;
        }
        LogDirectory assigned = byId(registration.directory(brokerId));
        if (assigned != null) {
            return assigned;
        }
        boolean isNew = registration.partitionEpoch() == 0;
        return isNew
                        || directories.stream()
                                .allMatch(directory -> directory.health().isOnline())
                ? emptiest()
                : null;
    }

    /** Sets the directory in which a future replica of this broker is created. */
    void prefer(TopicPartition partition, LogDirectory directory) {
        preferred.put(partition, directory);
    }

    /**
     * Removes duplicate logs. A crash at the very end of a move leaves complete logs of the replica in two directories.
     * The log that is not in the directory known to the controller is renamed to a stray folder.
     */
    void putDuplicatesAside(MetadataImage image) {
        Map<TopicPartition, LogDirectory> first = new HashMap<>();
        for (LogDirectory directory : directories) {
            for (TopicPartition name : List.copyOf(directory.partitions().keySet())) {
                LogDirectory other = first.putIfAbsent(name, directory);
                if (other != null) {
                    PartitionRegistration known = image.topics().partition(name);
                    boolean isKnownHere =
                            known != null && known.directory(brokerId).equals(idOf(directory));
                    putAside(isKnownHere ? other : directory, name);
                    first.put(name, isKnownHere ? directory : other);
                }
            }
        }
    }

    private static void putAside(LogDirectory directory, TopicPartition partition) {
        LOG.warn("Renamed the log of {} in {} as stray: another log directory has it too", partition, directory.path());
        try {
            directory.renameToStray(partition);
        } catch (IOException e) {
            directory.health().fail("put the log of " + partition + " aside", e);
        }
    }

    private @Nullable LogDirectory byId(Uuid id) {
        for (LogDirectory directory : directories) {
            if (id.equals(idOf(directory))) {
                return directory;
            }
        }
        return null;
    }

    private @Nullable LogDirectory emptiest() {
        return directories.stream()
                .filter(directory -> directory.health().isOnline())
                .min(Comparator.comparing(LogDirectory::isCordoned)
                        .thenComparingInt(directory -> directory.partitions().size()))
                .orElse(null);
    }

    /** Returns the id of a directory, or null if it is not formatted. */
    static @Nullable Uuid idOf(LogDirectory directory) {
        MetaProperties identity = directory.metaProperties();
        return identity == null ? null : identity.directoryId();
    }
}
