package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Difference.Form;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.TableStates;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.chaos.internal.replay.loop.Awaited.Pending;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells from the stores whether an application may still have work to do. It has none if the stores are as expected, or as they would be
 * without the input, or if they differ only by repeated rows and doubled sums.
 */
final class PendingWork {
    /** A statement that adds to a value, as in {@code balance = balance + ?} or {@code INCRBY}. */
    private static final Pattern ADDITION =
            Pattern.compile("(?i)\\b(\\w+)[\"`]? ?= ?[\"`\\w.]*?\\b\\1[\"`]? ?[+-]|^[hz]?(incr|decr)");

    /** The most that an undisturbed run has sent of each statement, by the table. */
    private final Map<String, Map<String, Long>> usualWrites = new HashMap<>();

    private final Set<String> polled = new HashSet<>();
    private final Outcome withoutInput;
    private Outcome undisturbed = Outcome.of(List.of(), List.of());

    PendingWork(Outcome withoutInput) {
        this.withoutInput = withoutInput;
    }

    /** @param idleMs for how long the application has had nothing to do */
    void onUndisturbed(Outcome outcome, ApplicationView view, long idleMs) {
        undisturbed = outcome;
        for (Place table : TableStates.changedIn(outcome)) {
            Map<String, Long> most = usualWrites.computeIfAbsent(table.name(), first -> new HashMap<>());
            view.writesTo(table.name()).forEach((statement, count) -> most.merge(statement, count, Math::max));
            if (view.polls(table.name(), idleMs)) {
                polled.add(table.name());
            }
        }
    }

    /** @param hasOwnPoller true if a job may still find its work in rows from before the input */
    Awaited in(
            Outcome outcome,
            List<Difference> differences,
            Expectation expected,
            ApplicationView view,
            boolean hasOwnPoller) {
        List<Difference> open = differences.stream().filter(Difference::mayHeal).toList();
        boolean lacksEntry = open.stream().anyMatch(one -> one.form() == Form.MISSING);
        List<Difference> unwritten = open.stream()
                .filter(one -> one.form() != Form.REPEATED && (lacksEntry || !comesFromRepeat(one, outcome, view)))
                .toList();
        // A number that is set, and not added to, may be a status that a job has yet to change.
        boolean maySetStatus = open.stream()
                .filter(one -> one.form() == Form.OTHER_VALUE && !unwritten.contains(one))
                .anyMatch(one ->
                        view.writesTo(one.target().name()).keySet().stream().noneMatch(ADDITION.asPredicate()));
        if (unwritten.isEmpty()) {
            return new Awaited(open, maySetStatus ? Pending.POSSIBLE : Pending.NOTHING);
        }
        List<Difference> ofRows = unwritten.stream()
                .filter(one -> one.target().kind() == Target.Kind.TABLE)
                .toList();
        boolean isUntouched = TableStates.areEqual(outcome, withoutInput);
        Set<Target> differing = ofRows.stream().map(Difference::target).collect(Collectors.toSet());
        // A complete table beside one that lacks a row may let a job find that row missing.
        boolean hasTrace = TableStates.changedIn(outcome).stream()
                .map(Target::of)
                .anyMatch(table ->
                        !expected.targets().contains(table) || (!differing.isEmpty() && !differing.contains(table)));
        if (!isUntouched && (hasTrace || ofRows.stream().anyMatch(one -> one.form() != Form.MISSING))) {
            return new Awaited(open, Pending.UNFINISHED_ROW);
        }
        boolean isHidden =
                maySetStatus || view.hasHiddenState() || !outcome.unseen().isEmpty();
        return new Awaited(
                open,
                isHidden || !((isUntouched && !hasOwnPoller) || ofRows.isEmpty()) ? Pending.POSSIBLE : Pending.NOTHING);
    }

    /**
     * Returns true for a doubled sum: a table that no job polls differs only in numbers, and its usual statements have all been made too
     * often. The count alone is not enough, since one statement may set a row to done and then to failed.
     */
    private boolean comesFromRepeat(Difference difference, Outcome outcome, ApplicationView view) {
        Map<String, Long> usual = usualWrites.getOrDefault(difference.target().name(), Map.of());
        if (difference.form() != Form.OTHER_VALUE
                || difference.target().kind() != Target.Kind.TABLE
                || usual.isEmpty()) {
            return false;
        }
        Map<String, Long> made = view.writesTo(difference.target().name());
        return !polled.contains(difference.target().name())
                && made.keySet().equals(usual.keySet())
                && usual.entrySet().stream().allMatch(one -> made.getOrDefault(one.getKey(), 0L) > one.getValue())
                && TableStates.differOnlyInNumbers(difference.target(), outcome, undisturbed);
    }
}
