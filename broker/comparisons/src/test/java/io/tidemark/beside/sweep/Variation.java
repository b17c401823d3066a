package io.tidemark.beside.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.beside.MessageJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Gives random fields of a request's specification a value that is null, empty, unknown, repeated or out of bounds. */
final class Variation {
    static final String UNKNOWN_ID = "AAAAAAAAAAcAAAAAAAAACQ";

    /** No request may name an address that the test does not own, wait long, or race with a timer. */
    private static final Set<String> NEVER_CHANGED = Set.of(
            "host", "port", "timeoutMs", "maxWaitMs", "rebalanceTimeoutMs", "transactionTimeoutMs", "retentionTimeMs");

    /** A small number could be the id of something on one broker only. */
    private static final Set<String> GENERATED =
            Set.of("producerId", "v3AndBelowProducerId", "producerIdFilters", "brokerEpoch", "previousBrokerEpoch");

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final SplittableRandom random;
    private final List<Field> spec;
    private final JsonNode request;

    private record Place(Field field, JsonNode value, Consumer<JsonNode> setter) {}

    Variation(SplittableRandom random, List<Field> spec, JsonNode request) {
        this.random = random;
        this.spec = spec;
        this.request = request;
    }

    /** Changes some fields, and returns their names. */
    List<String> change(int count) {
        List<String> changed = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<Place> places = new ArrayList<>();
            collect(spec, request, places);
            // An emptied list stays empty.
            places.removeIf(
                    place -> place.field.isList() && place.value.isEmpty() && changed.contains(place.field.name()));
            if (!places.isEmpty()) {
                Place place = Generator.pick(random, places);
                place.setter.accept(unusual(place.field, place.value));
                changed.add(place.field.name());
            }
        }
        return changed;
    }

    /** Returns the request with only the fields of its version. */
    JsonNode request() {
        return select(spec, request);
    }

    private static JsonNode select(List<Field> fields, JsonNode value) {
        if (value.isArray()) {
            ArrayNode list = JSON.arrayNode();
            value.forEach(element -> list.add(select(fields, element)));
            return list;
        }
        if (!value.isObject()) {
            return value;
        }
        ObjectNode selected = JSON.objectNode();
        for (Field field : fields) {
            JsonNode child = value.path(value.has(field.name()) ? field.name() : field.name() + "!");
            if (!child.isMissingNode() && (field.isNullable() || !child.isNull())) {
                selected.set(field.name(), field.type().equals("records") ? child : select(field.fields(), child));
            }
        }
        return selected;
    }

    private static void collect(List<Field> fields, JsonNode value, List<Place> places) {
        for (Field field : fields) {
            if (value instanceof ObjectNode object
                    && !object.has(field.name() + "!")
                    && !NEVER_CHANGED.contains(field.name())) {
                JsonNode child = object.path(field.name());
                places.add(new Place(field, child, changed -> object.set(field.name(), changed)));
                collect(field.fields(), child, places);
                for (int i = 0; child instanceof ArrayNode list && i < list.size(); i++) {
                    int index = i;
                    if (field.fields().isEmpty()) {
                        places.add(new Place(field.element(), list.get(i), changed -> list.set(index, changed)));
                    }
                    collect(field.fields(), list.get(i), places);
                }
            }
        }
    }

    private JsonNode unusual(Field field, JsonNode usual) {
        if (field.isNullable() && !usual.isNull() && random.nextInt(3) == 0) {
            return JSON.nullNode();
        }
        if (field.isList()) {
            if (random.nextInt(3) == 0 || (usual.isEmpty() && field.hasAddress())) {
                return JSON.arrayNode();
            }
            return usual.isEmpty()
                    ? JSON.arrayNode().add(unusual(field.element(), JSON.missingNode()))
                    : ((ArrayNode) usual)
                            .add(usual.get(random.nextInt(usual.size())).<JsonNode>deepCopy());
        }
        if (GENERATED.contains(field.name())) {
            return any(-1, -2, 999_999_999);
        }
        long number = usual.asLong();
        return switch (field.type()) {
            case "bool" -> any(!usual.asBoolean());
            case "int8" -> any(-1, 0, 1, 2, 3, 4, 9, Byte.MAX_VALUE);
            case "int16" -> any(-2, -1, 0, 1, 9, (short) (number - 1), (short) (number + 1), Short.MAX_VALUE);
            case "int32" -> any(-2, -1, 0, 1, 9, (int) (number - 1), (int) (number + 1), Integer.MAX_VALUE);
            case "int64" -> any(-2, -1, 0, 1, 99, number - 1, number + 1, Long.MAX_VALUE);
            case "float64" -> any(-1, 0, 0.5, 1e10, 1e30);
            case "string" -> any("''", "''", "'<blank>'", "'unknown~'", "'unknown~'", "'a/b~'", "'<x x 300>~'");
            case "uuid" -> any("'AAAAAAAAAAAAAAAAAAAAAA'", "'" + UNKNOWN_ID + "'");
            case "bytes" -> any("''", "'AQID'");
            case "records" ->
                any(
                        "{flaw: 'empty'}",
                        "{flaw: 'cut'}",
                        "{flaw: 'checksum'}",
                        "{flaw: 'two batches'}",
                        "{flaw: 'offset'}");
            default -> field.hasAddress() ? JSON.nullNode() : JSON.objectNode();
        };
    }

    private JsonNode any(Object... values) {
        return MessageJson.tree(Generator.pick(random, List.of(values)).toString());
    }
}
