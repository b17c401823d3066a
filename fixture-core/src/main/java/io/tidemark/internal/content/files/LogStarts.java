package io.tidemark.internal.content.files;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.log.directory.OffsetCheckpoint;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.content.layout.LogDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Brings the log start offsets in a copy of a broker's folder up to date. As in Kafka, a running broker writes them only
 * once a minute, so the copy would show records that {@code deleteRecords} has hidden since.
 */
final class LogStarts {
    private static final String CHECKPOINT = "log-start-offset-checkpoint";

    private LogStarts() {}

    /** @param replicas the replicas of all brokers that run; they also speak for those that are down */
    static void raise(Path nodeFolder, Collection<ReplicaSnapshot> replicas) throws IOException {
        for (Path directory : LogDirectories.in(nodeFolder)) {
            raiseIn(directory, replicas);
        }
    }

    private static void raiseIn(Path directory, Collection<ReplicaSnapshot> replicas) throws IOException {
        Disk disk = FileSystemDisk.withoutForces();
        OffsetCheckpoint checkpoint = new OffsetCheckpoint(disk, directory.resolve(CHECKPOINT));
        Map<TopicPartition, Long> starts = new HashMap<>(checkpoint.read());
        for (ReplicaSnapshot replica : replicas) {
            Path folder = directory.resolve(replica.topicPartition().toString());
            // The folder of a broker that is down may belong to an earlier topic with this name.
            if (replica.logStartOffset() > 0 && ReplicaFiles.topicId(folder).equals(Optional.of(replica.topicId()))) {
                starts.merge(replica.topicPartition(), replica.logStartOffset(), Math::max);
            }
        }
        if (!starts.equals(checkpoint.written())) {
            checkpoint.write(starts);
        }
    }
}
