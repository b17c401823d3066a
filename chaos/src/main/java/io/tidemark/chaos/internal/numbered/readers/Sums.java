package io.tidemark.chaos.internal.numbered.readers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.content.fields.Times;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Adds up the numbers, dates and times of rows exactly, by the paths that their fields would have as effects. */
final class Sums {
    /** JSON whose names are ids would have a path for each row. */
    private static final int MOST_PATHS = 2_000;

    private static final int LONGEST_VALUE = 200;
    private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?([eE][+-]?\\d{1,3})?");

    private final Map<String, BigDecimal> byPath = new HashMap<>();

    void add(List<String> columns, List<String> row) {
        for (int index = 0; index < row.size(); index++) {
            String cell = row.get(index);
            // Splitting is slow, and most cells have no parts.
            if (!cell.isEmpty() && ("{[\" \n".indexOf(cell.charAt(0)) >= 0 || cell.indexOf('=') >= 0)) {
                Fields.of(columns.get(index), cell.getBytes(UTF_8))
                        .forEach((path, values) -> values.forEach(value -> add(path, value)));
            } else {
                add(columns.get(index), cell);
            }
        }
    }

    private void add(String path, String value) {
        BigDecimal amount = amountOf(value);
        if (amount != null && (byPath.size() < MOST_PATHS || byPath.containsKey(path))) {
            byPath.merge(path, amount, BigDecimal::add);
        }
    }

    /** A time without an offset is one of UTC, and a time without a date one of the first day of 1970. */
    private static @Nullable BigDecimal amountOf(String value) {
        if (value.isEmpty()
                || value.length() > LONGEST_VALUE
                || (value.charAt(0) != '-' && !Character.isDigit(value.charAt(0)))) {
            return null;
        }
        if (NUMBER.matcher(value).matches()) {
            return new BigDecimal(value);
        }
        OptionalDouble seconds = Times.secondsOf(value);
        return seconds.isPresent() ? BigDecimal.valueOf((long) seconds.getAsDouble()) : null;
    }

    Map<String, BigDecimal> byPath() {
        return Map.copyOf(byPath);
    }
}
