package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.net.URI;
import java.util.ServiceLoader;

/**
 * A web page that shows a cluster while it runs, and has buttons for faults. It is served on the loopback address only,
 * and its address contains a random token. Thread-safe.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().brokers(3).service(ClusterPage.spec()).start();
 * URI address = cluster.services().get(ClusterPage.class).address();
 * }</pre>
 *
 * @see Cluster#openPage()
 */
@ApiStatus.Stable
public interface ClusterPage extends ClusterService {
    /** Returns the address for a browser. Any local user with this address can read all records and inject faults. */
    URI address();

    /** Returns the declaration of a page, which prints its address on the standard error stream when it starts. */
    static ServiceSpec<ClusterPage> spec() {
        return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "Cannot find the live page: META-INF/services/" + Provider.class.getName()
                                + " is not on the class path. Keep that file when you repackage Tidemark"));
    }

    /** Starts pages. It is found at run time, because the code of the page depends on this package. */
    interface Provider extends ServiceSpec<ClusterPage> {}
}
