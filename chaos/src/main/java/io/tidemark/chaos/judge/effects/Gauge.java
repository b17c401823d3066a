package io.tidemark.chaos.judge.effects;

import io.tidemark.effects.Times;
import io.tidemark.secrets.SecretRule;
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
