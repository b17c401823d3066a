package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;
import static io.tidemark.broker.text.JsonValue.Kind.MISSING;

import io.tidemark.broker.text.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Compares the properties of objects and the items of arrays. A member that a schema does not list falls under its
 * content model: an open one allows any value, a closed one none, and a partially open one has a schema for it.
 */
final class JsonContentRules {
    private final JsonComparison comparison;
    private final JsonValue reader;
    private final JsonValue writer;
    private final String path;
    private final List<Violation> found = new ArrayList<>();

    /** @param schema the member's own schema if it is listed, else that of the content model */
    private record Member(JsonValue schema, boolean isListed) {}

    JsonContentRules(JsonComparison comparison, JsonValue reader, JsonValue writer, String path) {
        this.comparison = comparison;
        this.reader = reader;
        this.writer = writer;
        this.path = path;
    }

    List<Violation> violations() {
        String type = writer.path("type").text();
        if (type.isEmpty() || type.equals("object")) {
            compareProperties();
            List.of("dependencies", "dependentRequired", "dependentSchemas").forEach(this::compareDependencies);
        }
        if (type.isEmpty() || type.equals("array")) {
            for (int index = 0;
                    index < Math.max(tuple(reader).size(), tuple(writer).size());
                    index++) {
                compareMember("ITEM", item(reader, index), item(writer, index), "/items/" + index);
            }
            compareModel("ITEMS", otherItems(reader), otherItems(writer), "/items");
        }
        return found;
    }

    private void compareProperties() {
        Set<String> names = Json.names(reader.path("properties"));
        names.addAll(Json.names(writer.path("properties")));
        names.forEach(name ->
                compareMember("PROPERTY", property(reader, name), property(writer, name), "/properties/" + name));
        compareModel(
                "PROPERTIES",
                reader.path("additionalProperties"),
                writer.path("additionalProperties"),
                "/additionalProperties");
        Set<JsonValue> promised = Set.copyOf(writer.path("required").elements());
        for (JsonValue name : reader.path("required").elements()) {
            JsonValue read = reader.path("properties").path(name.text());
            if (!promised.contains(name)
                    && !read.has("default")
                    && !comparison.target(read).has("default")) {
                Member written = property(writer, name.text());
                boolean wasAllowed = written.isListed() || comparison.allowsAll(written.schema());
                add(
                        wasAllowed ? "REQUIRED_ATTRIBUTE_ADDED" : "REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL",
                        "/required/" + name.text());
            }
        }
    }

    private void compareMember(String kind, Member read, Member written, String place) {
        List<Violation> inner = comparison.compare(read.schema(), written.schema(), path + place);
        if (inner.isEmpty() || read.isListed() && written.isListed()) {
            addAll(inner);
            return;
        }
        String change;
        if (read.isListed()) {
            change = comparison.allowsAll(written.schema()) ? "ADDED_TO_OPEN" : "ADDED_NOT_COVERED_BY_PARTIALLY_OPEN";
        } else {
            change = comparison.allowsNothing(read.schema())
                    ? "REMOVED_FROM_CLOSED"
                    : "REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN";
        }
        add(kind + "_" + change + "_CONTENT_MODEL", place);
    }

    private void compareModel(String kind, JsonValue read, JsonValue written, String place) {
        List<Violation> inner = comparison.compare(read, written, path + place);
        if (!inner.isEmpty() && (comparison.allowsNothing(read) || comparison.allowsAll(written))) {
            add("ADDITIONAL_" + kind + (comparison.allowsNothing(read) ? "_REMOVED" : "_NARROWED"), place);
        } else {
            addAll(inner);
        }
    }

    private void compareDependencies(String keyword) {
        for (String name : Json.names(reader.path(keyword))) {
            JsonValue read = reader.path(keyword).path(name);
            JsonValue written = writer.path(keyword).path(name);
            String place = "/" + keyword + "/" + name;
            if (read.kind() != written.kind()) {
                add(read.is(ARRAY) ? "DEPENDENCY_ARRAY_ADDED" : "DEPENDENCY_SCHEMA_ADDED", place);
            } else if (!read.is(ARRAY)) {
                addAll(comparison.compare(read, written, path + place));
            } else if (!Set.copyOf(written.elements()).containsAll(read.elements())) {
                boolean isLonger = Set.copyOf(read.elements()).containsAll(written.elements());
                add(isLonger ? "DEPENDENCY_ARRAY_EXTENDED" : "DEPENDENCY_ARRAY_CHANGED", place);
            }
        }
    }

    private Member property(JsonValue schema, String name) {
        if (schema.path("properties").has(name)) {
            return new Member(schema.path("properties").path(name), true);
        }
        JsonValue patterns = schema.path("patternProperties");
        JsonValue model = Json.names(patterns).stream()
                .filter(pattern -> comparison.isFound(pattern, name))
                .map(patterns::path)
                .findFirst()
                .orElse(schema.path("additionalProperties"));
        return new Member(model, false);
    }

    private static Member item(JsonValue schema, int index) {
        JsonValue listed = tuple(schema).path(index);
        return listed.is(MISSING) ? new Member(otherItems(schema), false) : new Member(listed, true);
    }

    /** Draft 2020-12 has renamed the keywords for tuples. */
    private static JsonValue tuple(JsonValue schema) {
        return schema.path(schema.path("items").is(ARRAY) ? "items" : "prefixItems");
    }

    private static JsonValue otherItems(JsonValue schema) {
        return schema.path(schema.path("items").is(ARRAY) ? "additionalItems" : "items");
    }

    private void add(String rule, String place) {
        addAll(List.of(new Violation(rule, path + place)));
    }

    private void addAll(List<Violation> more) {
        for (Violation violation : more) {
            if (found.size() < Violation.MAX_REPORTED) {
                found.add(violation);
            }
        }
    }
}
