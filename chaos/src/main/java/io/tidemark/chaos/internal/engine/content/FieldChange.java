package io.tidemark.chaos.internal.engine.content;

import io.tidemark.internal.content.fields.Names;
import io.tidemark.internal.content.fields.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A field of a row that a delivery has changed. Verdicts and the habit of redelivery both compare an input with itself in this way.
 *
 * @param <K> what identifies a row
 * @param before empty if the row is new, or had no value
 */
public record FieldChange<K>(K row, String field, String before, String after) {
    /**
     * Returns the changes between two states of a table. A time that has only followed the clock is none.
     *
     * @param after the values of each row by their fields
     */
    public static <K> List<FieldChange<K>> between(
            Map<K, Map<String, String>> before, Map<K, Map<String, String>> after, Times times) {
        List<FieldChange<K>> changes = new ArrayList<>();
        after.forEach((row, values) -> values.forEach((field, value) -> {
            String old = before.getOrDefault(row, Map.of()).getOrDefault(field, "");
            if (!times.areSame(old, value) && !times.isNow(value)) {
                changes.add(new FieldChange<>(row, field, old, value));
            }
        }));
        return changes;
    }

    /** Returns why the name of the field suggests that a second delivery may change it; empty if it does not. */
    public String doubt() {
        String name = field.substring(field.lastIndexOf('.') + 1);
        if (Names.isBookkeeping(name) || Names.isOfWorker(name)) {
            return "by its name, it may count attempts or say who did the work";
        }
        return Names.mayBeGenerated(name) ? "the value may be generated anew each time" : "";
    }
}
