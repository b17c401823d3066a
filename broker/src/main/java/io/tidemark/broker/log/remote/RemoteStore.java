package io.tidemark.broker.log.remote;

import io.tidemark.broker.log.LocalTier.SegmentFiles;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** The store that all brokers copy their segments to. It corresponds to Kafka's {@code RemoteStorageManager}. */
public interface RemoteStore {
    /** The files that are stored with a segment. */
    enum Index {
        OFFSET,
        TIMESTAMP,
        PRODUCER_SNAPSHOT,
        TRANSACTION,
        LEADER_EPOCH
    }

    /**
     * Copies a segment. The copy is durable on return.
     *
     * @param leaderEpochs the content of {@code leader-epoch-checkpoint} up to the segment's end
     * @return bytes that later calls get with the segment, or null
     */
    byte @Nullable [] copy(RemoteSegment segment, SegmentFiles files, byte[] leaderEpochs) throws IOException;

    /** Returns the bytes of a segment from a position on. The caller closes the stream. */
    InputStream read(RemoteSegment segment, int position) throws IOException;

    byte[] readIndex(RemoteSegment segment, Index index) throws IOException;

    /** Deletes a segment, or the parts of it that exist. */
    void delete(RemoteSegment segment) throws IOException;

    /** Thrown if a store fails for the moment. A partial copy is then kept until a later copy has succeeded. */
    final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1L;

        public UnavailableException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
