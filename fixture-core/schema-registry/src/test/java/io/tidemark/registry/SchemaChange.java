package io.tidemark.registry;

import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One direction of a pair of schemas in the folder {@code pairs}.
 *
 * @param name the documented rule of the pair, with "(reversed)" for the change from its new to its old schema
 * @param backward why the next schema cannot read old data, or empty if it can
 * @param forward why the old schema cannot read new data, or empty if it can
 */
record SchemaChange(String name, SchemaSource old, SchemaSource next, String backward, String forward) {
    static List<SchemaChange> all(SchemaType type) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/pairs", type + ".txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(" *\\| *", -1))
                .map(row -> new SchemaChange(row[0], schema(type, row[1]), schema(type, row[2]), row[3], row[4]))
                .flatMap(change -> Stream.of(change, change.reversed()))
                .toList();
    }

    private SchemaChange reversed() {
        return new SchemaChange(name + " (reversed)", next, old, forward, backward);
    }

    private static SchemaSource schema(SchemaType type, String text) {
        return switch (type) {
            case AVRO -> Schemas.avro(text);
            case JSON -> Schemas.json(text);
            case PROTOBUF -> Schemas.proto(text);
        };
    }
}
