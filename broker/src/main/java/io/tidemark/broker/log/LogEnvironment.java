package io.tidemark.broker.log;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.log.directory.DelayedDeletions;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;

/**
 * The services that all logs of a log directory share.
 *
 * @param disk the node's disk
 * @param deletions deletes files after a delay
 * @param recoveryPoints is notified before a log is truncated
 * @param compactedLogs is notified before a log gets offset gaps
 * @param flushes measures the flushes
 */
record LogEnvironment(
        Disk disk,
        DelayedDeletions deletions,
        RecoveryPoints recoveryPoints,
        CompactedLogs compactedLogs,
        LogFlushes flushes) {
    /** The checkpointed recovery points. */
    interface RecoveryPoints {
        /**
         * Lowers the checkpointed recovery point of a partition to at most this offset. The change is durable on
         * return.
         */
        void lower(TopicPartition partition, long offset) throws IOException;
    }

    /** The checkpoint of the logs that were compacted. */
    interface CompactedLogs {
        /** Writes the current list of compacted logs. The change is durable on return. */
        void write() throws IOException;
    }
}
