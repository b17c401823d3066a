package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.log.directory.PartitionFolder;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The future replicas in one log directory: copies of partitions that are being moved there and will replace the log in
 * another directory (KIP-113). Use it only on the node's loop.
 */
public final class FutureReplicas {
    private final LogEnvironment environment;
    private final Path directory;
    private final TreeMap<TopicPartition, PartitionLog> replicas = new TreeMap<>();

    /** Folder names of future replicas that were left by the previous run of this node. */
    private final List<String> interrupted = new ArrayList<>();

    FutureReplicas(LogEnvironment environment, Path directory) {
        this.environment = environment;
        this.directory = directory;
    }

    /** Returns the future replicas, in order. */
    public SortedMap<TopicPartition, PartitionLog> all() {
        return Collections.unmodifiableSortedMap(replicas);
    }

    /** Registers the folder of a future replica that the previous run of this node left. */
    void found(Path folder) {
        interrupted.add(folder.getFileName().toString());
    }

    /**
     * Deletes the future replica that the previous run of this node left for a partition.
     *
     * @return true if there was one, that is, if a move of the partition to this directory was interrupted
     */
    public boolean deleteInterrupted(TopicPartition partition, Uuid topicId) throws IOException {
        String name = PartitionFolder.futureName(partition, topicId);
        if (!interrupted.remove(name)) {
            return false;
        }
        deleteFolder(name);
        return true;
    }

    /** Deletes the future replicas of the previous run whose moves were not resumed. */
    public void deleteInterrupted() throws IOException {
        for (String name : interrupted) {
            deleteFolder(name);
        }
        interrupted.clear();
    }

    private void deleteFolder(String name) throws IOException {
        Path folder = directory.resolve(name);
        Path target = deletedPath(folder);
        environment.disk().rename(folder, target);
        environment.deletions().deleteLater(List.of(target), () -> {}, 0);
    }

    /** Creates a future replica, to copy a partition whose log is in another directory. */
    public PartitionLog create(TopicPartition partition, Uuid topicId, LogConfig config, long nowMs)
            throws IOException {
        Path folder = directory.resolve(PartitionFolder.futureName(partition, topicId));
        PartitionLog future = new PartitionLog(
                environment, partition, folder, config, LoadedLog.empty(environment, folder, topicId, nowMs));
        future.createFiles();
        replicas.put(partition, future);
        return future;
    }

    /** Cancels a move: deletes the future replica. Does nothing if there is none. */
    public void delete(TopicPartition partition) throws IOException {
        PartitionLog future = replicas.get(partition);
        if (future != null) {
            Path target = deletedPath(future.directory());
            future.moveTo(target);
            replicas.remove(partition);
            environment.deletions().deleteLater(List.of(target), future::release, 0);
        }
    }

    /** Forgets a future replica, which has become the partition's log. */
    void remove(TopicPartition partition) {
        replicas.remove(partition);
    }

    /** Returns an unused path for a folder, which the next start deletes. */
    private Path deletedPath(Path folder) throws IOException {
        Disk disk = environment.disk();
        String name = folder.getFileName().toString();
        Path target = directory.resolve(name + PartitionFolder.DELETE_SUFFIX);
        for (int attempt = 1; disk.exists(target); attempt++) {
            target = directory.resolve(name + attempt + PartitionFolder.DELETE_SUFFIX);
        }
        return target;
    }
}
