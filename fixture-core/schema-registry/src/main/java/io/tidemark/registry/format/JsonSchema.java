package io.tidemark.registry.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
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

    private final JsonNode root;
    private final Map<String, ParsedSchema> references;

    /** For each subschema, the target of its {@code $ref}, or else itself. */
    private final Map<JsonNode, JsonNode> targets = new IdentityHashMap<>();

    JsonSchema(String text, Map<String, ParsedSchema> references) {
        this.root = Json.parse(text);
        this.references = references;
        visit(root, this);
        targets.replaceAll((schema, target) -> lastTarget(schema));
    }

    /** Checks a subschema of a document, and resolves its {@code $ref}s. */
    private void visit(JsonNode schema, JsonSchema document) {
        require(schema.isObject() || schema.isBoolean(), schema, "an object or a boolean as a schema");
        if (targets.putIfAbsent(schema, schema) != null) {
            return;
        }
        if (schema.has("$ref")) {
            String[] parts = schema.path("$ref").asText().split("#", 2);
            JsonSchema other = document.documentNamed(parts[0]);
            JsonNode target = other.find(other == document ? parts[0] : "", parts.length == 1 ? "" : parts[1]);
            targets.put(schema, target);
            visit(target, other);
            return;
        }
        checkKeywords(schema);
        subschemas(schema).forEach(subschema -> visit(subschema, document));
    }

    private static List<JsonNode> subschemas(JsonNode schema) {
        List<JsonNode> all = new ArrayList<>(oneOrMany(schema.path("items")));
        WITH_ONE_SCHEMA.stream().filter(schema::has).map(schema::path).forEach(all::add);
        WITH_NAMED_SCHEMAS.forEach(keyword -> schema.path(keyword).forEach(all::add));
        WITH_LISTED_SCHEMAS.forEach(keyword -> schema.path(keyword).forEach(all::add));
        Json.elements(schema.path("dependencies")).stream()
                .filter(JsonNode::isObject)
                .forEach(all::add);
        return all;
    }

    private static void checkKeywords(JsonNode schema) {
        oneOrMany(schema.path("type"))
                .forEach(type -> require(TYPES.contains(type.asText()), type, "a type of " + TYPES));
        for (String keyword : Json.names(schema)) {
            JsonNode value = schema.path(keyword);
            if (WITH_NAMED_SCHEMAS.contains(keyword)) {
                require(value.isObject(), value, "an object for " + keyword);
            } else if (WITH_LISTED_SCHEMAS.contains(keyword) || keyword.equals("required") || keyword.equals("enum")) {
                require(value.isArray(), value, "an array for " + keyword);
            } else if (JsonValueRules.isNumeric(keyword)) {
                require(
                        value.isNumber() || keyword.startsWith("exclusive") && value.isBoolean(),
                        value,
                        "a number for " + keyword);
            }
        }
        Json.names(schema.path("patternProperties")).forEach(JsonSchema::checkPattern);
    }

    @SuppressWarnings("ReturnValueIgnored") // Only the exception matters.
    private static void checkPattern(String pattern) {
        Pattern.compile(pattern);
    }

    private static List<JsonNode> oneOrMany(JsonNode value) {
        return value.isArray() || value.isMissingNode() ? Json.elements(value) : List.of(value);
    }

    private static void require(boolean isValid, JsonNode found, String expected) {
        if (!isValid) {
            throw new IllegalArgumentException("expected " + expected + ", but found [" + found + "]");
        }
    }

    /** Returns the reference with a name, or else this document. */
    private JsonSchema documentNamed(String name) {
        return references.entrySet().stream()
                .filter(reference -> !name.isEmpty() && isSameUri(reference.getKey(), name))
                .map(reference -> (JsonSchema) reference.getValue())
                .findFirst()
                .orElse(this);
    }

    private boolean isSameUri(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        URI base = URI.create(root.path("$id").asText());
        return base.resolve(one).equals(base.resolve(other));
    }

    /** @param id the {@code $id} of this document or of a schema in it; empty for the document */
    private JsonNode find(String id, String fragment) {
        Stream<JsonNode> start = id.isEmpty()
                ? Stream.of(root)
                : root.findParents("$id").stream()
                        .filter(schema -> isSameUri(schema.path("$id").asText(), id));
        return start.flatMap(schema -> atFragment(schema, fragment))
                .filter(schema -> !schema.isMissingNode())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("$ref [" + id + "#" + fragment
                        + "] is neither in the schema nor in its references " + references.keySet()));
    }

    private static Stream<JsonNode> atFragment(JsonNode schema, String fragment) {
        if (fragment.isEmpty() || fragment.startsWith("/")) {
            return Stream.of(schema.at(URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8)));
        }
        return Stream.concat(schema.findParents("$anchor").stream(), schema.findParents("$id").stream())
                .filter(named -> named.path("$anchor").asText().equals(fragment)
                        || named.path("$id").asText().equals("#" + fragment));
    }

    private JsonNode lastTarget(JsonNode schema) {
        JsonNode target = schema;
        for (int steps = 0; target.has("$ref"); steps++) {
            require(steps <= targets.size(), schema, "a $ref that leads to a schema and not in a circle");
            target = targets.getOrDefault(target, target);
        }
        return target;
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
    public List<Violation> violationsReading(ParsedSchema writer) {
        JsonSchema other = (JsonSchema) writer;
        Map<JsonNode, JsonNode> both = new IdentityHashMap<>(targets);
        both.putAll(other.targets);
        return new JsonComparison(both).compare(root, other.root, "#");
    }

    @Override
    public JsonNode decode(byte[] payload) throws IOException {
        JsonNode value = Json.parse(new String(payload, StandardCharsets.UTF_8));
        if (value.isMissingNode()) {
            throw new IOException("no value follows the id");
        }
        return value;
    }
}
