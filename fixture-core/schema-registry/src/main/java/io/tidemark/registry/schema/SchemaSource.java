package io.tidemark.registry.schema;

import io.tidemark.broker.types.ApiStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The text of a schema, and its references. The registry checks it when it is used.
 *
 * <pre>{@code
 * SchemaSource order = SchemaSource.file("schemas/order.avsc").withReference("shop.Address", "address", 1);
 * }</pre>
 */
@ApiStatus.Stable
public record SchemaSource(SchemaType type, String text, List<SchemaReference> references) {
    public SchemaSource {
        references = List.copyOf(references);
    }

    /** Returns a schema without references. */
    public static SchemaSource of(SchemaType type, String text) {
        return new SchemaSource(type, text, List.of());
    }

    /**
     * Reads a schema from the class path, or else from the file system. It may be in UTF-8, UTF-16 or UTF-32, with any
     * line ends, and have up to 4 MiB.
     *
     * @param file a path that ends with {@code .avsc}, {@code .json} (JSON Schema) or {@code .proto}
     * @throws IllegalArgumentException if the file has another ending or cannot be read
     */
    public static SchemaSource file(String file) {
        SchemaType type = switch (file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
            case "avsc" -> SchemaType.AVRO;
            case "json" -> SchemaType.JSON;
            case "proto" -> SchemaType.PROTOBUF;
            default ->
                throw new IllegalArgumentException("The type of schema file [" + file
                        + "] is unknown: its name must end with .avsc, .json or .proto");
        };
        return of(type, SchemaFile.read(file));
    }

    /** Returns this schema with one more {@link SchemaReference}. */
    public SchemaSource withReference(String name, String subject, int version) {
        List<SchemaReference> all = new ArrayList<>(references);
        all.add(new SchemaReference(name, subject, version));
        return new SchemaSource(type, text, all);
    }
}
