package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Splits the body of a bulk request into its items, because the poll decides which of them share a request.
 *
 * @param isSent tells whether a number is that of an input
 */
record BulkItems(LongPredicate isSent) {
    /** In the bulk format of Elasticsearch, such a line belongs to the next one. */
    private static final Set<String> ACTIONS = Set.of("index", "create", "update");

    /** Returns for each item the body of a request that has only this one; nothing for another kind of request. */
    List<JsonValue> of(String body) {
        return JsonReader.readIfJson(body).map(this::split).orElseGet(() -> {
            List<Optional<JsonValue>> lines = body.lines()
                    .filter(line -> !line.isBlank())
                    .map(JsonReader::readIfJson)
                    .toList();
            return lines.contains(Optional.empty())
                    ? List.of()
                    : ofLines(lines.stream().flatMap(Optional::stream).toList());
        });
    }

    /** Returns true for a bulk request of Elasticsearch that lets the service choose an id, so that each repeat adds a document. */
    boolean addsDocuments(String body) {
        return of(body).stream()
                .anyMatch(item -> item instanceof JsonObject lines
                        && lines.fields().size() == 2
                        && ACTIONS.contains(lines.fields().getFirst().getKey())
                        && lines.fields().getFirst().getValue() instanceof JsonObject action
                        && action.fields().stream()
                                .noneMatch(field -> field.getKey().equals("_id")));
    }

    /** Returns the inputs whose numbers are in a text. */
    Set<Long> inputsIn(String text) {
        return Rounds.numbersIn(text).stream().filter(isSent::test).collect(Collectors.toSet());
    }

    /** A request with a single line looks like any other, so lines keep the paths of such a request. */
    private List<JsonValue> ofLines(List<JsonValue> lines) {
        List<JsonValue> items = new ArrayList<>();
        for (Iterator<JsonValue> rest = lines.iterator(); rest.hasNext(); ) {
            JsonValue line = rest.next();
            if (line instanceof JsonObject action
                    && action.fields().size() == 1
                    && ACTIONS.contains(action.fields().getFirst().getKey())
                    && rest.hasNext()) {
                items.add(new JsonObject(List.of(action.fields().getFirst(), Map.entry("document", rest.next()))));
            } else {
                List<JsonValue> inner = split(line);
                items.addAll(inner.isEmpty() ? List.of(line) : inner);
            }
        }
        return items;
    }

    /** An object is an envelope if it names inputs only within one array. The lines of an order are no items. */
    private List<JsonValue> split(JsonValue value) {
        if (value instanceof JsonArray array) {
            return array.elements().stream().allMatch(this::namesAnInput)
                    ? array.elements().stream()
                            .<JsonValue>map(item -> new JsonArray(List.of(item)))
                            .toList()
                    : List.of();
        }
        List<Map.Entry<String, JsonValue>> fields = value instanceof JsonObject object ? object.fields() : List.of();
        List<Map.Entry<String, JsonValue>> naming =
                fields.stream().filter(field -> namesAnInput(field.getValue())).toList();
        return naming.size() != 1
                ? List.of()
                : split(naming.getFirst().getValue()).stream()
                        .<JsonValue>map(item -> new JsonObject(fields.stream()
                                .map(field -> naming.contains(field) ? Map.entry(field.getKey(), item) : field)
                                .toList()))
                        .toList();
    }

    private boolean namesAnInput(JsonValue value) {
        return Rounds.numbersIn(value.toString()).stream().anyMatch(isSent::test);
    }
}
