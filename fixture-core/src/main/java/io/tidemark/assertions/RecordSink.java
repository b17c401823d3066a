package io.tidemark.assertions;

import io.tidemark.state.ReplicaRecord;
import org.jspecify.annotations.Nullable;

/** Gets the selected records of a topic one by one, partition by partition. */
interface RecordSink {
    void add(int partition, ReplicaRecord record);

    /** Returns false once it needs no further record. It then gets none. */
    default boolean needsRecords() {
        return true;
    }

    /** Returns the key of the only records that it needs; null if it needs all. It may still get others. */
    default @Nullable String onlyKey() {
        return null;
    }
}
