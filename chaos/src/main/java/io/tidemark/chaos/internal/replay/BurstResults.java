package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.Scope;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.StepNames;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.report.TriedFault;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the result of a burst: gives each fault its timeline, and each finding its cure. */
final class BurstResults {
    private BurstResults() {}

    /**
     * @param dropping the faults after which the application has committed past a record that it had given up
     * @param whyUnfinished the reason, in case faults were left out
     */
    static BurstResult of(
            Burst burst,
            ReplayHistory history,
            Guarantees guarantees,
            Set<String> dropping,
            BurstFaults trials,
            String whyUnfinished) {
        Map<FaultKind, Extent> extents = trials.kinds.extents(trials.ofOthers().keySet());
        removeUntrueGaps(guarantees, extents, trials);
        StepNames names = trials.names();
        Map<String, String> shortNames = new HashMap<>();
        trials.all()
                .forEach(one -> shortNames.put(one.trial().name(), one.trial().shortName()));
        Map<Finding, String> cures = new HashMap<>();
        guarantees.findings().values().stream()
                .flatMap(List::stream)
                .forEach(finding -> trials.named(finding.trial())
                        .flatMap(trial -> ReplayCure.of(finding.difference(), trial))
                        .ifPresent(cure -> cures.put(finding, cure.text())));
        history.trials().stream()
                .filter(trial -> trial.ending() == ReplayHistory.Ending.RESTARTED
                        && !dropping.contains(trial.fault().name()))
                .findFirst()
                .ifPresent(trial -> guarantees
                        .reliedOn()
                        .add("something restarts the application when it stops or falls behind, as it did after "
                                + shortNames.get(trial.fault().name())));
        Report tried = trials.report();
        tried.trials().stream()
                .filter(trial -> !trial.wasInjected())
                .collect(Collectors.groupingBy(
                        TrialResult::story,
                        Collectors.mapping(trial -> shortNames.get(trial.name()), Collectors.joining(" and "))))
                .forEach((why, faults) -> guarantees
                        .reliedOn()
                        .add("the application survives " + faults + ", which could not be injected: " + why));
        Map<String, String> steps = new LinkedHashMap<>();
        names.steps().forEach(step -> steps.put(names.of(step), step.fullName()));
        Scope scope = new Scope(Map.of(), extents, steps);
        List<Gap> gaps = new ArrayList<>(tried.gaps(Gap.Kind.NOT_TRIED));
        if (scope.isUnfinished()) {
            gaps.add(new Gap(Gap.Kind.UNFINISHED, whyUnfinished));
        } else if (history.trials().isEmpty()) {
            trials.ofOthers().values().stream()
                    .limit(1)
                    .forEach(test -> gaps.add(new Gap(Gap.Kind.LEFT_TO_OTHER_TEST, test)));
        }
        if (tried.trials().stream().anyMatch(TrialResult::wasInjected)) {
            UntestedMistakes.of(burst.input()).forEach(one -> gaps.add(new Gap(Gap.Kind.NEEDS_MORE_INPUT, one)));
        }
        return new BurstResult(
                burst.describe(),
                guarantees,
                tried.trials(),
                gaps,
                scope,
                trials.all().stream().map(BurstResults::describe).toList(),
                cures);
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
                findings.removeIf(one -> one.difference().form() == Difference.Form.UNREACHED);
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

    private static TriedFault describe(BurstFaults.Injected injected) {
        Trial trial = injected.trial();
        return new TriedFault(
                trial.name(),
                trial.step()::writes,
                injected.code().stream().findFirst().orElse(""),
                injected.way().stream()
                        .map(at -> at.kind() == Moment.Kind.FAULT
                                ? new Moment(at.afterMs(), at.instance(), at.kind(), "the fault: " + trial.briefName())
                                : at)
                        .toList());
    }
}
