package io.tidemark.broker.coordinator;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.record.AppendTerms;
import io.tidemark.broker.types.TopicPartition;

/**
 * Reads and writes the partitions in which a coordinator stores its records. Every call passes the leader epoch in
 * which the coordinator was loaded. It fails unless the node leads the partition in exactly that epoch, so that a
 * replaced coordinator cannot write.
 *
 * <p>Used on the node's loop only.
 */
public interface CoordinatorLog {
    /**
     * Registers the listener for the partitions of a topic, and reports those that this node already leads. A topic can
     * have only one listener.
     */
    void listen(String topic, Listener listener);

    /**
     * Appends one record batch to the local log as the leader, without waiting for followers. The whole batch is
     * appended or nothing.
     *
     * @param batch a batch of format v2 with base offset 0; this method sets its offsets, leader epoch and CRC. The
     *     caller still has to release it.
     * @throws CoordinatorLogException if nothing was appended
     */
    default Appended append(TopicPartition partition, int leaderEpoch, ByteBuf batch) throws CoordinatorLogException {
        return append(partition, leaderEpoch, batch, AppendTerms.of(AppendOrigin.COORDINATOR));
    }

    /** Appends a batch with explicit terms, for transactional records and transaction markers. */
    Appended append(TopicPartition partition, int leaderEpoch, ByteBuf batch, AppendTerms terms)
            throws CoordinatorLogException;

    /**
     * Reads complete batches up to the log end offset, including uncommitted ones.
     *
     * @param startOffset the first offset to read; the batch that contains it is returned as a whole
     * @param maxBytes the maximum size, but the first batch is returned even if it is larger
     * @return the batches, empty at the log end; valid only until the current task of the loop ends
     * @throws CoordinatorLogException if the log cannot be read
     */
    Records read(TopicPartition partition, int leaderEpoch, long startOffset, int maxBytes)
            throws CoordinatorLogException;

    /** Runs a task when a slow disk would have delivered what {@link #read} has just returned; during this call if it is fast. */
    default void afterRead(Records records, Runnable task) {
        task.run();
    }

    /**
     * Returns true if the ISR is smaller than {@code min.insync.replicas}. Records that are appended in that state are
     * not committed before the ISR has grown.
     *
     * @throws CoordinatorLogException if this node does not lead the partition in that epoch
     */
    boolean isUnderMinIsr(TopicPartition partition, int leaderEpoch) throws CoordinatorLogException;

    /**
     * Returns the topic's {@code max.message.bytes}, which {@link #append} does not check.
     *
     * @throws CoordinatorLogException if this node does not lead the partition in that epoch
     */
    default int maxBatchBytes(TopicPartition partition, int leaderEpoch) throws CoordinatorLogException {
        return Integer.MAX_VALUE;
    }

    /**
     * Returns the offsets of a partition's log.
     *
     * @throws CoordinatorLogException if this node does not lead the partition in that epoch
     */
    Bounds bounds(TopicPartition partition, int leaderEpoch) throws CoordinatorLogException;

    /**
     * The offsets of an appended batch.
     *
     * @param firstOffset the offset of the first record
     * @param endOffset the offset after the last record
     * @param diskDelayMs for how long a slow disk holds back the commit of the batch
     */
    record Appended(long firstOffset, long endOffset, long diskDelayMs) {
        public Appended(long firstOffset, long endOffset) {
            this(firstOffset, endOffset, 0);
        }
    }

    /** The offsets of a log. {@code logEndOffset} is exclusive; records below {@code highWatermark} are committed. */
    record Bounds(long logStartOffset, long highWatermark, long logEndOffset) {}

    /** A listener for the partitions of one topic. Called on the loop, never during a call to the log. */
    interface Listener {
        /**
         * Called when this node has become the leader and its log can be read and written. Called again if the node
         * stays the leader in a higher epoch; no other node has written to the partition in between.
         */
        void onLeader(int partition, int leaderEpoch);

        /** Called when this node is no longer the leader of the partition, or the partition was deleted. */
        void onNotLeader(int partition);

        /** Called when the high watermark of a partition that this node leads has advanced. */
        void onHighWatermark(int partition, long highWatermark);
    }
}
