package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;
import static io.tidemark.broker.text.JsonValue.Kind.BOOLEAN;
import static io.tidemark.broker.text.JsonValue.Kind.MISSING;
import static io.tidemark.broker.text.JsonValue.Kind.NUMBER;
import static io.tidemark.broker.text.JsonValue.Kind.OBJECT;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JSON Schema. A {@code $ref} leads into the same document or into a reference; nothing is downloaded. */
final class JsonSchema implements ParsedSchema {
    private static final List<String> TYPES =
            List.of("null", "boolean", "object", "array", "number", "integer", "string");
    private static final List<String> WITH_ONE_SCHEMA = List.of("additionalProperties", "additionalItems", "not");
    private static final List<String> WITH_NAMED_SCHEMAS =
            List.of("properties", "patternProperties", "dependentSchemas");
    private static final List<String> WITH_LISTED_SCHEMAS = List.of("allOf", "anyOf", "oneOf", "prefixItems");

    private static final Pattern META_SCHEMA = Pattern.compile("https?://json-schema\\.org/(draft[-/].*|schema)");
    private static final int MAX_PATTERNS = 1000;

    private final JsonValue root;
    private final JsonNames names;
    private final Map<String, ParsedSchema> references;

    /** By their names, and by these as URIs. */
    private final Map<String, JsonSchema> documents = new HashMap<>();

    /** For each subschema, the target of its {@code $ref}, or else itself. */
    private final Map<JsonValue, JsonValue> targets = new IdentityHashMap<>();

    private record Subschema(JsonValue schema, JsonSchema document) {}

    /** @param isLimited true to refuse a schema that is beyond the limits for patterns */
    JsonSchema(String text, Map<String, ParsedSchema> references, boolean isLimited) {
        this.root = Json.parse(text);
        this.names = new JsonNames(root);
        this.references = references;
        references.forEach((name, schema) -> documents.put(name, (JsonSchema) schema));
        references.forEach((name, schema) -> documents.putIfAbsent(names.root().resolve(name), (JsonSchema) schema));
        Set<String> patterns = new HashSet<>();
        Deque<Subschema> open = new ArrayDeque<>(List.of(new Subschema(root, this)));
        while (!open.isEmpty()) {
            Subschema next = open.remove();
            open.addAll(visit(next.schema(), next.document(), patterns));
        }
        List.copyOf(targets.keySet()).forEach(this::followRefs);
        if (isLimited) {
            SchemaLimits.require(patterns.size(), MAX_PATTERNS, "patterns in patternProperties");
            patterns.forEach(JsonPattern::compile);
        }
    }

    /** Checks a subschema of a document, resolves its {@code $ref}, and returns the subschemas that it leads to. */
    private List<Subschema> visit(JsonValue schema, JsonSchema document, Set<String> patterns) {
        require(schema.is(OBJECT) || schema.is(BOOLEAN), schema, "an object or a boolean as a schema");
        if (targets.putIfAbsent(schema, schema) != null) {
            return List.of();
        }
        if (schema.has("$ref")) {
            Subschema target = document.targetOf(schema);
            targets.put(schema, target.schema());
            return List.of(target);
        }
        checkKeywords(schema);
        patterns.addAll(Json.names(schema.path("patternProperties")));
        return subschemas(schema).stream()
                .map(subschema -> new Subschema(subschema, document))
                .toList();
    }

    private static List<JsonValue> subschemas(JsonValue schema) {
        List<JsonValue> all = new ArrayList<>(oneOrMany(schema.path("items")));
        WITH_ONE_SCHEMA.stream().filter(schema::has).map(schema::path).forEach(all::add);
        WITH_NAMED_SCHEMAS.forEach(keyword -> schema.path(keyword).elements().forEach(all::add));
        WITH_LISTED_SCHEMAS.forEach(keyword -> schema.path(keyword).elements().forEach(all::add));
        schema.path("dependencies").elements().stream()
                .filter(one -> one.is(OBJECT))
                .forEach(all::add);
        return all;
    }

    private static void checkKeywords(JsonValue schema) {
        oneOrMany(schema.path("type"))
                .forEach(type -> require(TYPES.contains(type.text()), type, "a type of " + TYPES));
        for (String keyword : Json.names(schema)) {
            JsonValue value = schema.path(keyword);
            if (WITH_NAMED_SCHEMAS.contains(keyword)) {
                require(value.is(OBJECT), value, "an object for " + keyword);
            } else if (WITH_LISTED_SCHEMAS.contains(keyword) || keyword.equals("required") || keyword.equals("enum")) {
                require(value.is(ARRAY), value, "an array for " + keyword);
            } else if (JsonValueRules.isNumeric(keyword)) {
                require(
                        value.is(NUMBER) || keyword.startsWith("exclusive") && value.is(BOOLEAN),
                        value,
                        "a number for " + keyword);
            }
        }
    }

    private static List<JsonValue> oneOrMany(JsonValue value) {
        return value.is(ARRAY) || value.is(MISSING) ? value.elements() : List.of(value);
    }

    private static void require(boolean isValid, JsonValue found, String expected) {
        if (!isValid) {
            throw new IllegalArgumentException("expected " + expected + ", but found [" + found + "]");
        }
    }

    private Subschema targetOf(JsonValue schema) {
        String ref = schema.path("$ref").text();
        String[] parts = JsonNames.split(ref);
        for (JsonNames.Resource base : names.basesOf(schema)) {
            Optional<Subschema> found =
                    parts[0].isEmpty() ? at(base, parts[1]) : find(parts[0], base.resolve(parts[0]), parts[1]);
            if (found.isPresent()) {
                return found.get();
            }
        }
        if (META_SCHEMA.matcher(parts[0]).matches()) {
            // Validators have these built in. Each is compatible only with itself.
            return new Subschema(JsonObject.EMPTY.with("const", parts[0] + "#" + parts[1]), this);
        }
        throw new IllegalArgumentException(
                "$ref [" + ref + "] is neither in the schema nor in its references " + references.keySet());
    }

    private Optional<Subschema> find(String address, String uri, String fragment) {
        JsonSchema named = documents.getOrDefault(address, documents.get(uri));
        if (named != null) {
            return named.at(named.names.root(), fragment);
        }
        return Stream.concat(Stream.of(this), references.values().stream().map(JsonSchema.class::cast))
                .flatMap(document ->
                        document.names.withUri(uri).flatMap(resource -> document.at(resource, fragment)).stream())
                .findFirst();
    }

    private Optional<Subschema> at(JsonNames.Resource resource, String fragment) {
        return resource.at(fragment).map(schema -> new Subschema(schema, this));
    }

    /** Lets each {@code $ref} of a chain lead to its end. */
    private void followRefs(JsonValue schema) {
        List<JsonValue> chain = new ArrayList<>();
        JsonValue target = schema;
        while (target.has("$ref")) {
            require(chain.size() <= targets.size(), schema, "a $ref that leads to a schema and not in a circle");
            chain.add(target);
            target = targets.getOrDefault(target, target);
        }
        for (JsonValue link : chain) {
            targets.put(link, target);
        }
    }

    @Override
    public String canonical() {
        return root.toString();
    }

    @Override
    public Object normalized() {
        return root;
    }

    @Override
    public String withTagsOf(ParsedSchema previous) {
        return JsonTags.copyInJsonSchema(((JsonSchema) previous).root, root).toString();
    }

    @Override
    public List<Violation> violationsReading(ParsedSchema writer) {
        JsonSchema other = (JsonSchema) writer;
        Map<JsonValue, JsonValue> both = new IdentityHashMap<>(targets);
        both.putAll(other.targets);
        return new JsonComparison(both)
                .compare(root, other.root, "#").stream().distinct().toList();
    }

    @Override
    public String decode(byte[] payload) throws IOException {
        JsonValue value = Json.parse(new String(payload, StandardCharsets.UTF_8));
        if (value.is(MISSING)) {
            throw new IOException("no value follows the id");
        }
        return value.toString();
    }
}
