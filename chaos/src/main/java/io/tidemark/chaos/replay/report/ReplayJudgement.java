package io.tidemark.chaos.replay.report;

import io.tidemark.chaos.judge.exact.Guarantee;
import io.tidemark.chaos.judge.exact.Guarantees.Finding;
import io.tidemark.chaos.judge.exact.Target;
import io.tidemark.chaos.judge.replay.BurstResult;
import io.tidemark.chaos.judge.replay.TestResult;
import io.tidemark.chaos.judge.report.Report;
import io.tidemark.chaos.judge.report.TrialResult;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.replay.comparison.UnseenCauses;
import io.tidemark.spi.TestReplayer.Demands;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Judges the result of a test by what its annotation demands. */
public final class ReplayJudgement {
    private ReplayJudgement() {}

    /** Returns the findings of each place. A burst that has left its faults to another test keeps only what shows without them. */
    static Map<Target, List<Finding>> findingsOf(BurstResult burst) {
        Map<Target, List<Finding>> findings = new TreeMap<>(burst.guarantees().findings());
        if (!burst.sameStepsAs().isEmpty()) {
            findings.replaceAll((place, all) -> all.stream()
                    .filter(one -> !one.difference().text().equals(UnseenCauses.NO_FAULT))
                    .toList());
            findings.values().removeIf(List::isEmpty);
        }
        return findings;
    }

    /**
     * Returns the findings that an annotation does not allow.
     *
     * @param isStrict false if doubts, and repeats in a place that may be unseen, fail no test
     */
    public static List<Finding> unmet(TestResult result, Demands demands, boolean isStrict) {
        return result.bursts().stream()
                .flatMap(burst -> findingsOf(burst).values().stream())
                .flatMap(ofPlace -> ofPlace.stream()
                        .filter(finding -> isStrict
                                || !(finding.onlyReports() || isRepeatInWaivedPlace(demands, finding, ofPlace))))
                .filter(finding -> !allows(demands, finding))
                .toList();
    }

    /** An earlier release could not compare the place, so its test has {@code notSeen} where it would now write {@code atLeastOnce}. */
    private static boolean isRepeatInWaivedPlace(Demands demands, Finding finding, List<Finding> ofPlace) {
        return finding.guarantee() == Guarantee.AT_LEAST_ONCE
                && demands.notSeen().contains(finding.difference().target().name())
                && ofPlace.stream().noneMatch(other -> other.guarantee() == Guarantee.NOT_SEEN && !other.onlyReports());
    }

    private static boolean allows(Demands demands, Finding finding) {
        String name = finding.difference().target().name();
        return switch (finding.guarantee()) {
            case EXACTLY_ONCE -> true;
            case AT_LEAST_ONCE -> demands.atLeastOnce().contains(name);
            case DEAD_LETTER -> demands.deadLetters();
            case NOT_SEEN -> demands.notSeen().contains(name);
            case CHANGED, LOST -> false;
        };
    }

    /** Returns the trials, and the harm that the annotation does not allow. The next run begins with the faults of that harm. */
    public static Report report(TestResult result, Demands demands, boolean isStrict) {
        List<Finding> unmet = unmet(result, demands, isStrict);
        List<Violation> violations = result.bursts().stream()
                .flatMap(burst -> unmet.stream()
                        .flatMap(finding -> Stream.ofNullable(burst.explained().get(finding))))
                .toList();
        List<TrialResult> trials = result.bursts().stream()
                .flatMap(burst -> burst.trials().trials().stream())
                .map(trial ->
                        violations.stream().anyMatch(one -> one.cause().trial().equals(trial.name()))
                                ? trial.with(TrialResult.Outcome.HARMED, trial.story())
                                : trial)
                .toList();
        return new Report("", 0, 0, violations, trials, List.of(), List.of(), List.of(), List.of(), List.of(), "");
    }
}
