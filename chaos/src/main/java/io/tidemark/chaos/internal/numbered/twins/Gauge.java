package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.content.secrets.SecretRule;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A number that can be read off a place. Dates and times count in seconds.
 *
 * @param field empty for the number of effects
 * @param row the key of one row; null for the sum of all
 * @param isOfAllRecords true if each record of a topic is a result of its own, as that of a closed window is
 */
record Gauge(String field, @Nullable String row, boolean isOfAllRecords) {
    static final Gauge COUNT = new Gauge("", null);

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}(\\.\\d{1,30})?([eE][+-]?\\d{1,2})?");

    private static final Pattern PADDED = Pattern.compile(".*\\.\\d+0");

    Gauge(String field, @Nullable String row) {
        this(field, row, false);
    }

    static boolean isNumber(String value) {
        return NUMBER.matcher(value).matches();
    }

    static double sum(List<String> values) {
        return values.stream()
                .mapToDouble(value -> isNumber(value)
                        ? Double.parseDouble(value)
                        : Times.secondsOf(value).orElse(0))
                .sum();
    }

    boolean isSecret() {
        return SecretRule.hidesField(field) || (row != null && SecretRule.hidesUnder(row));
    }

    /** Returns for example {@code account.balance in row [c3]}. */
    String nameIn(Place place) {
        return place.name()
                + (field.isEmpty() ? "" : "." + field)
                + (row == null ? "" : (place.kind() == Place.Kind.TABLE ? " in row [" : " of key [") + row + "]");
    }

    /**
     * Returns what one write may lose of the number in these states. Whole numbers and decimals lose only what this class does, by
     * adding them up as doubles. There is no bound for a column of floating-point numbers, which a database may print with six
     * digits, and for dates, whose days differ in length.
     */
    double rounding(List<Place> states) {
        List<String> values = states.stream()
                .flatMap(state -> state.effects().stream())
                .flatMap(effect -> effect.valuesAt(field).stream())
                .filter(value -> !value.isEmpty() && !value.equals("null"))
                .toList();
        if (states.stream().anyMatch(state -> state.floats().contains(field))
                || !values.stream().allMatch(Gauge::isNumber)) {
            return Double.POSITIVE_INFINITY;
        }
        double greatest = Math.max(
                values.stream()
                        .mapToDouble(value -> Math.abs(Double.parseDouble(value)))
                        .max()
                        .orElse(0),
                states.stream()
                        .mapToDouble(state -> Math.abs(read(state)))
                        .max()
                        .orElse(0));
        boolean mayBeFloats = values.stream().anyMatch(value -> value.contains("."))
                && values.stream().allMatch(Gauge::mayBeFloat);
        return mayBeFloats ? Math.ulp((float) greatest) : Math.ulp(greatest);
    }

    /** JSON and Redis have no types of numbers. A float is printed with its shortest digits or as a double, and never as 12.50. */
    private static boolean mayBeFloat(String value) {
        float single = Float.parseFloat(value);
        return Float.isFinite(single)
                && !PADDED.matcher(value).matches()
                && (new BigDecimal(Float.toString(single)).compareTo(new BigDecimal(value)) == 0
                        || Double.compare(single, Double.parseDouble(value)) == 0);
    }

    /** In a topic, the value of a key is that of its last record. */
    double read(Place place) {
        if (field.isEmpty()) {
            return (double) place.size();
        }
        double ofEffects = (isOfAllRecords ? place : place.compacted())
                .effects().stream()
                        .filter(effect -> row == null || row.equals(effect.key()))
                        .mapToDouble(effect -> sum(effect.valuesAt(field)))
                        .sum();
        return row != null
                ? ofEffects
                : ofEffects
                        + place.old()
                                .sums()
                                .getOrDefault(field, BigDecimal.ZERO)
                                .doubleValue();
    }
}
