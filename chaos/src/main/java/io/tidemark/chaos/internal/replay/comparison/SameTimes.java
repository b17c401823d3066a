package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.internal.support.text.WrittenTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells whether two texts differ only in the way in which they write their times: in zeros at the end, in the zone, or by rounding.
 * Two readings of a clock in different attempts are more than a microsecond apart, so rounding to that is always the same time. A
 * coarser time counts only if the run has it in a column that is as coarse without a fault.
 *
 * @param templates those of a run without a fault
 * @param entries those of the run that has the texts
 */
record SameTimes(List<Template> templates, List<Entry> entries) {
    static final SameTimes WITHOUT_COLUMNS = new SameTimes(List.of(), List.of());

    private static final List<Duration> FINE_UNITS =
            List.of(Duration.ofNanos(1), Duration.ofNanos(100), Duration.ofNanos(1_000));
    private static final List<Duration> COARSE_UNITS = List.of(Duration.ofMillis(1), Duration.ofSeconds(1));

    /** Each form of a time has a date, a clock, an exponent, or many digits. */
    private static final Pattern SIGN_OF_A_TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d|\\d{8}[T\\d]\\d|\\.\\d+[eE]");

    /** Leaves out {@code 09:00-17:00}, which is a range and has no zone. */
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d:\\d\\d(?::.*|Z)?");

    /** Returns false only if no other text is the same as this one. */
    static boolean mayHaveTime(String value) {
        return SIGN_OF_A_TIME.matcher(value).find();
    }

    /** Returns a key that is equal for all entries that are the same. */
    static Object keyOf(Entry entry) {
        Map<String, List<String>> fields = new HashMap<>();
        entry.fields()
                .forEach((path, values) -> fields.put(
                        path, values.stream().map(SameTimes::withoutTimes).toList()));
        return List.of(entry.target(), fields);
    }

    private static String withoutTimes(String value) {
        return mayHaveTime(value)
                ? Tokens.of(value).stream()
                        .filter(word -> instantsOf(word).findAny().isEmpty())
                        .collect(Collectors.joining())
                : value;
    }

    boolean areSame(Entry one, Entry other) {
        return one.target().equals(other.target())
                && one.fields().keySet().equals(other.fields().keySet())
                && one.fields().keySet().stream().allMatch(path -> areSame(one.valuesAt(path), other.valuesAt(path)));
    }

    boolean areSame(List<String> one, List<String> other) {
        return one.size() == other.size()
                && IntStream.range(0, one.size()).allMatch(index -> areSame(one.get(index), other.get(index)));
    }

    boolean areSame(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        int inOne = 0;
        int inOther = 0;
        while (inOne < one.length() || inOther < other.length()) {
            String word = Tokens.at(one, inOne, false);
            String otherWord = Tokens.at(other, inOther, false);
            if (!word.equals(otherWord) && !isOneTime(word, otherWord)) {
                return false;
            }
            inOne += word.length();
            inOther += otherWord.length();
        }
        return true;
    }

    /** Whole numbers may be amounts, and what follows a comma may be the next value of a list. */
    private boolean isOneTime(String one, String other) {
        if ((Tokens.isNumber(one) && Tokens.isNumber(other)) || one.contains(",") || other.contains(",")) {
            return false;
        }
        return instantsOf(one)
                .anyMatch(first ->
                        instantsOf(other).anyMatch(second -> isRounded(first, second) || isRounded(second, first)));
    }

    private static Stream<Instant> instantsOf(String word) {
        return WrittenTime.instantsOf(TIME_OF_DAY.matcher(word).matches() ? "2000-01-01T" + word : word).stream();
    }

    private boolean isRounded(Instant exact, Instant rounded) {
        Duration error = Duration.between(exact, rounded).abs();
        return Stream.concat(FINE_UNITS.stream(), COARSE_UNITS.stream())
                .filter(unit -> error.compareTo(unit) < 0 && isMultiple(rounded, unit))
                .anyMatch(unit -> FINE_UNITS.contains(unit) || isInColumn(rounded, unit));
    }

    private static boolean isMultiple(Instant time, Duration unit) {
        return time.get(ChronoField.NANO_OF_SECOND) % unit.toNanos() == 0;
    }

    private boolean isInColumn(Instant time, Duration unit) {
        return entries.stream()
                .filter(row -> row.target().kind() == Target.Kind.TABLE)
                .anyMatch(row -> row.fields().keySet().stream()
                        .anyMatch(column ->
                                timesAt(row, column).anyMatch(time::equals) && isCoarse(row.target(), column, unit)));
    }

    private boolean isCoarse(Target table, String column, Duration unit) {
        List<Instant> usual = templates.stream()
                .map(Template::entry)
                .filter(row -> row.target().equals(table))
                .flatMap(row -> timesAt(row, column))
                .toList();
        return !usual.isEmpty() && usual.stream().allMatch(time -> isMultiple(time, unit));
    }

    private static Stream<Instant> timesAt(Entry row, String column) {
        return row.valuesAt(column).stream().flatMap(SameTimes::instantsOf);
    }
}
