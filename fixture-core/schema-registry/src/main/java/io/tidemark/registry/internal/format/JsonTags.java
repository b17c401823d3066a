package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;
import static io.tidemark.broker.text.JsonValue.Kind.OBJECT;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonMissing;
import io.tidemark.broker.text.JsonValue.JsonObject;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Copies Confluent's tags from one schema in JSON to another one. */
final class JsonTags {
    private static final String TAGS = "confluent:tags";

    /** For each part of the target, the part whose tags it gets. */
    private final Map<JsonValue, JsonValue> sources = new IdentityHashMap<>();

    private JsonTags() {}

    /** Returns the target with the tags of the subschemas at the same places. */
    static JsonValue copyInJsonSchema(JsonValue from, JsonValue to) {
        JsonTags tags = new JsonTags();
        tags.pair(from, to);
        return tags.tagged(to);
    }

    private void pair(JsonValue from, JsonValue to) {
        sources.put(to, from);
        Json.names(to).forEach(name -> pair(from.path(name), to.path(name)));
        for (int index = 0; to.is(ARRAY) && index < to.size(); index++) {
            pair(from.path(index), to.path(index));
        }
    }

    /** Returns the target with the tags of the records and fields with the same names. */
    static JsonValue copyInAvro(JsonValue from, JsonValue to) {
        Map<String, JsonValue> sources = new HashMap<>();
        Map<String, JsonValue> targets = new HashMap<>();
        collect(from, "", sources);
        collect(to, "", targets);
        JsonTags tags = new JsonTags();
        sources.forEach((name, source) -> tags.sources.put(targets.get(name), source));
        return tags.tagged(to);
    }

    private static void collect(JsonValue type, String outerNamespace, Map<String, JsonValue> byName) {
        if (type.is(ARRAY)) {
            type.elements().forEach(branch -> collect(branch, outerNamespace, byName));
        } else if (type.has("fields")) {
            String namespace = type.path("namespace").textOr(outerNamespace);
            String name = namespace + "." + type.path("name").text();
            byName.put(name, type);
            for (JsonValue field : type.path("fields").elements()) {
                byName.put(name + " " + field.path("name").text(), field);
                collect(field.path("type"), namespace, byName);
            }
        } else if (type.is(OBJECT)) {
            collect(type.path(type.has("items") ? "items" : "values"), outerNamespace, byName);
        }
    }

    private JsonValue tagged(JsonValue part) {
        JsonValue copy = Json.withElements(part, this::tagged);
        JsonValue added = sources.getOrDefault(part, JsonMissing.VALUE).path(TAGS);
        Set<JsonValue> tags = new LinkedHashSet<>(part.path(TAGS).elements());
        return added.is(ARRAY) && tags.addAll(added.elements()) && copy instanceof JsonObject object
                ? object.with(TAGS, tags)
                : copy;
    }
}
