package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.plan.TrialPlan;
import io.tidemark.chaos.internal.engine.report.FailedTrials;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.requests.ClientFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the trials of numbered input: first those that have failed last time, then those of the plan, and their repetitions. */
public final class Trials implements TrialLoop.RunSequence {
    /** How often a run injects the fault that a test names. Its harm may depend on what other threads do at that moment. */
    private static final int MOST_ATTEMPTS = 3;

    private static final String ALL_REBALANCES = "tidemark.verdict.all.rebalances";

    private static final Set<ClientFault> AT_ONE_REQUEST = Set.of(
            ClientFault.KILL,
            ClientFault.SERVICE_ERROR,
            ClientFault.BROKEN_CONNECTION,
            ClientFault.LOSE_SERVICE_ANSWER,
            ClientFault.FAILED_SEND);

    public final TrialPlan plan;
    private final RunState run;
    private final Injector injector;

    /** The first trial that each running instance has lived through. Its memory may have something of all since then. */
    private final Map<Object, Integer> firstTrials = new HashMap<>();

    private final List<String> names = new ArrayList<>();
    private final Set<String> mistakes = new HashSet<>();
    private @Nullable TrialRun last;
    /** The sequence that has done harm, while its parts are tried. */
    private Optional<Trial> shortened = Optional.empty();

    private boolean isComplete;
    private boolean isAheadOfTurn;
    private int attemptsLeft;

    public Trials(RunState run, Injector injector) {
        this.run = run;
        this.injector = injector;
        this.plan = new TrialPlan(
                injector::profiles,
                run.terms.selection(),
                StepFaults.ofVerdict(
                        BooleanSetting.parse(ALL_REBALANCES, System.getProperty(ALL_REBALANCES, "false")),
                        run.terms.selection().kinds()));
    }

    /** Runs the trials, when the undisturbed input has come out. Returns false if they have ended because output stays missing. */
    public boolean run() {
        isComplete = true;
        run.supervisor.commitsAll = run.application.cycles().getFirst().has(WorkCycle.Trait.COMMITS_PROMPTLY)
                && run.backlog.isAllCommitted();
        runFailedFirst();
        TrialLoop.run(this);
        return isComplete;
    }

    @Override
    public Optional<TrialLoop.Run> next() {
        Optional<TrialLoop.Run> again = repetition();
        if (again.isPresent()) {
            return again;
        }
        if (last != null && !isNamed(last.trial)) {
            isComplete = run.resumption.goOn(isComplete);
        }
        Optional<Trial> next = isComplete ? shorter().or(this::planned) : Optional.empty();
        next.ifPresent(trial -> attemptsLeft = isNamed(trial)
                        && trial.fault().kind() != ClientFault.SERVICE_OUTAGE
                        && trial.fault().kind() != ClientFault.BROKER_OUTAGE
                ? MOST_ATTEMPTS - 1
                : 0);
        return next.map(trial -> open(trial, false, false));
    }

    private boolean isNamed(Trial trial) {
        return trial.name().equals(run.terms.selection().lastTrial());
    }

    /** Returns the next part of a sequence that has done harm, until one of them does harm too. Each mistake is shortened once. */
    private Optional<Trial> shorter() {
        if (last != null && !last.mistakes.isEmpty()) {
            if (shortened.isPresent()) {
                run.coverage.rankLast(shortened.get().name());
                shortened = Optional.empty();
            } else if (!mistakes.containsAll(last.mistakes)) {
                shortened = Optional.of(last.trial);
            }
            mistakes.addAll(last.mistakes);
        }
        Optional<Trial> next = shortened.filter(_ -> !run.isBroken()).flatMap(plan::nextShorter);
        shortened = shortened.filter(_ -> next.isPresent());
        return next;
    }

    private Optional<Trial> planned() {
        Optional<Trial> next = plan.next(run.isBroken());
        if (next.isPresent() || run.isBroken() || !run.terms.hasGroup() || !plan.mayLackPeriodicCommit()) {
            return next;
        }
        run.progress.doing("waiting for a periodic commit");
        run.application.time().until(Timing.COMMIT_INTERVAL, () -> !plan.mayLackPeriodicCommit());
        return plan.next(false);
    }

    /** Takes the result of the last run, and returns another run of its trial if that needs one. */
    private Optional<TrialLoop.Run> repetition() {
        TrialRun ended = last;
        if (ended == null) {
            return Optional.empty();
        }
        isComplete = ended.isComplete;
        if (!ended.wasReached && !isAheadOfTurn) {
            plan.missed(ended.trial);
        }
        if (ended.mustBeRepeated) {
            return Optional.of(open(ended.trial, ended.holdsBack, true));
        }
        if (!isComplete || run.isBroken()) {
            return Optional.empty();
        }
        // Repeats the fault without later records, because these reveal a loss in one place and overwrite one in
        // another.
        boolean holdsBack = !ended.holdsBack
                && run.backlog.any(OutputCheck::laterRecordsCoverAPart)
                && AT_ONE_REQUEST.contains(ended.trial.fault().kind());
        return holdsBack || (attemptsLeft-- > 0 && !run.coverage.hasDoubts())
                ? Optional.of(open(ended.trial, holdsBack, false))
                : Optional.empty();
    }

    private TrialLoop.Run open(Trial trial, boolean holdsBack, boolean isRepetition) {
        run.progress.doing(
                (isAheadOfTurn ? "a trial that failed last time" : plan.progress()) + ", " + trial.shortName());
        names.add(trial.name());
        List<?> running = injector.running();
        firstTrials.keySet().retainAll(running);
        // Makes this the first trial of an instance that started during the last one, of which it has only got what was
        // left.
        running.forEach(started -> firstTrials.putIfAbsent(started, names.size() - 1));
        int first = firstTrials.values().stream().min(Comparator.naturalOrder()).orElse(names.size() - 1);
        last = new TrialRun(run, injector, trial, holdsBack, isRepetition, names.get(first));
        return last;
    }

    /** Runs the trials that have failed last time, and prints the result for each cause at once. */
    private void runFailedFirst() {
        FailedTrials failed = run.output.failedLastTime();
        List<Trial> ahead = plan.ahead(failed.all(), run.output::hide);
        List<Outcome> outcomes = new ArrayList<>();
        isAheadOfTurn = true;
        for (int i = 0; i < ahead.size() && isComplete && !run.isBroken(); i++) {
            Trial trial = ahead.get(i);
            TrialLoop.run(() -> last == null ? Optional.of(open(trial, false, false)) : repetition());
            last = null;
            List<TrialResult> results = run.coverage.trials();
            Outcome outcome = results.getLast().outcome();
            boolean isLeading = failed.leading().contains(run.output.hide(trial.name()));
            if (isLeading || (outcome == Outcome.HARMED && !outcomes.contains(outcome))) {
                run.tell("[" + trial.shortName() + "] failed last time, and "
                        + switch (outcome) {
                            case HARMED -> "fails again";
                            case SURVIVED -> "has no finding now";
                            default -> "is undecided now";
                        });
            }
            outcomes.add(outcome);
            // Takes the trial out of the plan, unless it is the first of a cause and has passed: a cause may need
            // earlier trials.
            // A sequence stays too, so that it is shortened in its turn.
            boolean isDone = outcome == Outcome.HARMED
                    ? trial.fault().shorter().isEmpty()
                    : outcome == Outcome.SURVIVED && !isLeading;
            if (isDone) {
                plan.settle(trial);
            }
            isComplete = run.resumption.goOn(isComplete);
            firstTrials.clear();
        }
        isAheadOfTurn = false;
        if (outcomes.size() > failed.leading().size()) {
            run.tell("of " + outcomes.size() + " trials that failed last time, "
                    + Collections.frequency(outcomes, Outcome.HARMED) + " failed again");
        }
    }
}
