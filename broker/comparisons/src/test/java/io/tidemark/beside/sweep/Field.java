package io.tidemark.beside.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.beside.MessageJson;
import java.util.ArrayList;
import java.util.List;

/**
 * A field of a request in one version, from the specification in Kafka's client jar.
 *
 * @param type the type of the field, or of its elements if it is a list
 * @param fields empty unless the type is a structure
 */
record Field(String name, String type, boolean isList, boolean isNullable, List<Field> fields) {
    static List<Field> of(String api, int version) {
        JsonNode spec = MessageJson.tree(Scene.resource("/common/message/" + api + "Request.json"));
        return of(spec, spec, version);
    }

    private static List<Field> of(JsonNode spec, JsonNode structure, int version) {
        List<Field> fields = new ArrayList<>();
        for (JsonNode field : structure.path("fields")) {
            if (contains(field.path("versions").asText(), version)) {
                String name = field.path("name").asText();
                String type = field.path("type").asText().replace("[]", "");
                JsonNode definition = field;
                for (JsonNode common : spec.path("commonStructs")) {
                    definition = common.path("name").asText().equals(type) ? common : definition;
                }
                fields.add(new Field(
                        Character.toLowerCase(name.charAt(0)) + name.substring(1),
                        type,
                        field.path("type").asText().startsWith("[]"),
                        contains(field.path("nullableVersions").asText(), version),
                        of(spec, definition, version)));
            }
        }
        return fields;
    }

    /** @param range such as {@code 3}, {@code 3+} or {@code 0-3}; an empty one has no version */
    static boolean contains(String range, int version) {
        String[] ends = range.replace("+", "-" + Short.MAX_VALUE).split("-", -1);
        return !range.isEmpty()
                && version >= Integer.parseInt(ends[0])
                && version <= Integer.parseInt(ends[ends.length - 1]);
    }

    Field element() {
        return new Field(name, type, false, false, fields);
    }

    boolean hasAddress() {
        return fields.stream().anyMatch(field -> field.name.equals("port"));
    }
}
