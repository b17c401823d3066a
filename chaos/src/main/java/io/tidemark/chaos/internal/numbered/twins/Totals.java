package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.internal.content.fields.Names;
import io.tidemark.internal.content.fields.Times;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How much undisturbed input adds to the number of effects in one place, and to the sums of its numbers and dates. */
final class Totals {
    private static final Pattern PROGRESS =
            Pattern.compile("(?i)(.*[._])?(pos|position|cursor|checkpoint|lsn|watermark)");
    private static final int MOST_ROWS = 200;

    /** A table with only these rows may be keyed by {@code instance.number()}, and match a field of the input by chance. */
    private static final Set<String> INSTANCES = Set.of("0", "1", "2");

    private final Place place;
    private final Baseline baseline;
    private final boolean hasFixedRows;
    private final Map<Gauge, Rate> rates = new LinkedHashMap<>();
    private final Set<String> irregular = new TreeSet<>();
    private final Map<String, String> unsteady = new TreeMap<>();

    /** The summed fields that are times, or whose name does not suggest an amount. */
    private final Set<String> doubted = new TreeSet<>();

    private final Set<String> dates = new TreeSet<>();

    /** The values of each field of the input that has a few, such as the names of the customers. */
    private final List<Set<String>> choices;

    private final Map<String, Set<String>> rowsOfInput = new HashMap<>();
    private @Nullable Place lastState;

    /**
     * @param fields those that may be summed up
     * @param counts false if the effects are counted for each input
     * @param dropsRepeats true if the allowed repeats are taken out before a comparison
     */
    Totals(
            Place place,
            Collection<String> fields,
            boolean counts,
            boolean dropsRepeats,
            Baseline baseline,
            Allowances allowances) {
        this.place = place;
        this.baseline = baseline;
        this.choices = baseline.choices();
        this.hasFixedRows = baseline.statesOf(place).stream()
                        .map(state -> state.compacted().size())
                        .distinct()
                        .count()
                == 1;
        Evidence evidence = new Evidence(place, baseline, allowances);
        for (String field : fields) {
            List<String> values = valuesOf(place, field);
            if (!values.isEmpty()
                    && values.stream()
                            .allMatch(value -> Gauge.isNumber(value)
                                    || Times.secondsOf(value).isPresent())
                    && evidence.about(field).isEmpty()) {
                if (!isAmount(place, field, baseline.times())) {
                    doubted.add(field);
                }
                if (values.stream().noneMatch(Gauge::isNumber)) {
                    dates.add(field);
                }
                learnSum(field);
                // Without the window in its key, each record is a result, unless repeats are among them.
                if (allowances.hasWindows()
                        && place.kind() == Place.Kind.TOPIC
                        && (dropsRepeats || !allowances.allowsRepeats(place))
                        && !doubted.contains(field)
                        && !sums().contains(field)) {
                    learn(new Gauge(field, null, true));
                }
            }
        }
        // How many records an aggregation writes depends on its cache.
        boolean isAggregation = place.kind() == Place.Kind.TOPIC
                && !hasOnlyDoubtedSums()
                && place.compacted().effects().size() < place.effects().size();
        if (counts && !isAggregation) {
            learn(Gauge.COUNT);
        }
    }

    private static List<String> valuesOf(Place place, String field) {
        return place.effects().stream()
                .flatMap(effect -> effect.valuesAt(field).stream())
                .filter(value -> !value.isEmpty() && !value.equals("null"))
                .toList();
    }

    private static boolean isAmount(Place place, String field, Times times) {
        List<String> values = valuesOf(place, field);
        return !values.isEmpty()
                && values.stream().allMatch(value -> Gauge.isNumber(value) && !times.isTime(value))
                && !place.generated().contains(field)
                && !hasDoubtfulName(field);
    }

    static boolean hasDoubtfulName(String field) {
        return Doubts.isBookkeeping(field)
                || PROGRESS.matcher(field).matches()
                || Names.isId(field.substring(field.lastIndexOf('.') + 1));
    }

    /** Returns true if the sum of an amount differs between two states of a place. */
    static boolean haveChanged(Place before, Place now, Times times) {
        return now.paths().stream()
                .filter(field -> isAmount(now, field, times))
                .map(field -> new Gauge(field, null))
                .anyMatch(sum -> sum.read(before) != sum.read(now));
    }

    private void learnSum(String field) {
        boolean isAmount = !doubted.contains(field);
        Gauge total = new Gauge(field, null);
        // Large ids and times of new rows add up to about the same in each round, which only counts the rows.
        boolean hasRegularTotal = (isAmount || hasFixedRows) && learn(total);
        boolean isRegular = hasRegularTotal;
        List<String> rows = baseline.first().stateOf(place).compacted().effects().stream()
                .map(Effect::key)
                .filter(key -> !key.isEmpty())
                .distinct()
                .limit(MOST_ROWS)
                .toList();
        // A transfer between two rows leaves their sum as it is.
        for (String row : rows) {
            Gauge ofRow = new Gauge(field, row);
            if (learn(ofRow)) {
                isRegular = true;
            } else if (!hasRegularTotal && isAmount) {
                describeIfSum(ofRow).ifPresent(changes -> unsteady.putIfAbsent(field, changes));
            }
        }
        if (isAmount
                && !isRegular
                && baseline.statesOf(place).stream().map(total::read).distinct().count() > 1) {
            irregular.add(field);
        }
    }

    /** A sum changes by about the same amount for each round. An average or a maximum does not. */
    private Optional<String> describeIfSum(Gauge gauge) {
        double[] values =
                baseline.statesOf(place).stream().mapToDouble(gauge::read).toArray();
        List<Double> changes = baseline.batches()
                .mapToObj(batch -> (values[batch] - values[batch - 1])
                        * Rounds.SIZE
                        / baseline.batch(batch).size())
                .toList();
        return changes.stream()
                        .allMatch(change -> change / changes.getFirst() >= 0.5 && change / changes.getFirst() <= 2)
                ? Optional.of("in rounds of equal input, " + gauge.nameIn(place) + " changed by "
                        + (gauge.isSecret()
                                ? "different amounts"
                                : changes.stream().map(TotalsComparison::shown).toList()))
                : Optional.empty();
    }

    private boolean learn(Gauge gauge) {
        Optional<Rate> rate = Rate.learn(gauge, place, baseline);
        rate.ifPresent(found -> rates.put(gauge, found));
        return rate.isPresent();
    }

    /** Returns the keys of the rows that the input names: a column has each value of one of its fields in exactly one row. */
    Set<String> rowsOfInput(Place state, String field) {
        if (!state.equals(lastState)) {
            lastState = state;
            rowsOfInput.clear();
        }
        return rowsOfInput.computeIfAbsent(field, first -> findRowsOfInput(state.compacted(), field));
    }

    private Set<String> findRowsOfInput(Place table, String field) {
        Set<String> keys = new HashSet<>();
        for (String column : table.paths()) {
            Map<List<String>, List<Effect>> rows =
                    table.effects().stream().collect(Collectors.groupingBy(row -> row.valuesAt(column)));
            choices.stream()
                    .filter(values ->
                            !column.equals(field) && !(INSTANCES.containsAll(values) && rows.size() == values.size()))
                    .map(values -> values.stream()
                            .map(value -> rows.getOrDefault(List.of(value), List.of()))
                            .toList())
                    .filter(named -> named.stream().allMatch(same -> same.size() == 1))
                    .forEach(named ->
                            named.forEach(same -> keys.add(same.getFirst().key())));
        }
        return keys;
    }

    /** Returns the fields of which only the sum is compared, although it is spread over several rows. */
    Set<String> summedOnly() {
        return sums().stream()
                .filter(field -> rates.containsKey(new Gauge(field, null))
                        && rates.keySet().stream()
                                        .filter(gauge -> gauge.field().equals(field))
                                        .count()
                                > 2
                        && rowsOfInput(place, field).isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the fields whose sums undisturbed input has not changed by exactly the same amount in each round. */
    Set<String> approximate() {
        return rates.keySet().stream()
                .filter(gauge -> !gauge.field().isEmpty()
                        && !Objects.requireNonNull(rates.get(gauge)).isExact())
                .map(Gauge::field)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Map<Gauge, Rate> rates() {
        return Collections.unmodifiableMap(rates);
    }

    boolean isEmpty() {
        return rates.isEmpty();
    }

    /** Returns true if it has neither a count nor the sum of an amount. */
    boolean hasOnlyDoubtedSums() {
        return rates.keySet().stream().map(Gauge::field).allMatch(doubted::contains);
    }

    boolean hasAmounts() {
        return !doubted.containsAll(sums());
    }

    boolean isDoubted(String field) {
        return doubted.contains(field);
    }

    boolean mayBeLock(String field) {
        return baseline.mayBeLock(place, field);
    }

    boolean isDate(String field) {
        return dates.contains(field);
    }

    boolean hasFixedRows() {
        return hasFixedRows && place.kind() == Place.Kind.TABLE;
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

    /** Returns the amounts that change, but by no rule. */
    Set<String> irregular() {
        return Collections.unmodifiableSet(irregular);
    }

    /** Returns the sums that grow with the input, but by other amounts for equal input, each with these amounts. */
    Map<String, String> unsteady() {
        return Collections.unmodifiableMap(unsteady);
    }
}
