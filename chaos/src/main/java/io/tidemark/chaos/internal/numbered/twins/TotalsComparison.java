package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.internal.content.fields.Names;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares how the totals of a place have changed between two moments of rest with what their input should have added.
 *
 * @param allowsRepeats true if the test allows more effects than usual
 */
record TotalsComparison(Totals totals, Place before, Place now, Span span, boolean allowsRepeats) {
    private static final int DIGITS = 12;
    private static final double DAY_SECONDS = 86_400;

    /** Returns one deviation for a field at most. */
    List<Deviation> deviations() {
        Map<String, Deviation> found = new LinkedHashMap<>();
        Set<String> right = new HashSet<>();
        totals.rates().forEach((gauge, rate) -> {
            double change = changeOf(gauge, rate);
            if (gauge.field().isEmpty()) {
                compareCount(Math.round(change), rate)
                        .or(() -> span.doubtful() == 0 || allowsRepeats
                                ? Optional.empty()
                                : compareInDoubt(gauge, change, rate))
                        .ifPresent(deviation -> found.put("", deviation));
            } else if (!right.contains(gauge.field()) || (span.doubtful() == 0 && isOfInput(gauge))) {
                Optional<Deviation> wrong = span.doubtful() > 0
                        ? compareInDoubt(gauge, change, rate)
                        : explains(gauge, rate, change)
                                ? Optional.empty()
                                : Optional.of(
                                        wrongSum(gauge, change, rate.of(span.due()), right.contains(gauge.field())));
                // The first row that is wrong says more than the sum.
                wrong.ifPresent(one -> found.merge(
                        gauge.field(),
                        one,
                        (earlier, ofRow) -> earlier.subject().equals(earlier.name()) ? ofRow : earlier));
                if (wrong.isEmpty() && gauge.row() == null) {
                    right.add(gauge.field());
                }
            }
        });
        // Further effects add to each sum, so the question about them covers the sums too.
        Optional<Doubt> surplus =
                Optional.ofNullable(found.get("")).map(Deviation::doubt).filter(Doubt::hasSign);
        return found.values().stream()
                .map(one -> surplus.map(doubt -> one.with(doubt.asNoise(one.mayBeNoise())))
                        .orElse(one))
                .toList();
    }

    /** The rows of a time window or of an instance share a right sum in any way. Those that the input names do not. */
    private boolean isOfInput(Gauge gauge) {
        return totals.rowsOfInput(now, gauge.field()).contains(gauge.row());
    }

    private boolean explains(Gauge gauge, Rate rate, double change) {
        return rate.explains(change, span.due(), gauge.rounding(List.of(before, now)));
    }

    private double changeOf(Gauge gauge, Rate rate) {
        double ofAll = gauge.read(now) - gauge.read(before);
        // An old row of a large table that has changed would look like a new one.
        if (!totals.hasFixedRows() || before.old().count() != now.old().count() || explains(gauge, rate, ofAll)) {
            return ofAll;
        }
        // Each start of the application may add rows of its own.
        Set<String> keys = before.effects().stream().map(Effect::key).collect(Collectors.toSet());
        return gauge.read(now.with(now.effects().stream()
                        .filter(row -> keys.contains(row.key()))
                        .toList()))
                - gauge.read(before);
    }

    /** Only whole rounds show what an input adds. So this accepts a change if each input has added the average, and else asks. */
    private Optional<Deviation> compareInDoubt(Gauge gauge, double change, Rate rate) {
        List<Sample> counted = new ArrayList<>(span.due());
        boolean isExplained = rate.explains(change, counted, Double.POSITIVE_INFINITY);
        for (Sample sample : span.unknown()) {
            counted.add(sample);
            isExplained |= rate.explains(change, counted, Double.POSITIVE_INFINITY);
        }
        if (isExplained) {
            return Optional.empty();
        }
        String name = new Gauge(gauge.field(), null).nameIn(now);
        return Optional.of(deviation(
                Damage.WRONG_VALUE,
                gauge,
                (gauge.isSecret() ? "changed" : move(gauge, change)) + " for "
                        + span.due().size() + " inputs that were done and "
                        + span.doubtful() + " that were rejected, set aside or not acknowledged. That is right only if"
                        + " inputs add different amounts",
                false,
                new Doubt(
                        "an unknown total of " + name + " beside inputs that are not done",
                        "Is it certain that an input which is not done adds nothing to " + name + "?",
                        true,
                        true)));
    }

    /** An input that lacks its effects may be the only one of its round that has any. */
    private Optional<Deviation> compareCount(long change, Rate rate) {
        int rounds = (span.due().size() + span.doubtful()) / Rounds.SIZE;
        long perRound = Math.round(rate.factor() * Rounds.SIZE);
        long most = rounds * perRound;
        long least = Math.max(0, rounds - span.doubtful()) * perRound;
        boolean isOver = Math.abs(change) > Math.abs(most);
        if (isOver ? allowsRepeats : Math.abs(change) >= Math.abs(least)) {
            return Optional.empty();
        }
        return Optional.of(deviation(
                isOver ? Damage.DUPLICATED : Damage.LOST,
                Gauge.COUNT,
                (most < 0 ? "lost " : "got ") + now.amount(Math.abs(change)) + " for "
                        + span.due().size() + " inputs, instead of " + Math.abs(isOver ? most : least),
                isOver,
                isOver ? new Doubts(now).ofSurplus(keyWith(most)) : null));
    }

    /** Returns a field that may be an idempotency key, and has got this many new values; empty if there is none. */
    private String keyWith(long count) {
        return now.paths().stream()
                .filter(path -> now.kind() == Place.Kind.REQUESTS && Names.isIdempotencyKey(path))
                .filter(path -> differentValues(now, path) - differentValues(before, path) == count)
                .findFirst()
                .orElse("");
    }

    private static long differentValues(Place place, String path) {
        return place.effects().stream()
                .map(effect -> effect.valuesAt(path))
                .distinct()
                .count();
    }

    /** @param isMoved true if the sum of all rows is right, so that no input is simply missing or counted twice */
    private Deviation wrongSum(Gauge gauge, double change, double expected, boolean isMoved) {
        boolean hasSameSign = change * expected > 0;
        String what = gauge.isSecret()
                ? "changed by another amount than usual"
                : move(gauge, change)
                        + (hasSameSign
                                ? " instead of " + amount(gauge, expected)
                                : expected == 0
                                        ? ", without any input"
                                        : ", and without a fault it " + move(gauge, expected));
        return deviation(
                isMoved ? Damage.UNEXPECTED : Damage.WRONG_VALUE,
                gauge,
                what + (isMoved ? ", although the sum of all rows is right" : ""),
                !isMoved && hasSameSign && Math.abs(change) > Math.abs(expected),
                doubtAbout(gauge.field()));
    }

    private @Nullable Doubt doubtAbout(String field) {
        boolean mayBeLock = totals.mayBeLock(field);
        return totals.isDoubted(field) || mayBeLock
                ? new Doubts(now).ofValue(field, mayBeLock || hasSign(field), totals.isDoubted(field))
                : null;
    }

    /** The name of any date looks like bookkeeping, but the clock has not moved this one. */
    private boolean hasSign(String field) {
        return Totals.hasDoubtfulName(totals.isDate(field) ? field.replaceFirst("(?i)_?(at|time|date)$", "") : field);
    }

    private Deviation deviation(Damage damage, Gauge gauge, String what, boolean isFinal, @Nullable Doubt doubt) {
        List<String> evidence = Stream.of(span.due())
                .filter(due -> !due.isEmpty() && !gauge.field().isEmpty())
                .map(due -> "since the value was last correct, " + due.size() + " inputs were sent, from "
                        + due.getFirst().number() + " on")
                .toList();
        return new Deviation(
                damage, now, null, gauge.field(), gauge.nameIn(now), what, evidence, false, isFinal, doubt);
    }

    private String move(Gauge gauge, double change) {
        return change == 0 ? "stayed as it was" : (change > 0 ? "rose by " : "fell by ") + amount(gauge, change);
    }

    private String amount(Gauge gauge, double amount) {
        if (!totals.isDate(gauge.field())) {
            return shown(amount);
        }
        return Math.round(amount) % DAY_SECONDS == 0 ? shown(amount / DAY_SECONDS) + " days" : shown(amount) + " s";
    }

    static String shown(double amount) {
        return BigDecimal.valueOf(Math.abs(amount))
                .round(new MathContext(DIGITS))
                .stripTrailingZeros()
                .toPlainString();
    }
}
