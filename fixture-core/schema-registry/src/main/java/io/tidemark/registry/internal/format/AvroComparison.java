package io.tidemark.registry.internal.format;

import io.tidemark.registry.schema.RegistryError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one Avro schema, the reader, reads the data of another, the writer. Avro's library compares the types
 * that contain no others. It cannot be given a whole schema, because it repeats the findings in a shared record for each
 * path to that record, and there may be billions of paths.
 */
final class AvroComparison {
    private static final int MAX_STEPS = 2_000_000;

    /** A pair of named types stays in memory, so it counts for more. */
    private static final int STEPS_OF_NAMED_TYPES = 20;

    /** By reader and writer. A pair whose comparison is in progress has no findings. */
    private final Map<Schema, Map<Schema, List<Finding>>> ofNamedTypes = new IdentityHashMap<>();

    private int steps;

    /** Deep places share their beginning. */
    private record Place(@Nullable Place parent, String name) {
        Place child(String child) {
            return new Place(this, child);
        }

        @Override
        public String toString() {
            Deque<String> names = new ArrayDeque<>();
            for (Place place = this; place.parent != null; place = place.parent) {
                names.push(place.name);
            }
            return "/" + String.join("/", names);
        }
    }

    /** Equal only to itself. */
    private static final class Finding {
        private final String rule;
        private final Place place;
        private final String message;

        Finding(String rule, Place place, String message) {
            this.rule = rule;
            this.place = place;
            this.message = Violation.shortened(message);
        }
    }

    private AvroComparison() {}

    static List<Violation> compare(Schema reader, Schema writer) {
        return new AvroComparison()
                .compare(reader, writer, new Place(null, "")).stream()
                        .map(found -> new Violation(found.rule, found.place + " (" + found.message + ")"))
                        .toList();
    }

    private List<Finding> compare(Schema reader, Schema writer, Place place) {
        count(1);
        if (writer.getType() == Schema.Type.UNION) {
            List<Finding> found = new ArrayList<>();
            for (int index = 0; index < writer.getTypes().size(); index++) {
                merge(found, compare(reader, writer.getTypes().get(index), place.child(String.valueOf(index))));
            }
            return found;
        }
        if (reader.getType() == Schema.Type.UNION) {
            return compareBranches(reader, writer, place);
        }
        if (reader.getType() != writer.getType()) {
            return compareValues(reader, writer, place);
        }
        return switch (reader.getType()) {
            case ARRAY -> compare(reader.getElementType(), writer.getElementType(), place.child("items"));
            case MAP -> compare(reader.getValueType(), writer.getValueType(), place.child("values"));
            case RECORD, ENUM, FIXED -> compareNamed(reader, writer, place);
            default -> List.of();
        };
    }

    private List<Finding> compareBranches(Schema union, Schema writer, Place place) {
        Integer sameName = union.getIndexNamed(writer.getFullName());
        if (sameName != null
                && compare(union.getTypes().get(sameName), writer, place).isEmpty()) {
            return List.of();
        }
        boolean isNamed =
                List.of(Schema.Type.RECORD, Schema.Type.ENUM, Schema.Type.FIXED).contains(writer.getType());
        for (Schema branch : union.getTypes()) {
            count(1);
            boolean mayRead = !branch.getFullName().equals(writer.getFullName())
                    && (!isNamed
                            || branch.getType() == writer.getType()
                                    && SchemaCompatibility.schemaNameEquals(branch, writer));
            if (mayRead && compare(branch, writer, place).isEmpty()) {
                return List.of();
            }
        }
        return List.of(
                new Finding("MISSING_UNION_BRANCH", place, "reader union lacking writer type: " + writer.getType()));
    }

    private List<Finding> compareNamed(Schema reader, Schema writer, Place place) {
        Map<Schema, List<Finding>> byWriter = ofNamedTypes.computeIfAbsent(reader, unknown -> new IdentityHashMap<>(2));
        List<Finding> found = byWriter.putIfAbsent(writer, List.of());
        if (found == null) {
            count(STEPS_OF_NAMED_TYPES);
            found = reader.getType() == Schema.Type.RECORD
                    ? compareRecords(reader, writer, place)
                    : compareValues(reader, writer, place);
            byWriter.put(writer, found);
        }
        return found;
    }

    private List<Finding> compareRecords(Schema reader, Schema writer, Place place) {
        List<Finding> found = new ArrayList<>();
        if (!SchemaCompatibility.schemaNameEquals(reader, writer)) {
            found.add(new Finding("NAME_MISMATCH", place.child("name"), "expected: " + writer.getFullName()));
        }
        for (Schema.Field field : reader.getFields()) {
            count(1 + field.aliases().size());
            Place own = place.child("fields/" + field.pos());
            List<Schema.Field> written = Stream.concat(Stream.of(field.name()), field.aliases().stream())
                    .map(writer::getField)
                    .filter(Objects::nonNull)
                    .toList();
            if (written.size() == 1) {
                merge(found, compare(field.schema(), written.getFirst().schema(), own.child("type")));
            } else if (written.size() > 1) {
                List<String> names = written.stream().map(Schema.Field::name).toList();
                merge(
                        found,
                        List.of(new Finding(
                                "ALIAS_MATCHES_SEVERAL_FIELDS", own, field.name() + " would read all of " + names)));
            } else if (!field.hasDefaultValue()) {
                merge(found, withoutDefault(field, writer, own));
            }
        }
        return found;
    }

    /** The library reports another rule if the field is an enum with a default symbol. */
    private List<Finding> withoutDefault(Schema.Field field, Schema writer, Place place) {
        return field.schema().getType() == Schema.Type.ENUM && field.schema().getEnumDefault() != null
                ? compareValues(field.schema(), writer, place.child("type"))
                : List.of(new Finding("READER_FIELD_MISSING_DEFAULT_VALUE", place, field.name()));
    }

    private List<Finding> compareValues(Schema reader, Schema writer, Place place) {
        count(writer.getType() == Schema.Type.ENUM ? writer.getEnumSymbols().size() : 0);
        return SchemaCompatibility.checkReaderWriterCompatibility(
                        empty(reader), withoutSharedSymbols(empty(writer), reader))
                .getResult()
                .getIncompatibilities()
                .stream()
                .map(found -> new Finding(
                        found.getType().name(),
                        found.getLocation().equals("/")
                                ? place
                                : place.child(found.getLocation().substring(1)),
                        found.getMessage()))
                .toList();
    }

    /** Leaves out the symbols of an enum that the reader has too. The library would search a list for each of them. */
    private static Schema withoutSharedSymbols(Schema writer, Schema reader) {
        if (writer.getType() != Schema.Type.ENUM || reader.getType() != Schema.Type.ENUM) {
            return writer;
        }
        List<String> missing = writer.getEnumSymbols().stream()
                .filter(symbol -> !reader.hasEnumSymbol(symbol))
                .toList();
        return Schema.createEnum(writer.getName(), null, writer.getNamespace(), missing);
    }

    /** The library would print the whole content of a type, which cannot matter here. */
    private static Schema empty(Schema schema) {
        return switch (schema.getType()) {
            case RECORD -> Schema.createRecord("Record", null, null, false, List.of());
            case ARRAY -> Schema.createArray(Schema.create(Schema.Type.NULL));
            case MAP -> Schema.createMap(Schema.create(Schema.Type.NULL));
            default -> schema;
        };
    }

    private static void merge(List<Finding> found, List<Finding> more) {
        for (Finding finding : more) {
            if (found.size() < Violation.MAX_REPORTED && !found.contains(finding)) {
                found.add(finding);
            }
        }
    }

    private void count(int more) {
        steps += more;
        if (steps > MAX_STEPS) {
            throw RegistryError.INVALID_SCHEMA.exception(
                    "The Avro schemas cannot be compared in " + MAX_STEPS + " operations: simplify their unions");
        }
    }
}
