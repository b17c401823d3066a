package io.tidemark.registry.schema;

/**
 * The language of a schema, with the names of the REST API.
 *
 * <pre>{@code
 * SchemaSource schema = SchemaSource.of(SchemaType.JSON, "{}");
 * }</pre>
 */
public enum SchemaType {
    AVRO,
    JSON,
    PROTOBUF
}
