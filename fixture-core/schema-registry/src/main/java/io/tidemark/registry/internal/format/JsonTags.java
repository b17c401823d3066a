package io.tidemark.registry.internal.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Copies Confluent's tags from one schema in JSON to another one, which it changes. */
final class JsonTags {
    private static final String TAGS = "confluent:tags";

    private JsonTags() {}

    /** Copies the tags to the subschemas at the same places. */
    static void copyInJsonSchema(JsonNode from, JsonNode to) {
        copy(from, to);
        Json.names(from).forEach(name -> copyInJsonSchema(from.path(name), to.path(name)));
        for (int index = 0; from.isArray() && index < from.size(); index++) {
            copyInJsonSchema(from.path(index), to.path(index));
        }
    }

    /** Copies the tags to the records and fields with the same names. */
    static void copyInAvro(JsonNode from, JsonNode to) {
        Map<String, JsonNode> sources = new HashMap<>();
        Map<String, JsonNode> targets = new HashMap<>();
        collect(from, "", sources);
        collect(to, "", targets);
        sources.forEach((name, source) -> copy(source, targets.getOrDefault(name, Json.object())));
    }

    private static void collect(JsonNode type, String outerNamespace, Map<String, JsonNode> byName) {
        if (type.isArray()) {
            type.forEach(branch -> collect(branch, outerNamespace, byName));
        } else if (type.has("fields")) {
            String namespace = type.path("namespace").asText(outerNamespace);
            String name = namespace + "." + type.path("name").asText();
            byName.put(name, type);
            for (JsonNode field : type.path("fields")) {
                byName.put(name + " " + field.path("name").asText(), field);
                collect(field.path("type"), namespace, byName);
            }
        } else if (type.isObject()) {
            collect(type.path(type.has("items") ? "items" : "values"), outerNamespace, byName);
        }
    }

    private static void copy(JsonNode from, JsonNode to) {
        if (from.path(TAGS).isArray() && to instanceof ObjectNode target) {
            Set<JsonNode> tags = new LinkedHashSet<>(Json.elements(to.path(TAGS)));
            if (tags.addAll(Json.elements(from.path(TAGS)))) {
                target.putArray(TAGS).addAll(tags);
            }
        }
    }
}
