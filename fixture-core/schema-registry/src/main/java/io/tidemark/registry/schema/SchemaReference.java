package io.tidemark.registry.schema;

import io.tidemark.broker.types.ApiStatus;

/**
 * A reference from a schema to a version of another subject.
 *
 * <pre>{@code
 * SchemaReference address = new SchemaReference("shop.Address", "address", 1);
 * }</pre>
 *
 * @param name the name in the schema: the full name of an Avro type, the target of a {@code $ref}, or an imported file
 * @param version the version of the subject, from 1, or {@link #LATEST}
 */
@ApiStatus.Stable
public record SchemaReference(String name, String subject, int version) {
    /** Stands for the latest version at the time of the request. */
    public static final int LATEST = -1;
}
