package io.tidemark.assertions;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.support.json.JsonDifferences;
import io.tidemark.internal.support.json.JsonMatching;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains how the JSON values of a topic differ from the expected ones. */
final class JsonMiss {
    private static final int MAX_EXPLAINED = 3;
    private static final int MAX_DIFFERENCES = 10;

    private final String topic;
    private final JsonMatching matching;
    private final List<JsonValue> missing;
    private final List<Nearest> nearest;
    private final Sample unexpectedValues = new Sample();
    private final Sample unexpectedLines = new Sample();
    private boolean isCompared;
    private String problem = "";

    /** The record that is nearest to a missing value so far. */
    private final class Nearest {
        final JsonValue expected;

        @Nullable
        JsonDifferences differences;

        String place = "";

        Nearest(JsonValue expected) {
            this.expected = expected;
        }

        void compare(TypedRecord<?, JsonValue> record) {
            JsonDifferences found = JsonDifferences.between(
                    expected,
                    JsonValuesAssert.valueOf(record),
                    matching,
                    (path, value) -> SecretRule.hidesUnder(path) ? SecretRule.HIDDEN : value);
            if (differences == null || JsonDifferences.NEAREST_FIRST.compare(found, differences) < 0) {
                differences = found;
                place = placeOf(record);
            }
        }

        String text() {
            return "Missing: " + Difference.shortened(expected)
                    + (differences == null
                            ? ""
                            : "\n  The nearest record is at " + place + ", and differs here:\n    "
                                    + shown(differences.lines()));
        }
    }

    JsonMiss(String topic, JsonMatching matching, List<JsonValue> missing) {
        this.topic = topic;
        this.matching = matching;
        this.missing = missing;
        this.nearest = missing.stream().limit(MAX_EXPLAINED).map(Nearest::new).toList();
    }

    /** Considers a record as the nearest one to the missing values. */
    void compare(TypedRecord<?, JsonValue> record) {
        nearest.forEach(one -> one.compare(record));
    }

    void addUnexpected(TypedRecord<?, JsonValue> record) {
        unexpectedValues.add(() -> JsonValuesAssert.valueOf(record).toString());
        unexpectedLines.add(() -> placeOf(record) + ": " + JsonValuesAssert.valueOf(record));
    }

    boolean hasUnexpected() {
        return unexpectedValues.count() > 0;
    }

    /** @param comparing passes further records to this object; it runs once, and only if the miss is explained */
    Miss of(TopicRecords records, Runnable comparing) {
        return Miss.ofCounted(
                "%s, with the differences below",
                records.count(),
                () -> {
                    compareOnce(comparing);
                    return text();
                },
                () -> {
                    compareOnce(comparing);
                    return new Mismatch.Values(
                            topic,
                            records.count(),
                            missing.stream().map(JsonValue::toString).toList(),
                            unexpectedValues.first(),
                            unexpectedValues.count());
                },
                null);
    }

    private void compareOnce(Runnable comparing) {
        if (!isCompared) {
            isCompared = true;
            try {
                comparing.run();
            } catch (RuntimeException e) {
                problem = "\nThe records cannot be read again: " + e;
            }
        }
    }

    private String text() {
        return (nearest.stream().map(Nearest::text).collect(Collectors.joining("\n"))
                        + (missing.size() > MAX_EXPLAINED
                                ? "\nAlso missing: " + (missing.size() - MAX_EXPLAINED) + " more"
                                : "")
                        + (hasUnexpected() ? "\nNot expected:\n  " + unexpectedLines.joined("\n  ") : "")
                        + problem)
                .strip();
    }

    private String placeOf(TypedRecord<?, ?> record) {
        return "offset " + record.offset() + " of " + topic + "-" + record.partition();
    }

    /** The lines are not shortened, because each ends with the actual value. */
    private static String shown(List<String> differences) {
        return differences.stream().limit(MAX_DIFFERENCES).collect(Collectors.joining("\n    "))
                + (differences.size() > MAX_DIFFERENCES
                        ? "\n    and " + (differences.size() - MAX_DIFFERENCES) + " more"
                        : "");
    }
}
