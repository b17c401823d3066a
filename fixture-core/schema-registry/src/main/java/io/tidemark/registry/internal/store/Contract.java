package io.tidemark.registry.internal.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.schema.RegistryError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The metadata and the rule set of a version, which Confluent calls a data contract. The registry stores them, and clients
 * run the rules. A part that a request leaves out is a missing node. The nodes are never changed.
 */
public record Contract(JsonNode metadata, JsonNode ruleSet) {
    public static final Contract NONE = new Contract(MissingNode.getInstance(), MissingNode.getInstance());

    private static final String VERSION = "confluent:version";
    private static final List<String> RULE_LISTS = List.of("migrationRules", "domainRules", "encodingRules");

    /** Reads the fields of a request or record. */
    public static Contract of(JsonNode json) {
        JsonNode metadata = json.hasNonNull("metadata") ? json.path("metadata") : NONE.metadata;
        JsonNode ruleSet = json.hasNonNull("ruleSet") ? json.path("ruleSet") : NONE.ruleSet;
        require(metadata, metadata.isObject(), "metadata", "an object");
        JsonNode properties = metadata.path("properties");
        require(
                properties,
                properties.isObject() && Json.elements(properties).stream().allMatch(JsonNode::isValueNode),
                "metadata.properties",
                "an object with strings");
        JsonNode tags = metadata.path("tags");
        require(
                tags,
                tags.isObject() && Json.elements(tags).stream().allMatch(JsonNode::isArray),
                "metadata.tags",
                "an object with arrays");
        require(metadata.path("sensitive"), metadata.path("sensitive").isArray(), "metadata.sensitive", "an array");
        require(ruleSet, ruleSet.isObject(), "ruleSet", "an object");
        for (String list : RULE_LISTS) {
            JsonNode rules = ruleSet.path(list);
            require(
                    rules,
                    rules.isArray() && Json.elements(rules).stream().allMatch(JsonNode::isObject),
                    "ruleSet." + list,
                    "an array with objects");
        }
        return new Contract(metadata, ruleSet);
    }

    private static void require(JsonNode value, boolean isValid, String field, String expected) {
        if (!isValid && !value.isMissingNode() && !value.isNull()) {
            throw RegistryError.BAD_REQUEST.exception(
                    "The field [" + field + "] is [" + value + "]; expected " + expected);
        }
    }

    /** Takes each part that is left out from an earlier version. An empty part stays empty. */
    public Contract inheriting(Contract earlier) {
        return new Contract(
                metadata.isMissingNode() ? earlier.numbered(0).metadata : metadata,
                ruleSet.isMissingNode() ? earlier.ruleSet : ruleSet);
    }

    /**
     * Sets the property with the number of the version, if there is one.
     *
     * @param version 0 for any
     */
    Contract numbered(int version) {
        if (!metadata.path("properties").has(VERSION)) {
            return this;
        }
        JsonNode copy = metadata.deepCopy();
        ((ObjectNode) copy.path("properties")).put(VERSION, String.valueOf(version));
        return new Contract(copy, ruleSet);
    }

    /** Returns whether this contract of a request means a stored one. It need not name the number of the version. */
    boolean finds(Contract stored) {
        JsonNode version = metadata.path("properties").path(VERSION);
        return meaning().equals(stored.meaning())
                && (version.asInt() == 0
                        || version.asInt()
                                == stored.metadata
                                        .path("properties")
                                        .path(VERSION)
                                        .asInt());
    }

    /** Returns whether two stored contracts can share an id. */
    boolean isSameAs(Contract other) {
        return finds(other) && other.finds(this);
    }

    private List<Object> meaning() {
        return List.of(meaning(metadata), meaning(ruleSet));
    }

    /** Clients differ in the order of tags, and in whether they send null, false and empty values. */
    private static Object meaning(JsonNode json) {
        if (json.isArray()) {
            List<Object> elements =
                    Json.elements(json).stream().map(Contract::meaning).toList();
            return json.path(0).isObject() ? elements : Set.copyOf(elements);
        }
        if (json.isValueNode()) {
            return json.isNull() || json.equals(BooleanNode.FALSE) ? Map.of() : json.asText();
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

    private static boolean isEmpty(JsonNode part) {
        return meaning(part).equals(Map.of()) && !part.path("properties").has(VERSION);
    }

    void addTo(ObjectNode json) {
        if (!isEmpty(metadata)) {
            json.set("metadata", metadata);
        }
        if (!isEmpty(ruleSet)) {
            json.set("ruleSet", ruleSet);
        }
    }

    public boolean hasProperty(String key, String value) {
        return metadata.path("properties").hasNonNull(key)
                && metadata.path("properties").path(key).asText().equals(value);
    }

    public boolean hasRuleOfType(String type) {
        return RULE_LISTS.stream()
                .flatMap(list -> Json.elements(ruleSet.path(list)).stream())
                .anyMatch(rule -> rule.path("type").asText().equals(type));
    }
}
