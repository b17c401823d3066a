package io.tidemark.broker.log;

import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Consecutive batches that were read from a local or a remote segment. */
public interface BatchSlice extends Records {
    /** Returns true if the read found no batch below its bound. */
    default boolean isEmpty() {
        return sizeInBytes() == 0;
    }

    /** Announces that the slice is to be sent, and returns what that has to wait for. */
    default DiskWait beforeSend() {
        return DiskWait.NONE;
    }

    /** Returns true if the slice has batches of this local segment file. */
    default boolean isIn(Path file) {
        return false;
    }

    /**
     * Passes the header of each complete batch to a visitor, in order. Only the headers are read.
     *
     * @param visitor receives a batch that is valid only during the call and whose records must not be read
     */
    void forEachHeader(Consumer<RecordBatch> visitor) throws IOException;

    /** Returns a part of the slice. Both positions are in bytes from its start; {@code toPosition} is exclusive. */
    BatchSlice part(int fromPosition, int toPosition);
}
