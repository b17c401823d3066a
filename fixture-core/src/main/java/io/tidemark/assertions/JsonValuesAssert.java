package io.tidemark.assertions;

import io.tidemark.assertions.RecordCheck.Claim;
import io.tidemark.assertions.RecordCheck.Miss;
import io.tidemark.assertions.RecordReading.Part;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonEither;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.support.json.JsonDifferences;
import io.tidemark.internal.support.json.JsonIndex;
import io.tidemark.internal.support.json.JsonMatching;
import io.tidemark.internal.support.json.Pairing;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the values of a topic with JSON by their content. White space and the order of fields do not count, and
 * {@code 30} equals {@code 30.0} but not {@code "30"}. A field that is null differs from a missing one. It needs no JSON
 * library. A value that the cluster's schema registry decodes is compared as JSON too, and {@code "null"} also matches a
 * tombstone. A null matches only a tombstone.
 *
 * <pre>{@code
 * // The topic has the value {"id":"order-1","amount":30.0}.
 * assertThat(bills).jsonValues().contains("{\"amount\": 30, \"id\": \"order-1\"}");   // passes
 * assertThat(bills).jsonValues().ignoringExtraFields().contains("{\"amount\": 30}");  // passes
 * assertThat(bills).jsonValues().ignoringExtraFields().contains("{\"amount\": 40}");  // $.amount: expected 40 but was 30.0
 * }</pre>
 *
 * <p>A value that is not JSON fails the assertion at once, and the message has its partition, offset and bytes. Expected
 * text that is not JSON causes an {@link IllegalArgumentException}.
 */
@ApiStatus.Experimental
public final class JsonValuesAssert {
    private static final int MAX_EXPLAINED = 3;
    private static final int MAX_DIFFERENCES = 10;
    private static final JsonValue GIVEN_NULL = new JsonLiteral("tombstone");
    private static final JsonValue TOMBSTONE = new JsonEither(GIVEN_NULL, new JsonLiteral("null"));

    private final TopicAssert topic;
    private final JsonMatching matching;

    JsonValuesAssert(TopicAssert topic, JsonMatching matching) {
        this.topic = topic;
        this.matching = matching;
    }

    /**
     * Makes the following assertions compare only the fields that the expected JSON has, also in nested objects and in the
     * objects of an array. An array must still have the expected length.
     */
    public JsonValuesAssert ignoringExtraFields() {
        return new JsonValuesAssert(topic, new JsonMatching(true, matching.ignoresArrayOrder()));
    }

    /** Makes the following assertions accept the elements of each array in any order. */
    public JsonValuesAssert ignoringArrayOrder() {
        return new JsonValuesAssert(topic, new JsonMatching(matching.ignoresExtraFields(), true));
    }

    /**
     * Verifies that each of these values occurs at least once. With {@code eventually()}, it returns as soon as they do. A
     * failure shows the nearest record, and the fields in which it differs.
     */
    public JsonValuesAssert contains(@Nullable String @Nullable ... json) {
        List<JsonValue> expected = atLeastOne(json);
        JsonIndex index = new JsonIndex(expected, matching);
        return verify("with each of " + Difference.shown(expected), false, records -> {
            JsonIndex.Search search = index.search();
            records.forEach(record -> search.add(valueOf(record)));
            List<JsonValue> missing = search.missing();
            return missOf(records, missing, List.of(), () -> explained(missing, records));
        });
    }

    /**
     * Verifies that each record matches one of these values, and each value a record of its own. With {@code eventually()},
     * this must still hold when the applications have finished, as in {@link RecordsAssert#satisfy}.
     */
    public JsonValuesAssert containsExactlyInAnyOrder(@Nullable String @Nullable ... json) {
        List<JsonValue> expected = parsed(json);
        JsonIndex index = new JsonIndex(expected, matching);
        return verify("exactly " + Difference.shown(expected), true, records -> {
            Pairing<JsonValue, TypedRecord<byte[], JsonValue>> rest =
                    index.pairedWith(records, JsonValuesAssert::valueOf);
            return missOf(
                    records, rest.missing(), rest.unexpected(), () -> (explained(rest.missing(), rest.unexpected())
                                    + listed(rest.unexpected()))
                            .strip());
        });
    }

    /**
     * Verifies that no record matches one of these values. With {@code eventually()}, this must still hold when the
     * applications have finished, as in {@link RecordsAssert#satisfy}. To rule out every record with some fields, call
     * {@link #ignoringExtraFields()} first; otherwise a record with one more field does not match.
     */
    public JsonValuesAssert doesNotContain(@Nullable String @Nullable ... json) {
        List<JsonValue> unwanted = atLeastOne(json);
        JsonIndex index = new JsonIndex(unwanted, matching);
        return verify("without any of " + Difference.shown(unwanted), true, records -> {
            List<TypedRecord<byte[], JsonValue>> found = records.stream()
                    .filter(record -> index.hasMatchFor(valueOf(record)))
                    .toList();
            return missOf(records, List.of(), found, () -> listed(found).strip());
        });
    }

    private JsonValuesAssert verify(
            String expected, boolean isAboutAll, Function<List<TypedRecord<byte[], JsonValue>>, Optional<Miss>> check) {
        RecordCheck.verify(
                topic,
                () -> new RecordReading<>(
                        new Part("as bytes", (name, record, bytes) -> bytes),
                        new Part(
                                "as JSON",
                                (name, record, bytes) ->
                                        RecordReading.jsonOf(topic.handle().cluster(), name, record))),
                new Claim<>(
                        "JSON values",
                        expected
                                + (matching.ignoresExtraFields() ? ", ignoring extra fields" : "")
                                + (matching.ignoresArrayOrder() ? ", ignoring the order in arrays" : ""),
                        "%s, with the differences below",
                        isAboutAll,
                        check));
        return this;
    }

    private static JsonValue valueOf(TypedRecord<byte[], JsonValue> record) {
        return Objects.requireNonNullElse(record.value(), TOMBSTONE);
    }

    private Optional<Miss> missOf(
            List<?> records,
            List<JsonValue> missing,
            List<TypedRecord<byte[], JsonValue>> unexpected,
            Supplier<String> details) {
        Supplier<Mismatch> mismatch = () -> new Mismatch.Values(
                topic.handle().name(),
                records.size(),
                missing.stream().map(JsonValue::toString).toList(),
                unexpected.stream().map(record -> valueOf(record).toString()).toList());
        return missing.isEmpty() && unexpected.isEmpty()
                ? Optional.empty()
                : Optional.of(new Miss(details, null, mismatch));
    }

    private String explained(List<JsonValue> missing, List<TypedRecord<byte[], JsonValue>> candidates) {
        return missing.stream()
                        .limit(MAX_EXPLAINED)
                        .map(value -> "Missing: " + Difference.shortened(value) + nearest(value, candidates))
                        .collect(Collectors.joining("\n"))
                + (missing.size() > MAX_EXPLAINED
                        ? "\nAlso missing: " + (missing.size() - MAX_EXPLAINED) + " more"
                        : "");
    }

    private String nearest(JsonValue expected, List<TypedRecord<byte[], JsonValue>> candidates) {
        return candidates.stream()
                .map(record -> Map.entry(
                        record,
                        JsonDifferences.between(
                                expected,
                                valueOf(record),
                                matching,
                                (path, value) -> SecretRule.hidesUnder(path) ? SecretRule.HIDDEN : value)))
                .min(Comparator.comparing(Map.Entry::getValue, JsonDifferences.NEAREST_FIRST))
                .map(near ->
                        "\n  The nearest record is at offset " + near.getKey().offset() + " of "
                                + topic.handle() + "-" + near.getKey().partition() + ", and differs here:\n    "
                                + shown(near.getValue().lines()))
                .orElse("");
    }

    /** The lines are not shortened, because each ends with the actual value. */
    private static String shown(List<String> differences) {
        return differences.stream().limit(MAX_DIFFERENCES).collect(Collectors.joining("\n    "))
                + (differences.size() > MAX_DIFFERENCES
                        ? "\n    and " + (differences.size() - MAX_DIFFERENCES) + " more"
                        : "");
    }

    private String listed(List<TypedRecord<byte[], JsonValue>> unexpected) {
        return unexpected.isEmpty()
                ? ""
                : "\nNot expected:\n  "
                        + Difference.joined(
                                unexpected.stream()
                                        .map(record -> "offset " + record.offset() + " of " + topic.handle() + "-"
                                                + record.partition() + ": " + valueOf(record))
                                        .toList(),
                                "\n  ");
    }

    private List<JsonValue> atLeastOne(@Nullable String @Nullable ... json) {
        topic.requireAny(json, "JSON");
        return parsed(json);
    }

    private List<JsonValue> parsed(@Nullable String @Nullable ... json) {
        topic.onUse.run();
        if (json == null) {
            return List.of(GIVEN_NULL);
        }
        List<JsonValue> values = new ArrayList<>();
        for (String text : json) {
            try {
                values.add(text == null ? GIVEN_NULL : JsonReader.read(text));
            } catch (ParseException e) {
                throw new IllegalArgumentException(
                        "The text [" + Difference.shortened(String.valueOf(text)) + "] in the test is not JSON: "
                                + e.getMessage(),
                        e);
            }
        }
        return values;
    }
}
