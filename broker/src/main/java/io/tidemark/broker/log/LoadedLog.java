package io.tidemark.broker.log;

import io.tidemark.broker.types.Uuid;
import java.nio.file.Path;

/**
 * The open files of a log, and the offsets read from them.
 *
 * @param topicId the id in {@code partition.metadata}; zero for none
 * @param segments none for a new log
 * @param epochs the leader epochs
 * @param snapshots the producer snapshots
 * @param logStartOffset the first offset that can be read
 * @param logEndOffset the offset that the next record will get
 * @param recoveryPoint all records below this offset are durable
 * @param folderUnforced whether the files beside the segments may not be durable yet
 */
record LoadedLog(
        Uuid topicId,
        LogSegments segments,
        LeaderEpochs epochs,
        ProducerSnapshots snapshots,
        long logStartOffset,
        long logEndOffset,
        long recoveryPoint,
        boolean folderUnforced) {

    /** Returns a new log that has nothing on disk until {@link PartitionLog#createFiles}. */
    static LoadedLog empty(LogEnvironment environment, Path directory, Uuid topicId, long nowMs) {
        return new LoadedLog(
                topicId,
                LogSegments.none(environment, nowMs),
                LeaderEpochs.withoutFolder(environment.disk()),
                new ProducerSnapshots(environment.disk(), directory),
                0,
                0,
                0,
                true);
    }
}
