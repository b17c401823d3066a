package io.tidemark.registry.schema;

import io.tidemark.broker.types.ApiStatus;

/**
 * The condition under which a subject accepts a new version.
 *
 * <pre>{@code
 * registry.subject("orders-value").compatibility(Compatibility.FULL_TRANSITIVE);
 * }</pre>
 */
@ApiStatus.Stable
public enum Compatibility {
    /** Every valid schema is accepted. */
    NONE,
    /** The new schema reads data of the latest version. This is the default. */
    BACKWARD,
    /** The new schema reads data of all versions. */
    BACKWARD_TRANSITIVE,
    /** The latest version reads data of the new schema. */
    FORWARD,
    /** All versions read data of the new schema. */
    FORWARD_TRANSITIVE,
    /** Both {@link #BACKWARD} and {@link #FORWARD}. */
    FULL,
    /** Both {@link #BACKWARD_TRANSITIVE} and {@link #FORWARD_TRANSITIVE}. */
    FULL_TRANSITIVE;

    /** Returns true if the new schema must read old data. */
    public boolean isBackward() {
        return this != NONE && this != FORWARD && this != FORWARD_TRANSITIVE;
    }

    /** Returns true if old schemas must read new data. */
    public boolean isForward() {
        return this != NONE && this != BACKWARD && this != BACKWARD_TRANSITIVE;
    }

    /** Returns true if all versions count, and not only the latest. */
    public boolean isTransitive() {
        return this == BACKWARD_TRANSITIVE || this == FORWARD_TRANSITIVE || this == FULL_TRANSITIVE;
    }
}
