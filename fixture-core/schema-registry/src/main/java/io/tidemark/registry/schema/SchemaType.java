package io.tidemark.registry.schema;

import io.tidemark.broker.types.ApiStatus;

/**
 * The language of a schema, with the names of the REST API.
 *
 * <pre>{@code
 * SchemaSource schema = SchemaSource.of(SchemaType.JSON, "{}");
 * }</pre>
 */
@ApiStatus.Stable
public enum SchemaType {
    AVRO,
    JSON,
    PROTOBUF
}
