package io.tidemark.internal.clients;

import io.tidemark.state.ReplicaRecord;
import org.jspecify.annotations.Nullable;

/**
 * Reads the key or the value of a record as an object. This type needs no kafka-clients.
 *
 * <pre>{@code
 * PartReader ofValues = (topic, record, bytes) -> bytes.length;
 * }</pre>
 */
public interface PartReader extends AutoCloseable {
    /** @param bytes the key or the value of the record */
    @Nullable
    Object read(String topic, ReplicaRecord record, byte[] bytes) throws Exception;

    @Override
    default void close() {}
}
