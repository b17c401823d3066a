package io.tidemark.registry.internal.format;

import com.fasterxml.jackson.databind.JsonNode;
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

    private final JsonNode root;
    private final JsonNames names;
    private final Map<String, ParsedSchema> references;

    /** By their names, and by these as URIs. */
    private final Map<String, JsonSchema> documents = new HashMap<>();

    /** For each subschema, the target of its {@code $ref}, or else itself. */
    private final Map<JsonNode, JsonNode> targets = new IdentityHashMap<>();

    private record Subschema(JsonNode schema, JsonSchema document) {}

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
    private List<Subschema> visit(JsonNode schema, JsonSchema document, Set<String> patterns) {
        require(schema.isObject() || schema.isBoolean(), schema, "an object or a boolean as a schema");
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
    }

    private static List<JsonNode> oneOrMany(JsonNode value) {
        return value.isArray() || value.isMissingNode() ? Json.elements(value) : List.of(value);
    }

    private static void require(boolean isValid, JsonNode found, String expected) {
        if (!isValid) {
            throw new IllegalArgumentException("expected " + expected + ", but found [" + found + "]");
        }
    }

    private Subschema targetOf(JsonNode schema) {
        String ref = schema.path("$ref").asText();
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
            return new Subschema(Json.object().put("const", parts[0] + "#" + parts[1]), this);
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
    private void followRefs(JsonNode schema) {
        List<JsonNode> chain = new ArrayList<>();
        JsonNode target = schema;
        while (target.has("$ref")) {
            require(chain.size() <= targets.size(), schema, "a $ref that leads to a schema and not in a circle");
            chain.add(target);
            target = targets.getOrDefault(target, target);
        }
        for (JsonNode link : chain) {
            targets.put(link, target);
        }
    }

    @Override
    public String canonical() {
        return Json.write(root);
    }

    @Override
    public Object normalized() {
        return root;
    }

    @Override
    public String withTagsOf(ParsedSchema previous) {
        JsonNode tagged = root.deepCopy();
        JsonTags.copyInJsonSchema(((JsonSchema) previous).root, tagged);
        return Json.write(tagged);
    }

    @Override
    public List<Violation> violationsReading(ParsedSchema writer) {
        JsonSchema other = (JsonSchema) writer;
        Map<JsonNode, JsonNode> both = new IdentityHashMap<>(targets);
        both.putAll(other.targets);
        return new JsonComparison(both)
                .compare(root, other.root, "#").stream().distinct().toList();
    }

    @Override
    public String decode(byte[] payload) throws IOException {
        JsonNode value = Json.parse(new String(payload, StandardCharsets.UTF_8));
        if (value.isMissingNode()) {
            throw new IOException("no value follows the id");
        }
        return Json.write(value);
    }
}
