package io.tidemark.backend;

import io.tidemark.broker.types.ApiStatus;
import java.util.Set;

/**
 * Runs the nodes of one cluster, for example in this JVM, as processes or in containers. Only Tidemark implements this interface.
 * Thread-safe.
 *
 * <pre>{@code
 * boolean hasDiskFaults = BackendType.DEFAULT.create().capabilities().contains(Capability.DISK_FAULTS);
 * }</pre>
 */
@ApiStatus.Experimental
public interface Backend {
    /** Returns the name for error messages, for example {@code in-process}. */
    String name();

    Set<Capability> capabilities();

    /**
     * Returns the object through which the fixture runs the nodes. Tests do not need it.
     *
     * @throws IllegalArgumentException if the backend has no such object
     */
    default <T> T unwrap(Class<T> type) {
        if (!type.isInstance(this)) {
            throw new IllegalArgumentException(
                    "The backend [" + name() + "] is not one of Tidemark's: pass the result of"
                            + " BackendType.create(), or a ContainerBackend");
        }
        return type.cast(this);
    }
}
