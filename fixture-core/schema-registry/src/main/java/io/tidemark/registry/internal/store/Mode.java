package io.tidemark.registry.internal.store;

/** The changes that a subject allows. */
public enum Mode {
    READWRITE,
    READONLY,
    /** Makes a whole context read-only, whatever the modes of its subjects are. */
    READONLY_OVERRIDE,
    /** Clients choose ids and versions, and compatibility is not checked. */
    IMPORT
}
