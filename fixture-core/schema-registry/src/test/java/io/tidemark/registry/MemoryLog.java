package io.tidemark.registry;

import io.tidemark.registry.internal.http.Login;
import io.tidemark.registry.internal.http.RegistryServer;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.internal.store.StoreLog;
import io.tidemark.registry.internal.store.StoreRecord;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.RegistryError;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A log without a cluster. */
final class MemoryLog implements StoreLog {
    private final List<StoreRecord> records = new CopyOnWriteArrayList<>();
    volatile boolean losesAnswers;

    static SchemaStore newStore() {
        return new SchemaStore(new MemoryLog(), Compatibility.BACKWARD, true);
    }

    /** Starts a server without a login at a free port. */
    static RegistryServer serve(SchemaStore store) {
        return new RegistryServer(SchemaRegistry.spec().address(), store, "cluster", false, Login.NONE, null);
    }

    @Override
    public void append(StoreRecord record) {
        records.add(record);
        if (losesAnswers) {
            throw RegistryError.TIMEOUT.exception("no answer");
        }
    }

    @Override
    public List<StoreRecord> read() {
        return List.copyOf(records);
    }
}
