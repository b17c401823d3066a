package io.tidemark.registry.schema;

import io.tidemark.broker.types.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The registry has refused an operation, or could not complete it.
 *
 * <pre>{@code
 * assertThatThrownBy(() -> subject.register(incompatible)).isInstanceOf(RegistryException.class);
 * }</pre>
 */
@ApiStatus.Stable
public final class RegistryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RegistryError error;

    RegistryException(RegistryError error, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.error = error;
    }

    /** Returns the error that a client of the REST API gets. */
    public RegistryError error() {
        return error;
    }
}
