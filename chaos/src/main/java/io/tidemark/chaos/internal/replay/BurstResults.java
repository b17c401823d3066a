package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.report.ShortSteps;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.StepNames;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.chaos.internal.replay.comparison.UnseenCauses;
import io.tidemark.chaos.internal.replay.report.BurstReport;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.report.Extent;
import io.tidemark.chaos.internal.replay.report.TriedFault;
import io.tidemark.requests.FaultKind;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the report of a burst: gives each fault its names and its timeline, and each finding its cure. */
final class BurstResults {
    private BurstResults() {}

    /**
     * @param dropping the faults after which the application has committed past a record that it had given up
     * @param whyUnfinished the reason, in case faults were left out
     */
    static BurstReport of(
            Burst burst,
            ReplayHistory history,
            Guarantees guarantees,
            Set<String> dropping,
            BurstFaults trials,
            String whyUnfinished) {
        Map<FaultKind, Extent> extents = trials.kinds.extents(trials.ofOthers().keySet());
        removeUntrueGaps(guarantees, extents, trials);
        StepNames names = trials.names();
        ShortSteps shortSteps = new ShortSteps(names.steps());
        Map<Finding, Violation> explained = new HashMap<>();
        guarantees.findings().values().stream()
                .flatMap(List::stream)
                .filter(finding -> finding.guarantee() != Guarantee.NOT_SEEN)
                .forEach(finding -> explained.put(
                        finding, explain(finding, trials.named(finding.trial()), dropping.contains(finding.trial()))));
        history.trials().stream()
                .filter(trial -> trial.ending() == ReplayHistory.Ending.RESTARTED
                        && !dropping.contains(trial.fault().name()))
                .findFirst()
                .ifPresent(trial -> guarantees
                        .reliedOn()
                        .add("something restarts the application when it stops or falls behind, as it did after "
                                + shortSteps.in(trial.fault().name())));
        Report tried = trials.report();
        tried.trials().stream()
                .filter(trial -> !trial.wasInjected())
                .collect(Collectors.groupingBy(
                        TrialResult::story,
                        Collectors.mapping(trial -> shortSteps.in(trial.name()), Collectors.joining(" and "))))
                .forEach((why, faults) -> guarantees
                        .reliedOn()
                        .add("the application survives " + faults + ", which could not be injected: " + why));
        int size = burst.input().size();
        BurstResult result = new BurstResult(
                size + (size == 1 ? " record to " : " records to ") + String.join(" and ", burst.topics()),
                guarantees,
                tried,
                explained,
                UntestedMistakes.of(burst.input()),
                history.trials().isEmpty() && extents.values().stream().noneMatch(Extent::isUnfinished)
                        ? trials.ofOthers().values().stream().findFirst().orElse("")
                        : "");
        Map<String, String> steps = new LinkedHashMap<>();
        names.steps().forEach(step -> steps.put(names.of(step), step.nameInChain()));
        return new BurstReport(
                result,
                extents,
                whyUnfinished,
                trials.all().stream()
                        .map(one -> describe(one, names, shortSteps))
                        .toList(),
                steps);
    }

    /**
     * Removes the finding that no fault has reached a place, where that is only because faults were left out. The crashes reach each place
     * that the proxy sees, and an outage reaches a topic through the work before its send.
     */
    private static void removeUntrueGaps(Guarantees guarantees, Map<FaultKind, Extent> extents, BurstFaults trials) {
        boolean hasFinished = extents.containsValue(Extent.FINISHED) || Extent.haveNoFaults(extents.values());
        boolean isUnfinished = extents.values().stream().anyMatch(Extent::isUnfinished);
        guarantees.findings().forEach((place, findings) -> {
            boolean isSent = place.kind() == Target.Kind.TOPIC
                    && trials.names().steps().stream()
                            .anyMatch(step -> step.isSend() && step.target().equals(place.name()));
            if (hasFinished ? isSent && extents.get(FaultKind.CRASH) != Extent.FINISHED : isUnfinished) {
                findings.removeIf(one -> one.difference().text().equals(UnseenCauses.NO_FAULT));
            }
        });
    }

    /** Adds a doubt for each topic whose records are not counted, and are sent without a transaction that would prevent a repeat. */
    static void addUncountedRepeats(Guarantees guarantees, Set<Target> compacted, List<Step> steps) {
        compacted.stream()
                .filter(guarantees.findings()::containsKey)
                .filter(topic -> steps.stream()
                        .anyMatch(step -> step.isPlainSend() && step.target().equals(topic.name())))
                .forEach(topic -> guarantees.add(new Finding(
                        new Difference(
                                topic,
                                Guarantee.AT_LEAST_ONCE,
                                Difference.Form.ONLY_REPORTED,
                                "only the last record of each key is compared, and no Kafka transaction prevents a repeat"),
                        "")));
    }

    private static TriedFault describe(BurstFaults.Injected injected, StepNames names, ShortSteps shortSteps) {
        Trial trial = injected.trial();
        String brief = FaultWords.shortNameOf(trial, names);
        return new TriedFault(
                new TriedFault.Names(
                        trial.name(),
                        brief,
                        FaultWords.labelOf(trial),
                        names.of(trial.step()),
                        FaultWords.clauseOf(trial, names)),
                FaultWords.kindOf(trial),
                trial.step().isToService()
                        && (trial.fault().has(StepFault.Trait.REFUSES)
                                || trial.fault().has(StepFault.Trait.BREAKS_CONNECTIONS)),
                injected.code().stream().findFirst().orElse(""),
                injected.way().stream()
                        .map(at -> new Moment(
                                at.afterMs(),
                                at.instance(),
                                at.kind(),
                                at.kind() == Moment.Kind.DELIVERED
                                        ? at.text()
                                        : shortSteps.in(at.text().replace(trial.name(), brief))))
                        .toList());
    }

    /** @param isDropped whether the application has given up a record, which a row that keeps its old value then lacks */
    private static Violation explain(Finding finding, Optional<BurstFaults.Injected> trial, boolean isDropped) {
        Difference difference = finding.difference();
        Target target = difference.target();
        Damage damage =
                switch (isDropped && difference.mayHeal() ? Difference.Form.MISSING : difference.form()) {
                    case MISSING -> Damage.LOST;
                    case REPEATED -> Damage.DUPLICATED;
                    case ONLY_REPORTED -> difference.guarantee() == Guarantee.LOST ? Damage.LOST : Damage.DUPLICATED;
                    case OTHER_VALUE -> target.kind() == Target.Kind.REQUESTS ? Damage.UNEXPECTED : Damage.WRONG_VALUE;
                    case OTHER_ORDER -> Damage.REORDERED;
                    case UNEXPECTED -> Damage.UNEXPECTED;
                };
        Set<Violation.Trait> traits = EnumSet.noneOf(Violation.Trait.class);
        if (target.kind() == Target.Kind.REQUESTS) {
            traits.add(Violation.Trait.OF_REQUEST);
        }
        Violation violation = new Violation(
                        damage,
                        Violation.OF_A_TOTAL,
                        target + ", " + finding.guarantee().text() + ":",
                        target.kind() == Target.Kind.TOPIC ? target.name() : "",
                        difference.text(),
                        List.of(),
                        List.of())
                .with(traits);
        return trial.map(one -> violation.explained(
                        new Cause(
                                "appeared after: " + finding.trial(),
                                finding.trial(),
                                one.code(),
                                ReplayCure.of(difference, one)
                                        .map(ReplayCure::text)
                                        .orElse(""),
                                "",
                                ""),
                        one.way()))
                .orElse(violation);
    }
}
