package io.tidemark.assertions;

import io.tidemark.assertions.RecordCheck.Claim;
import io.tidemark.assertions.RecordReading.Unreadable;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonEither;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.records.HeapBudget;
import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import io.tidemark.internal.support.json.JsonIndex;
import io.tidemark.internal.support.json.JsonMatching;
import io.tidemark.internal.support.json.Pairing;
import io.tidemark.state.ReplicaRecord;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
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
@ApiStatus.Stable
public final class JsonValuesAssert {
    /** Estimates the memory of a field or element of an expected value, with its place in the index. */
    private static final int FIELD_BYTES = 280;

    private static final int MATCH_BYTES = 16;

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
        return verify("with each of ", expected, false, reading -> new TypedTally<>(name(), reading) {
            private final JsonIndex.Search search = index.search();

            @Override
            void take(TypedRecord<Boolean, JsonValue> record, ReplicaRecord stored) {
                search.add(valueOf(record));
            }

            @Override
            @Nullable
            Miss judge(TopicRecords records) {
                List<JsonValue> missing = search.missing();
                JsonMiss miss = new JsonMiss(name(), matching, missing);
                return missing.isEmpty() ? null : miss.of(records, () -> replay(records, reading, miss::compare));
            }
        });
    }

    /**
     * Verifies that each record matches one of these values, and each value a record of its own. With {@code eventually()},
     * this must still hold when the applications have finished, as in {@link RecordsAssert#satisfy}.
     */
    public JsonValuesAssert containsExactlyInAnyOrder(@Nullable String @Nullable ... json) {
        List<JsonValue> expected = parsed(json);
        JsonIndex index = new JsonIndex(expected, matching);
        return verify("exactly ", expected, true, reading -> new Exactly(reading, index));
    }

    private record Place(int partition, long offset) {
        static Place of(TypedRecord<?, ?> record) {
            return new Place(record.partition(), record.offset());
        }
    }

    /** Keeps only the places of the records that may become the partner of an expected value. */
    private final class Exactly extends TypedTally<Boolean, JsonValue> {
        private final RecordReading<Boolean, JsonValue> reading;
        private final JsonIndex.Candidates<Place> candidates;
        private final HeapBudget budget = new HeapBudget(
                "The matches between the expected JSON and the records of " + name(),
                "Give each expected value a field that identifies it");

        Exactly(RecordReading<Boolean, JsonValue> reading, JsonIndex index) {
            super(name(), reading);
            this.reading = reading;
            this.candidates = index.candidates();
        }

        @Override
        void take(TypedRecord<Boolean, JsonValue> record, ReplicaRecord stored) {
            int matchCount = candidates.offer(Place.of(record), valueOf(record));
            budget.add(matchCount == 0 ? 0 : FIELD_BYTES + (long) MATCH_BYTES * matchCount);
        }

        @Override
        @Nullable
        Miss judge(TopicRecords records) {
            Pairing<JsonValue, Place> rest = candidates.pairing();
            Set<Place> kept = candidates.kept();
            if (rest.missing().isEmpty() && rest.unexpected().isEmpty() && kept.size() == records.count()) {
                return null;
            }
            Set<Place> unpaired = new HashSet<>(rest.unexpected());
            JsonMiss miss = new JsonMiss(name(), matching, rest.missing());
            return miss.of(
                    records,
                    () -> replay(records, reading, record -> {
                        if (!kept.contains(Place.of(record)) || unpaired.contains(Place.of(record))) {
                            miss.compare(record);
                            miss.addUnexpected(record);
                        }
                    }));
        }
    }

    /**
     * Verifies that no record matches one of these values. With {@code eventually()}, this must still hold when the
     * applications have finished, as in {@link RecordsAssert#satisfy}, and it may be {@linkplain TopicAssert#hasNoRecords() refused}.
     * To rule out every record with some fields, call {@link #ignoringExtraFields()} first; otherwise a record with one more field
     * does not match.
     */
    public JsonValuesAssert doesNotContain(@Nullable String @Nullable ... json) {
        List<JsonValue> unwanted = atLeastOne(json);
        JsonIndex index = new JsonIndex(unwanted, matching);
        return verify("without any of ", unwanted, true, reading -> new TypedTally<>(name(), reading) {
            private final JsonMiss found = new JsonMiss(name(), matching, List.of());

            @Override
            void take(TypedRecord<Boolean, JsonValue> record, ReplicaRecord stored) {
                if (index.hasMatchFor(valueOf(record))) {
                    found.addUnexpected(record);
                }
            }

            @Override
            @Nullable
            Miss judge(TopicRecords records) {
                return found.hasUnexpected() ? found.of(records, () -> {}) : null;
            }
        });
    }

    private JsonValuesAssert verify(
            String relation,
            List<JsonValue> given,
            boolean isAboutAll,
            Function<RecordReading<Boolean, JsonValue>, Tally> tallies) {
        Set<String> names = new HashSet<>();
        given.forEach(value -> addFieldNames(value, names));
        RecordCheck.verify(
                topic,
                () -> RecordReading.ofJson(topic.handle().cluster(), new WantedFields(names, false)),
                new Claim<>(
                        "JSON values",
                        relation
                                + Difference.shown(given)
                                + (matching.ignoresExtraFields() ? ", ignoring extra fields" : "")
                                + (matching.ignoresArrayOrder() ? ", ignoring the order in arrays" : ""),
                        isAboutAll,
                        reading -> logs -> logs.check(() -> tallies.apply(reading))));
        return this;
    }

    private static void addFieldNames(JsonValue value, Set<String> names) {
        if (value instanceof JsonObject object) {
            object.fields().forEach(field -> {
                names.add(field.getKey());
                addFieldNames(field.getValue(), names);
            });
        } else if (value instanceof JsonArray array) {
            array.elements().forEach(element -> addFieldNames(element, names));
        }
    }

    private String name() {
        return topic.handle().name();
    }

    static JsonValue valueOf(TypedRecord<?, JsonValue> record) {
        return Objects.requireNonNullElse(record.value(), TOMBSTONE);
    }

    private static void replay(
            TopicRecords records, RecordReading<Boolean, JsonValue> reading, Consumer<TypedRecord<?, JsonValue>> take) {
        records.replay((partition, record) -> {
            try {
                take.accept(reading.read(records.name(), partition, record));
            } catch (Unreadable e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        });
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
        HeapBudget budget =
                new HeapBudget("The " + json.length + " expected JSON values", "Compare them as text with hasValues");
        for (String text : json) {
            if (text != null) {
                budget.add(text.length() + FIELD_BYTES * (1 + commasIn(text)));
            }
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

    private static long commasIn(String text) {
        long count = 0;
        for (int index = text.indexOf(','); index >= 0; index = text.indexOf(',', index + 1)) {
            count++;
        }
        return count;
    }
}
