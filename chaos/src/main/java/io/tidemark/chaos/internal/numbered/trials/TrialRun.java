package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.Symptoms;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.injection.Workload;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One trial: sends a few records, injects the fault while they are processed, sends more, and checks the output. So a finding has one cause. */
final class TrialRun implements TrialLoop.Run {
    /** How often records are sent for a step that only some records cause. */
    private static final int MOST_TRIES = 4;

    /** One answer covers all sequences of events in a group. */
    private static final String SEQUENCE = "a rebalance in the middle of the work";

    final Trial trial;
    final boolean holdsBack;

    /** False if output stays missing. */
    boolean isComplete;

    /** The mistakes that its harm shows. */
    final Set<String> mistakes = new HashSet<>();

    boolean wasReached = true;
    boolean mustBeRepeated;

    private final RunState run;
    private final Injector injector;
    private final boolean isRepetition;
    private final String firstTrial;
    private final long startMs;
    private final boolean isRare;
    private final CleanStop stop;
    private @Nullable TrialResult ended;
    private int tries;
    private long notSetAside;

    /**
     * @param holdsBack true if it goes without further records
     * @param firstTrial the earliest trial that a running instance has lived through
     */
    TrialRun(RunState run, Injector injector, Trial trial, boolean holdsBack, boolean isRepetition, String firstTrial) {
        this.run = run;
        this.injector = injector;
        this.trial = trial;
        this.holdsBack = holdsBack;
        this.isRepetition = isRepetition;
        this.firstTrial = firstTrial;
        this.startMs = run.application.time().nowMs();
        this.isRare = cycle().isPeriodic(trial.step());
        this.stop = CleanStop.before(trial, run);
    }

    private WorkCycle cycle() {
        return run.application.cycles().get(trial.step().stage());
    }

    @Override
    public void begin() {
        run.beginFaults();
        if (!trial.isKill()) {
            run.application.beginErrors();
        }
        run.supervisor.fault = faultOf(false);
        injector.arm(trial, holdsBack);
    }

    private Supervisor.Fault faultOf(boolean hasBegun) {
        boolean breaksConnections = trial.fault().has(StepFault.Trait.BREAKS_CONNECTIONS);
        String broken = "a broken connection to " + trial.step().target();
        return new Supervisor.Fault(
                breaksConnections ? broken : trial.fault().has(StepFault.Trait.SEQUENCE) ? SEQUENCE : trial.name(),
                breaksConnections ? broken : trial.shortName(),
                hasBegun && !trial.fault().has(StepFault.Trait.COVERED_BY_LATER_INPUT) ? injector::sendMore : () -> {});
    }

    @Override
    public void send() {
        // If an earlier fault makes it set every record aside, it never comes to the step. A circuit breaker may close
        // again by itself.
        boolean setsAllAside = tries >= 2 && run.backlog.notSetAside() <= notSetAside;
        notSetAside = run.backlog.notSetAside();
        if (setsAllAside && tries == 2) {
            run.application.time().until(run.terms.patience(), injector::isDue);
        } else if (setsAllAside && !injector.isDue()) {
            run.supervisor.restartAfterDeadLetters();
        }
        injector.send(tries++ == 0);
    }

    @Override
    public ApplicationWait.End awaitOr(BooleanSupplier condition) {
        ApplicationWait wait = ended != null
                ? run.backlog.untilFinished()
                : run.backlog.untilEmptyFor((isRare ? Timing.COMMIT_INTERVAL : Timing.MOMENT)
                        .plus(Collections.min(List.of(run.backlog.latency(), Workload.LONGEST_LATENCY))));
        return wait.awaitOr(condition);
    }

    @Override
    public boolean isFaultDue() {
        return ended == null && injector.isDue();
    }

    @Override
    public boolean hasMoreInput() {
        return ended == null && tries < (isRare ? 1 : MOST_TRIES);
    }

    @Override
    public void endFault() {
        disarm();
        injector.awaitSource();
    }

    private void disarm() {
        TrialResult result = injector.endFault(run.backlog.any(check -> check.writesOutput(trial.step())));
        ended = result;
        wasReached = result.outcome() != Outcome.NOT_REACHED;
        run.supervisor.fault = faultOf(wasReached);
    }

    @Override
    public void close(ApplicationWait.End end) {
        isComplete = end != ApplicationWait.End.UNFINISHED;
        if (ended == null) {
            // The fault may have begun since the last look.
            disarm();
            if (isComplete || wasReached) {
                injector.awaitSource();
                isComplete = run.backlog.awaitEmpty();
            }
        }
        if (isComplete && injector.restartEnded()) {
            isComplete = run.backlog.awaitEmpty();
        }
        isComplete = isComplete && awaitRepeats();
        Injector.Ended seen = injector.close();
        TrialResult result = Objects.requireNonNull(ended);
        conclude(
                new TrialResult(
                        result.label(),
                        result.outcome(),
                        result.story()
                                + (seen.wasRestarted()
                                        ? "; then restarted, because it had ended or its output had stopped"
                                        : ""),
                        run.application.time().since(startMs)),
                seen);
    }

    /** Waits for the records that come again, which would otherwise count for the next trial. Returns false if output goes missing. */
    private boolean awaitRepeats() {
        if (run.supervisor.commitsAll && !run.backlog.isAllCommitted()) {
            run.supervisor.commitsAll = ApplicationWait.awaitWithin(
                    run.application.time(),
                    Timing.REBALANCE.plus(run.backlog.latency().multipliedBy(2)),
                    run.backlog::isAllCommitted);
            if (!run.backlog.awaitEmpty()) {
                return false;
            }
        }
        if (!injector.allowsReplayOrder() || run.backlog.violations().isEmpty()) {
            return true;
        }
        // When these have come out, the replay is over.
        injector.sendMore();
        return run.backlog.awaitEmpty();
    }

    private void conclude(TrialResult result, Injector.Ended seen) {
        if (!result.wasInjected() && !injector.hasBegunSequence()) {
            run.supervisor.conclude(
                    run.causes.blame(run.causes::withoutTrial).isEmpty() && (isComplete || run.backlog.hasCaughtUp()));
            record(result, result.outcome(), "");
            isComplete = isComplete || run.backlog.hasCaughtUp();
            return;
        }
        boolean isHarmed = isHarmed(result, seen);
        stop.reportRepeats(seen);
        while (!isHarmed && isComplete && !run.supervisor.hasRestartedInDoubt() && injector.needsNewInput()) {
            // A peer may have done the work of an instance that is stuck. This input comes only now, because it could
            // cover a loss.
            run.application.sendBatch();
            isComplete = run.backlog.awaitEmpty() && (!injector.restartEnded() || run.backlog.awaitEmpty());
            isHarmed = isHarmed(result, seen);
        }
        boolean isRight = !isHarmed && (isComplete || (!run.supervisor.isUnproven() && run.backlog.hasCaughtUp()));
        String fault = faultOf(true).words();
        // A stuck producer has its own question, whether the application or the test has replaced it.
        if (run.supervisor.conclude(isRight && !injector.hasStuckProducer())) {
            // The next attempt may show the loss that this restart may have hidden.
            mustBeRepeated = run.supervisor.repeatedFaults.add(fault);
            record(result, Outcome.RESTARTED, mustBeRepeated ? "a restart of a silent instance" : "");
            isComplete = true;
        } else if (!isHarmed && run.supervisor.isUnproven()) {
            record(result, Outcome.UNDECIDED, "");
            isComplete = false;
        } else if (isRight && injector.hasStuckProducer()) {
            concludeStuckProducer(result);
        } else {
            String overlap = isRight ? injector.overlap(isRepetition).orElse("") : "";
            mustBeRepeated = !overlap.isEmpty();
            record(result, mustBeRepeated ? Outcome.OVERLAPPED : isHarmed ? Outcome.HARMED : result.outcome(), overlap);
            isComplete = isComplete || run.backlog.hasCaughtUp();
        }
    }

    private boolean isHarmed(TrialResult result, Injector.Ended seen) {
        return !run.causes.blame(one -> causeOf(one, result, seen)).isEmpty();
    }

    private Cause causeOf(Violation one, TrialResult result, Injector.Ended seen) {
        Symptoms symptoms = run.causes.symptomsOf(one, cycle());
        String cure = one.damage() == Damage.ABORTED_VISIBLE
                ? run.causes.cureOfAbortedInput()
                : trial.fault().cure(symptoms);
        mistakes.add(trial.fault().mistake(symptoms));
        return Cause.of(result, seen.code(), cure, run.terms.seed(), firstTrial)
                .with(seen.printed(), trial.fault().mistake(symptoms));
    }

    /** Repeats the trial once, and then asks. The application can only get on with new clients, which read the uncommitted records again. */
    private void concludeStuckProducer(TrialResult result) {
        mustBeRepeated = !isRepetition;
        if (mustBeRepeated) {
            record(result, Outcome.OVERLAPPED, "a producer that kept repeating TXN_OFFSET_COMMIT");
            return;
        }
        run.coverage.ask(new Question(
                "a stuck producer after " + trial.name(),
                "After " + trial.shortName()
                        + ", a producer kept repeating TXN_OFFSET_COMMIT, as a race in kafka-clients 4.4.0 makes it do. The output came from new clients, which also get back records that the application has dropped. To avoid the race, check the results of the sends before sendOffsetsToTransaction()",
                "Does the application seek back to the committed offsets after each abort?"));
        record(result, Outcome.RESTARTED, "");
    }

    private void record(TrialResult result, Outcome outcome, String whyRepeated) {
        run.coverage.add(result.with(
                outcome, result.story() + (whyRepeated.isEmpty() ? "" : "; repeated because of " + whyRepeated)));
    }
}
