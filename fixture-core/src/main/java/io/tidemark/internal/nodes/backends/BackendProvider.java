package io.tidemark.internal.nodes.backends;

import io.tidemark.backend.Backend;
import java.util.ServiceLoader;

/**
 * Creates backends of a module that users add to their build, because it needs libraries that others do not have. The
 * provider is registered for {@link ServiceLoader}, and needs a public constructor without arguments.
 *
 * <pre>{@code
 * public final class ContainerBackendProvider implements BackendProvider {
 *     public String id() {
 *         return "containers";
 *     }
 *
 *     public Backend create() {
 *         return new ContainerBackend(ContainerOptions.DEFAULT);
 *     }
 * }
 * }</pre>
 */
public interface BackendProvider {
    /** Returns the name of the backend, as in the system property {@code tidemark.backend}. */
    String id();

    /** Creates a backend for one cluster. */
    Backend create();

    /**
     * Creates a backend of another module.
     *
     * @param artifact the Maven coordinates of the module, for the message if it is missing
     * @throws IllegalStateException if the module is not on the class path
     */
    static Backend create(String id, String artifact) {
        return ServiceLoader.load(BackendProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The backend [" + id
                        + "] is not on the class path: add the dependency " + artifact + " to the tests"))
                .create();
    }
}
