package io.tidemark.registry.internal.store;

import static io.tidemark.broker.text.JsonValue.Kind.ARRAY;
import static io.tidemark.broker.text.JsonValue.Kind.MISSING;
import static io.tidemark.broker.text.JsonValue.Kind.NULL;
import static io.tidemark.broker.text.JsonValue.Kind.OBJECT;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonMissing;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.schema.RegistryError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The metadata and the rule set of a version, which Confluent calls a data contract. The registry stores them, and clients
 * run the rules. A part that a request leaves out is a missing value.
 */
public record Contract(JsonValue metadata, JsonValue ruleSet) {
    public static final Contract NONE = new Contract(JsonMissing.VALUE, JsonMissing.VALUE);

    private static final String VERSION = "confluent:version";
    private static final List<String> RULE_LISTS = List.of("migrationRules", "domainRules", "encodingRules");

    /** Reads the fields of a request or record. */
    public static Contract of(JsonValue json) {
        JsonValue metadata = json.path("metadata").isAbsent() ? NONE.metadata : json.path("metadata");
        JsonValue ruleSet = json.path("ruleSet").isAbsent() ? NONE.ruleSet : json.path("ruleSet");
        require(metadata, metadata.is(OBJECT), "metadata", "an object");
        JsonValue properties = metadata.path("properties");
        require(
                properties,
                properties.is(OBJECT) && properties.elements().stream().allMatch(Json::isScalar),
                "metadata.properties",
                "an object with strings");
        JsonValue tags = metadata.path("tags");
        require(
                tags,
                tags.is(OBJECT) && tags.elements().stream().allMatch(one -> one.is(ARRAY)),
                "metadata.tags",
                "an object with arrays");
        require(metadata.path("sensitive"), metadata.path("sensitive").is(ARRAY), "metadata.sensitive", "an array");
        require(ruleSet, ruleSet.is(OBJECT), "ruleSet", "an object");
        for (String list : RULE_LISTS) {
            JsonValue rules = ruleSet.path(list);
            require(
                    rules,
                    rules.is(ARRAY) && rules.elements().stream().allMatch(one -> one.is(OBJECT)),
                    "ruleSet." + list,
                    "an array with objects");
        }
        return new Contract(metadata, ruleSet);
    }

    private static void require(JsonValue value, boolean isValid, String field, String expected) {
        if (!isValid && !value.isAbsent()) {
            throw RegistryError.BAD_REQUEST.exception(
                    "The field [" + field + "] is [" + value + "]; expected " + expected);
        }
    }

    /** Takes each part that is left out from an earlier version. An empty part stays empty. */
    public Contract inheriting(Contract earlier) {
        return new Contract(
                metadata.is(MISSING) ? earlier.numbered(0).metadata : metadata,
                ruleSet.is(MISSING) ? earlier.ruleSet : ruleSet);
    }

    /**
     * Sets the property with the number of the version, if there is one.
     *
     * @param version 0 for any
     */
    Contract numbered(int version) {
        return metadata instanceof JsonObject all
                        && all.path("properties") instanceof JsonObject properties
                        && properties.has(VERSION)
                ? new Contract(all.with("properties", properties.with(VERSION, String.valueOf(version))), ruleSet)
                : this;
    }

    /** Returns whether this contract of a request means a stored one. It need not name the number of the version. */
    boolean finds(Contract stored) {
        JsonValue version = metadata.path("properties").path(VERSION);
        return meaning().equals(stored.meaning())
                && (version.intOr(0) == 0
                        || version.intOr(0)
                                == stored.metadata
                                        .path("properties")
                                        .path(VERSION)
                                        .intOr(0));
    }

    /** Returns whether two stored contracts can share an id. */
    boolean isSameAs(Contract other) {
        return finds(other) && other.finds(this);
    }

    private List<Object> meaning() {
        return List.of(meaning(metadata), meaning(ruleSet));
    }

    /** Clients differ in the order of tags, and in whether they send null, false and empty values. */
    private static Object meaning(JsonValue json) {
        if (json.is(ARRAY)) {
            List<Object> elements =
                    json.elements().stream().map(Contract::meaning).toList();
            return json.path(0).is(OBJECT) ? elements : Set.copyOf(elements);
        }
        if (Json.isScalar(json)) {
            return json.is(NULL) || json.equals(Json.FALSE) ? Map.of() : json.text();
        }
        Map<String, Object> members = new HashMap<>();
        Json.names(json).forEach(name -> members.put(name, meaning(json.path(name))));
        members.remove(VERSION);
        members.values().removeIf(value -> value.equals(Map.of()) || value.equals(Set.of()));
        return members;
    }

    boolean isEmpty() {
        return isEmpty(metadata) && isEmpty(ruleSet);
    }

    private static boolean isEmpty(JsonValue part) {
        return meaning(part).equals(Map.of()) && !part.path("properties").has(VERSION);
    }

    JsonObject addedTo(JsonObject json) {
        JsonObject withMetadata = isEmpty(metadata) ? json : json.with("metadata", metadata);
        return isEmpty(ruleSet) ? withMetadata : withMetadata.with("ruleSet", ruleSet);
    }

    public boolean hasProperty(String key, String value) {
        return !metadata.path("properties").path(key).isAbsent()
                && metadata.path("properties").path(key).text().equals(value);
    }

    public boolean hasRuleOfType(String type) {
        return RULE_LISTS.stream()
                .flatMap(list -> ruleSet.path(list).elements().stream())
                .anyMatch(rule -> rule.path("type").text().equals(type));
    }
}
