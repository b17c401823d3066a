package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.engine.run.DatabaseLogins;

/** Creates the guard of saved stores. As a method of {@link SavedStores}, this would make the types of the guard API. */
public final class StoreGuards {
    private StoreGuards() {}

    public static StoreGuard of(SavedStores stores, DatabaseLogins logins) {
        return new StoreGuard(stores, stores.all(), logins);
    }
}
