package io.tidemark.registry.internal.store;

import java.util.List;

/** The durable log of the registry. Both methods throw a {@code RegistryException} if they fail. */
public interface StoreLog {
    /** Returns when the record is committed. After a failure, it may still be committed later. */
    void append(StoreRecord record);

    /** Returns the committed records in order. */
    List<StoreRecord> read();
}
