package io.tidemark.chaos.judge.effects;

import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.effects.Fields;
import io.tidemark.effects.Names;
import io.tidemark.secrets.SecretRule;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares how much the input adds to the number of effects in one place, and to the sums of its numeric fields. */
final class Totals {
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}(\\.\\d{1,30})?([eE][+-]?\\d{1,2})?");
    /** A column of floats loses digits as it grows. */
    private static final double TOLERANCE = 1e-3;

    private static final Pattern PROGRESS =
            Pattern.compile("(?i)(.*[._])?(pos|position|cursor|checkpoint|lsn|watermark)");

    private static final int MOST_ROWS = 200;
    private static final int DIGITS = 12;

    /** The fields that change, but by no rule. */
    final Set<String> irregular = new TreeSet<>();

    /** The sums that grow with the input, but by other amounts for equal input, each with these amounts. */
    final Map<String, String> unsteady = new TreeMap<>();

    private final boolean allowsRepeats;
    private final boolean hasFixedRows;
    private final Map<Gauge, Rate> rates = new LinkedHashMap<>();

    /**
     * A number that can be read off a place.
     *
     * @param field empty for the number of effects
     * @param row the key of one row; null for the sum of all
     * @param isOfLast true if only the last record of each key counts
     */
    private record Gauge(String field, @Nullable String row, boolean isOfLast) {
        static final Gauge COUNT = new Gauge("", null, false);

        boolean isSecret() {
            return SecretRule.hidesField(field) || (row != null && SecretRule.hidesUnder(row));
        }

        String where(Place place) {
            return (place.kind() == Place.Kind.TABLE ? " in row [" : " of key [") + row + "]";
        }

        double read(Place place) {
            List<Effect> effects = (isOfLast ? place.compacted() : place).effects();
            return field.isEmpty()
                    ? effects.size()
                    : effects.stream()
                            .filter(effect -> row == null || row.equals(effect.key()))
                            .mapToDouble(effect -> sum(effect.valuesAt(field)))
                            .sum();
        }
    }

    /**
     * How much an input adds to a gauge, on the average of a round.
     *
     * @param feature the field of the input by which the factor is multiplied; empty for none
     */
    private record Rate(String feature, double factor) {
        double of(List<Sample> samples) {
            return factor
                    * (feature.isEmpty()
                            ? samples.size()
                            : samples.stream()
                                    .mapToDouble(sample -> sum(sample.fields().getOrDefault(feature, List.of())))
                                    .sum());
        }

        boolean explains(double change, List<Sample> samples) {
            double expected = of(samples);
            return Math.abs(change - expected)
                    <= TOLERANCE * Math.abs(expected) * Rounds.SIZE / Math.max(Rounds.SIZE, samples.size()) + 1e-9;
        }
    }

    /**
     * @param fields those that may be summed up
     * @param counts false if the effects are counted for each input
     */
    Totals(Place place, Set<String> fields, boolean counts, Lesson lesson, Allowances allowances) {
        this.allowsRepeats = allowances.allowsRepeats(place)
                || !Names.doubtAbout(place.name()).isEmpty();
        this.hasFixedRows = place.kind() == Place.Kind.TABLE
                && lesson.statesOf(place).stream()
                                .map(state -> state.effects().size())
                                .distinct()
                                .count()
                        == 1;
        boolean isTopic = place.kind() == Place.Kind.TOPIC;
        for (String field : fields) {
            if (isAmount(place, field) && !isCursor(place, field, lesson) && !allowances.ignores(place, field)) {
                learnSum(place, field, isTopic, lesson);
            }
        }
        // How many records an aggregation writes depends on its cache.
        boolean isAggregation = isTopic
                && !rates.isEmpty()
                && place.compacted().effects().size() < place.effects().size();
        if (counts && !isAggregation) {
            learn(Gauge.COUNT, place, lesson);
        }
    }

    static boolean isNumber(String value) {
        return NUMBER.matcher(value).matches();
    }

    private static double sum(List<String> values) {
        return values.stream()
                .filter(Totals::isNumber)
                .mapToDouble(Double::parseDouble)
                .sum();
    }

    private static boolean isAmount(Place place, String field) {
        List<String> values = place.effects().stream()
                .flatMap(effect -> effect.valuesAt(field).stream())
                .filter(value -> !value.isEmpty() && !value.equals("null"))
                .toList();
        return !values.isEmpty()
                && values.stream().allMatch(value -> isNumber(value) && !Fields.isTime(value))
                && !Contents.isBookkeeping(place, field)
                && !PROGRESS.matcher(field).matches()
                && !Names.isId(field.substring(field.lastIndexOf('.') + 1));
    }

    /** Returns true if the sum of an amount differs between two states of a place. */
    static boolean haveChanged(Place before, Place now) {
        return now.paths().stream()
                .filter(field -> isAmount(now, field))
                .map(field -> new Gauge(field, null, true))
                .anyMatch(sum -> sum.read(before) != sum.read(now));
    }

    /** Returns true if the field follows the offsets of the input, or the generated ids of another table. Both have gaps. */
    private static boolean isCursor(Place place, String field, Lesson lesson) {
        boolean isOffset = lesson.batches().mapToObj(lesson.stocks()::get).allMatch(stock -> stock.samples().stream()
                .filter(sample -> !Input.SOURCE.equals(sample.input().partition()))
                .mapToLong(sample -> sample.input().offset())
                .max()
                .stream()
                .anyMatch(offset -> Math.abs(greatest(stock.stateOf(place), field) - offset - 1) <= 1));
        return isOffset
                || lesson.last().places().values().stream()
                        .filter(other -> !other.name().equals(place.name()))
                        .anyMatch(other -> other.generated().stream().anyMatch(column -> lesson.batches()
                                .mapToObj(lesson.stocks()::get)
                                .allMatch(stock -> greatest(stock.stateOf(place), field)
                                        == greatest(stock.stateOf(other), column))));
    }

    private static double greatest(Place place, String field) {
        return place.effects().stream()
                .mapToDouble(effect -> sum(effect.valuesAt(field)))
                .max()
                .orElse(Double.NaN);
    }

    private void learnSum(Place place, String field, boolean isOfLast, Lesson lesson) {
        Gauge total = new Gauge(field, null, isOfLast);
        boolean hasRegularTotal = learn(total, place, lesson);
        boolean isRegular = hasRegularTotal;
        List<String> rows = lesson.stocks().get(0).stateOf(place).compacted().effects().stream()
                .map(Effect::key)
                .filter(key -> !key.isEmpty())
                .distinct()
                .limit(MOST_ROWS)
                .toList();
        // A transfer between two rows leaves their sum as it is.
        for (String row : rows) {
            Gauge ofRow = new Gauge(field, row, isOfLast);
            if (learn(ofRow, place, lesson)) {
                isRegular = true;
            } else if (!hasRegularTotal) {
                describeIfSum(ofRow, place, lesson).ifPresent(changes -> unsteady.putIfAbsent(field, changes));
            }
        }
        if (!isRegular
                && lesson.statesOf(place).stream().map(total::read).distinct().count() > 1) {
            irregular.add(field);
        }
    }

    /** A sum changes by about the same amount for each round. An average or a maximum does not. */
    private static Optional<String> describeIfSum(Gauge gauge, Place place, Lesson lesson) {
        double[] values =
                lesson.statesOf(place).stream().mapToDouble(gauge::read).toArray();
        List<Double> changes = lesson.batches()
                .mapToObj(batch -> (values[batch] - values[batch - 1])
                        * Rounds.SIZE
                        / lesson.batch(batch).size())
                .toList();
        return changes.stream().allMatch(change -> change / changes.get(0) >= 0.5 && change / changes.get(0) <= 2)
                ? Optional.of("in rounds of equal input, " + place.name() + "." + gauge.field() + gauge.where(place)
                        + " changed by "
                        + (gauge.isSecret()
                                ? "different amounts"
                                : changes.stream().map(Totals::shown).toList()))
                : Optional.empty();
    }

    /** Returns true if each batch has changed the gauge by the same rule. */
    private boolean learn(Gauge gauge, Place place, Lesson lesson) {
        double[] values =
                lesson.statesOf(place).stream().mapToDouble(gauge::read).toArray();
        List<Sample> first = lesson.batch(1);
        Optional<Rate> rate = Stream.concat(
                        Stream.of(""),
                        gauge.field().isEmpty() ? Stream.empty() : first.get(0).fields().keySet().stream())
                .map(feature -> new Rate(feature, (values[1] - values[0]) / new Rate(feature, 1).of(first)))
                .filter(one -> one.factor() != 0 && Double.isFinite(one.factor()))
                .filter(one -> lesson.batches()
                        .allMatch(batch -> one.explains(values[batch] - values[batch - 1], lesson.batch(batch))))
                .findFirst();
        rate.ifPresent(found -> rates.put(gauge, found));
        return rate.isPresent();
    }

    boolean isEmpty() {
        return rates.isEmpty();
    }

    boolean counts() {
        return rates.containsKey(Gauge.COUNT);
    }

    Set<String> sums() {
        return rates.keySet().stream()
                .map(Gauge::field)
                .filter(field -> !field.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Compares the change since a moment at which all was right. There is one deviation for a field at most.
     *
     * @param due the inputs since then that must have their effects
     * @param doubtful how many others may have some
     */
    List<Deviation> compare(Place before, Place now, List<Sample> due, int doubtful) {
        Map<String, Deviation> found = new LinkedHashMap<>();
        Set<String> right = new HashSet<>();
        // Each start of the application may add rows of its own.
        Set<String> keys = before.effects().stream().map(Effect::key).collect(Collectors.toSet());
        Place earlierRows = now.with(
                now.effects().stream().filter(row -> keys.contains(row.key())).toList());
        rates.forEach((gauge, rate) -> {
            double ofAll = gauge.read(now) - gauge.read(before);
            double change =
                    hasFixedRows && !rate.explains(ofAll, due) ? gauge.read(earlierRows) - gauge.read(before) : ofAll;
            if (gauge.field().isEmpty()) {
                compareCount(now, Math.round(change), rate, due.size(), doubtful)
                        .ifPresent(deviation -> found.put("", deviation));
            } else if (doubtful == 0 && !right.contains(gauge.field())) {
                if (!rate.explains(change, due)) {
                    // The first row that is wrong says more than the sum.
                    found.merge(
                            gauge.field(),
                            wrongSum(now, gauge, change, rate.of(due), due),
                            (earlier, ofRow) -> earlier.subject().equals(earlier.name()) ? ofRow : earlier);
                } else if (gauge.row() == null) {
                    // Its rows may be those of a time window or of an instance.
                    right.add(gauge.field());
                }
            }
        });
        return List.copyOf(found.values());
    }

    /** An input that lacks its effects may be the only one of its round that has any. */
    private Optional<Deviation> compareCount(Place place, long change, Rate rate, int due, int doubtful) {
        int rounds = (due + doubtful) / Rounds.SIZE;
        long perRound = Math.round(rate.factor() * Rounds.SIZE);
        long most = rounds * perRound;
        long least = Math.max(0, rounds - doubtful) * perRound;
        boolean isOver = Math.abs(change) > Math.abs(most);
        if (isOver ? allowsRepeats : Math.abs(change) >= Math.abs(least)) {
            return Optional.empty();
        }
        String what = (most < 0 ? "lost " : "got ") + place.kind().count(Math.abs(change)) + " for " + due
                + " inputs, instead of " + Math.abs(isOver ? most : least);
        return Optional.of(new Deviation(
                isOver ? Damage.DUPLICATED : Damage.LOST, place, null, "", place.name(), what, List.of(), isOver));
    }

    private static Deviation wrongSum(Place place, Gauge gauge, double change, double expected, List<Sample> due) {
        String name = place.name() + "." + gauge.field();
        boolean hasSameSign = change * expected > 0;
        String what = gauge.isSecret()
                ? "changed by another amount than usual"
                : move(change)
                        + (hasSameSign
                                ? " instead of " + shown(expected)
                                : expected == 0 ? ", without any input" : ", and without a fault it " + move(expected));
        List<String> evidence = due.isEmpty()
                ? List.of()
                : List.of("since the value was last correct, " + due.size() + " inputs were sent, from "
                        + due.get(0).number() + " on");
        return new Deviation(
                Damage.WRONG_VALUE,
                place,
                null,
                gauge.field(),
                gauge.row() == null ? name : name + gauge.where(place),
                what,
                evidence,
                hasSameSign && Math.abs(change) > Math.abs(expected));
    }

    private static String move(double change) {
        return change == 0 ? "stayed as it was" : (change > 0 ? "rose by " : "fell by ") + shown(change);
    }

    private static String shown(double amount) {
        return BigDecimal.valueOf(Math.abs(amount))
                .round(new MathContext(DIGITS))
                .stripTrailingZeros()
                .toPlainString();
    }
}
