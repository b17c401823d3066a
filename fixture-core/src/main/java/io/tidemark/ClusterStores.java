package io.tidemark;

import io.tidemark.broker.types.ApiStatus;

/**
 * Gives frameworks the certificates for clients as files, for applications that name a trust store.
 *
 * <pre>{@code
 * boolean hasFiles = ClusterStores.useFiles(cluster);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ClusterStores {
    private ClusterStores() {}

    /** Lets {@link Cluster#clientConfig()} name stores with passwords. Returns false if the fixture has not issued the brokers' certificates. */
    public static boolean useFiles(Cluster cluster) {
        return cluster.running().useStoreFiles();
    }
}
