package io.tidemark.chaos.internal.engine.plan;

import io.tidemark.chaos.internal.engine.injection.ApplicationProfile;
import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Extent;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.StepNames;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.requests.ClientFault;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the trials from the steps of the applications, whatever the seed. The plan grows if a step shows only later, as a
 * periodic commit does.
 */
public final class TrialPlan {
    private final List<StepFault> faults;
    private final Supplier<List<ApplicationProfile>> profiles;
    private final FaultSelection selection;
    private final List<Trial> begun = new ArrayList<>();
    private final Set<Trial> missed = new HashSet<>();

    /** @param profiles returns the applications of the chain, in order */
    public TrialPlan(Supplier<List<ApplicationProfile>> profiles, FaultSelection selection) {
        this(profiles, selection, StepFaults.all());
    }

    public TrialPlan(Supplier<List<ApplicationProfile>> profiles, FaultSelection selection, List<StepFault> faults) {
        this.faults = faults;
        this.profiles = profiles;
        this.selection = selection;
    }

    /**
     * Returns the next trial; empty at the end.
     *
     * @param isBroken true if there is a finding: then only kills remain whose number the test has set
     */
    public Optional<Trial> next(boolean isBroken) {
        Optional<Trial> next = remaining().stream()
                .filter(trial ->
                        !isBroken || (trial.isKill() && selection.kills().isPresent()))
                .findFirst();
        next.ifPresent(begun::add);
        return next;
    }

    /**
     * Returns the trials with these names, to run them ahead of their turn; none if the test has chosen trials or counts its kills.
     *
     * @param shown returns a name as a report has it
     */
    public List<Trial> ahead(List<String> names, UnaryOperator<String> shown) {
        if (names.isEmpty() || selection.namesTrials() || selection.kills().isPresent()) {
            return List.of();
        }
        Map<String, List<Trial>> byName =
                remaining().stream().collect(Collectors.groupingBy(trial -> shown.apply(trial.name())));
        return names.stream()
                .distinct()
                .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
                .toList();
    }

    /** Returns the shortest trial that has only some parts of another and has not run yet; none if the test has chosen trials. */
    public Optional<Trial> nextShorter(Trial longer) {
        Optional<Trial> next = longer.fault().shorter().stream()
                .map(fault -> new Trial(fault, longer.step(), longer.stepName()))
                .filter(trial -> !selection.namesTrials() && isOpen(trial))
                .findFirst();
        next.ifPresent(begun::add);
        return next;
    }

    /** Records that a trial has run ahead of its turn, and need not run again. */
    public void settle(Trial trial) {
        begun.add(trial);
    }

    /** Records that the application did not come to the step of a trial. */
    public void missed(Trial trial) {
        missed.add(trial);
    }

    /** Returns true if an application may commit by a timer that has not run out yet. A classic rebalance shows that too. */
    public boolean mayLackPeriodicCommit() {
        boolean hadRebalance = begun.stream().anyMatch(trial -> trial.fault().kind() == ClientFault.NEW_MEMBER);
        return profiles.get().stream()
                .map(ApplicationProfile::cycle)
                .anyMatch(cycle -> cycle.has(Role.FETCH)
                        && !cycle.has(Role.COMMIT)
                        && !(hadRebalance && cycle.membership() == Membership.CLASSIC));
    }

    public String progress() {
        return "trial " + begun.size() + " of " + (begun.size() + remaining().size());
    }

    /** Names the steps that are outside of a transaction. An application that writes to no topic has no use for one. */
    public List<String> suspicions() {
        StepNames names = names();
        return profiles.get().stream()
                .map(ApplicationProfile::cycle)
                .filter(cycle -> cycle.has(Role.PRODUCE) || cycle.has(Role.END))
                .flatMap(cycle -> cycle.suspects().stream())
                .map(step -> names.of(step) + " is outside of any Kafka transaction")
                .toList();
    }

    /** Returns the short names of the steps that are known so far. Only commits of offsets are learned late, so no name changes. */
    public StepNames names() {
        return StepNames.of(
                profiles.get().stream().map(ApplicationProfile::cycle).toList());
    }

    private Stream<Trial> trials(BiFunction<StepFault, ApplicationProfile, Stream<Step>> steps) {
        StepNames names = names();
        return profiles.get().stream()
                .flatMap(profile -> faults.stream()
                        .flatMap(fault ->
                                steps.apply(fault, profile).map(step -> new Trial(fault, step, names.of(step)))))
                .distinct();
    }

    private Stream<Trial> selected() {
        return trials(StepFault::steps)
                .filter(trial -> selection.kinds().contains(trial.fault().kind()));
    }

    /** Returns the trials that have not begun, in their order. */
    public List<Trial> remaining() {
        if (selection.isOneTrial()) {
            return trials((fault, profile) -> profile.cycle().steps().stream().filter(fault::appliesTo))
                    .filter(trial -> trial.name().equals(selection.lastTrial()) && isOpen(trial))
                    .toList();
        }
        if (begun.stream().anyMatch(trial -> trial.name().equals(selection.lastTrial()))) {
            return List.of();
        }
        Stream<Trial> kills = selection.namesTrials() ? selected().filter(Trial::isKill) : remainingKills().stream();
        List<Trial> all =
                new ArrayList<>(selected().filter(trial -> !trial.isKill()).toList());
        // A kill is what harms steps that take effect apart. With one transaction, errors are the likelier cause.
        boolean hasStepsApart = profiles.get().stream()
                .anyMatch(profile -> !profile.cycle().suspects().isEmpty());
        all.addAll(hasStepsApart ? 0 : all.size(), kills.toList());
        List<String> names = all.stream().map(Trial::name).toList();
        return all.stream()
                .skip(Math.max(0, names.indexOf(selection.firstTrial())))
                .filter(trial -> isOpen(trial) || (trial.isKill() && !selection.namesTrials()))
                .toList();
    }

    private boolean isOpen(Trial trial) {
        return !begun.contains(trial) && isReachable(trial);
    }

    /** A step is given up when three faults have missed it, or one if each miss costs the wait for a timer. */
    private boolean isReachable(Trial trial) {
        long misses = missed.stream()
                .filter(other -> other.step().equals(trial.step()))
                .count();
        return misses == 0
                || (!missed.contains(trial)
                        && misses < 3
                        && !profiles.get().get(trial.step().stage()).cycle().isPeriodic(trial.step()));
    }

    private List<Trial> remainingKills() {
        List<Trial> points = selected()
                .filter(trial -> trial.isKill() && isReachable(trial))
                .sorted(Comparator.comparingInt(trial -> Collections.frequency(begun, trial)))
                .toList();
        if (selection.kills().isEmpty() || points.isEmpty()) {
            return points.stream().filter(this::isOpen).toList();
        }
        long done = begun.stream()
                .filter(trial -> trial.isKill() && !missed.contains(trial))
                .count();
        return IntStream.range(0, selection.kills().getAsInt() - (int) done)
                .mapToObj(i -> points.get(i % points.size()))
                .toList();
    }

    /** Reports each trial and each kind of fault that was not tried, and why. */
    public void reportRest(Coverage coverage, boolean isBroken) {
        reportRest(coverage, isBroken, "the run had already ended");
    }

    /** @param whyEnded why a broken run has left out its remaining trials */
    public void reportRest(Coverage coverage, boolean isBroken, String whyEnded) {
        Stream.of(FaultKind.values()).forEach(kind -> coverage.tried(kind, extentOf(kind, coverage.trials())));
        for (ClientFault kind : ClientFault.values()) {
            if (faults.stream().anyMatch(fault -> fault.kind() == kind)
                    && begun.stream().noneMatch(trial -> trial.fault().kind() == kind)) {
                coverage.notTried(kind.name(), whyNot(kind, isBroken));
            }
        }
        if (isBroken) {
            remaining().stream()
                    .distinct()
                    .forEach(trial -> coverage.add(trial.result(false, Outcome.NOT_NEEDED, whyEnded)));
            return;
        }
        if (selection.namesTrials()) {
            if (!selection.namesAbortedInput()
                    && !selection.namesSecondDelivery()
                    && begun.stream().noneMatch(trial -> trial.name().equals(selection.lastTrial()))) {
                coverage.notShown("there is no trial [" + selection.lastTrial() + "]. The trials are "
                        + trials(StepFault::steps).map(Trial::name).toList());
            }
            return;
        }
        selected()
                .filter(trial -> !begun.contains(trial))
                .forEach(trial -> coverage.add(trial.result(
                        false,
                        Outcome.COULD_NOT_RUN,
                        isReachable(trial)
                                ? "left out because the test has set kills("
                                        + selection.kills().orElse(0) + ")"
                                : "the application did not repeat this step often enough")));
        for (ApplicationProfile profile : profiles.get()) {
            reportUnreplicated(profile, coverage);
            profile.cycle()
                    .opaque()
                    .forEach(step -> coverage.notTried(
                            "errors of " + step.target(),
                            "the proxy cannot answer with an error, because the connection"
                                    + " is encrypted or in an unknown protocol"));
            if (profile.instances().size() == 1 && profile.cycle().membership() != Membership.NONE) {
                coverage.notTried("another instance that takes over", "needs 2 instances");
            } else if (profile.instances().size() == 1 && !profile.cycle().has(Role.FETCH)) {
                coverage.notTried("another instance that works beside it", "needs 2 instances");
            }
        }
    }

    /** Returns how far the chosen faults of a kind were tried. */
    private Extent extentOf(FaultKind kind, List<TrialResult> results) {
        boolean wasInjected = results.stream()
                .anyMatch(one -> one.wasInjected() && one.label().column() == kind);
        List<Trial> chosen = selected().filter(trial -> trial.kind() == kind).toList();
        if (chosen.stream().anyMatch(this::isOpen)) {
            return wasInjected ? Extent.BEGUN : Extent.NOT_BEGUN;
        }
        if (wasInjected || !chosen.isEmpty()) {
            return wasInjected ? Extent.FINISHED : Extent.NOT_INJECTED;
        }
        return trials(StepFault::steps).anyMatch(trial -> trial.kind() == kind)
                ? Extent.NOT_CHOSEN
                : Extent.NOT_APPLICABLE;
    }

    /** Reports the trials that only a second replica would allow. */
    private void reportUnreplicated(ApplicationProfile profile, Coverage coverage) {
        for (StepFault fault : faults) {
            if (selection.kinds().contains(fault.kind())) {
                List<Step> possible = fault.steps(profile).toList();
                fault.steps(profile.withReplicas())
                        .filter(step -> !possible.contains(step))
                        .forEach(step -> coverage.notTried(fault.nameAt(step), fault.needs()));
            }
        }
    }

    private String whyNot(ClientFault kind, boolean isBroken) {
        if (selection.namesTrials() || !selection.kinds().contains(kind)) {
            return StepFaults.byDefault().contains(kind)
                    ? "left out by the test"
                    : "only on request. To try such a fault, pass it to with(...) of ExactlyOnce";
        }
        if (isBroken) {
            return "the run had to end before their turn, for the reason above";
        }
        if (profiles.get().isEmpty()) {
            return "the application's writes to its sink do not pass the proxy";
        }
        return selected().anyMatch(trial -> trial.fault().kind() == kind)
                ? "the application did not repeat this step often enough"
                : faults.stream()
                        .filter(fault -> fault.kind() == kind)
                        .findFirst()
                        .orElseThrow()
                        .needs();
    }
}
