package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.replay.request.ReplayRequest.Demands;
import io.tidemark.requests.FaultKind;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Judges the result of a test by what its annotation demands.
 *
 * @param guarded the kinds of faults whose results count
 * @param isStrict false if doubts fail no test
 */
public record ReplayJudgement(Demands demands, Set<FaultKind> guarded, boolean isStrict) {
    /** Returns true if a test has got the faults that it guards, and they have done only what its annotation allows. */
    public boolean passes(TestResult test) {
        return test.obstacle().isEmpty()
                && untried(test.runs()).isEmpty()
                && unmet(test.runs()).isEmpty();
    }

    /**
     * Returns the guarded kinds whose faults were due, and were not injected. No attribute of the annotation allows that.
     *
     * <p>A burst without anything to compare gets no faults, for example a duplicate that the application ignores. It is left to {@code
     * notSeen} if another burst has got faults. A kind that does not apply is not due, unless the test has had no fault at all. Even
     * then, the annotation of a class spares the test if all is seen. Otherwise the step for that kind may be what is not seen.
     */
    Set<FaultKind> untried(List<Report> runs) {
        Set<FaultKind> untried = new TreeSet<>(guarded);
        boolean hasHadFaults = runs.stream()
                .anyMatch(run -> guarded.stream().anyMatch(kind -> run.scope().extentOf(kind) == Extent.FINISHED));
        if (hasHadFaults || (!demands.needsInput() && isAllSeen(runs, guarded))) {
            untried.removeIf(kind -> !runs.isEmpty()
                    && runs.stream().allMatch(run -> switch (run.scope().extentOf(kind)) {
                        case FINISHED, NOT_APPLICABLE -> true;
                        case NOT_INJECTED -> hasHadFaults && run.trials().isEmpty();
                        case NOT_BEGUN, BEGUN, NOT_CHOSEN, LEFT_TO_OTHERS -> false;
                    }));
        }
        return untried;
    }

    static boolean isAllSeen(List<Report> runs, Set<FaultKind> kinds) {
        return under(runs, kinds).noneMatch(one -> one.guarantee() == Guarantee.NOT_SEEN);
    }

    private static Stream<Violation> under(List<Report> runs, Set<FaultKind> kinds) {
        return runs.stream()
                .flatMap(
                        run -> run.violations().stream().filter(one -> !Collections.disjoint(run.kindsOf(one), kinds)));
    }

    /** Returns the findings of the guarded kinds that the annotation does not allow. */
    List<Violation> unmet(List<Report> runs) {
        return under(runs, guarded).filter(this::isUnmet).toList();
    }

    /** Returns true for harm that the annotation does not allow. The next run begins with its faults. */
    public boolean isHarm(Violation one) {
        return one.guarantee() != Guarantee.NOT_SEEN && isUnmet(one);
    }

    private boolean isUnmet(Violation one) {
        String name = one.target().name();
        boolean isAllowed = switch (one.guarantee()) {
            case EXACTLY_ONCE -> true;
            case AT_LEAST_ONCE -> demands.atLeastOnce().contains(name);
            case DEAD_LETTER -> demands.deadLetters();
            case NOT_SEEN -> demands.notSeen().contains(name) && !one.traits().contains(Violation.Trait.UNCONFIRMED);
            case DUPLICATED, CHANGED, LOST -> false;
        };
        return !isAllowed && (isStrict || !one.isDoubt());
    }
}
