package io.tidemark.beside.logbench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** The log of a partition, opened in an empty folder or in one with existing files. */
interface LogContender extends AutoCloseable {
    /** Validates a batch, assigns offsets and appends it, as a leader does for a client. Modifies the buffer. */
    void append(ByteBuffer batch) throws IOException;

    long endOffset();

    /**
     * Finds the batch of an offset and reads from there on, as a fetch does.
     *
     * @param target the file to which the bytes are transferred without copying them into this process; null for none
     * @return the number of bytes found
     */
    int read(long offset, int maxBytes, FileChannel target) throws IOException;

    /** Returns the offset of the first record with this timestamp or a later one. */
    long offsetForTimestamp(long timestampMs) throws IOException;

    /** Closes the log. This is not measured, because the logs do different work at a clean close. */
    @Override
    void close() throws IOException;

    /** Opens a log after an unclean shutdown. */
    interface Opener {
        /**
         * @param recoveryPoint the offset before which all records are known to be on disk
         * @param segmentBytes {@code segment.bytes}
         */
        LogContender open(Path folder, long recoveryPoint, int segmentBytes) throws IOException;

        /** Opens a log with the recovery point 0 and Kafka's default of {@code segment.bytes}. */
        default LogContender open(Path folder) throws IOException {
            return open(folder, 0, 1 << 30);
        }
    }

    static Opener named(String name) {
        return switch (name) {
            case "tidemark" -> TidemarkLog::open;
            case "in the fixture" -> TidemarkLog::openInFixture;
            case "kafka" -> KafkaLog::new;
            default ->
                throw new IllegalArgumentException(
                        "Contender [" + name + "] is not known; expected tidemark, in the fixture, or kafka");
        };
    }
}
