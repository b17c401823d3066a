package io.tidemark.chaos.replay.loop;

import io.tidemark.chaos.engine.NotRestarted;
import io.tidemark.chaos.engine.TrialLoop;
import io.tidemark.chaos.judge.exact.Difference;
import io.tidemark.chaos.judge.exact.Expectation;
import io.tidemark.chaos.judge.exact.Guarantee;
import io.tidemark.chaos.judge.exact.Guarantees;
import io.tidemark.chaos.judge.exact.Outcome;
import io.tidemark.chaos.judge.exact.ReplayHistory;
import io.tidemark.chaos.judge.exact.ReplayHistory.Disturbed;
import io.tidemark.chaos.judge.exact.ReplayHistory.Ending;
import io.tidemark.chaos.judge.exact.ReplayHistory.Fault;
import io.tidemark.chaos.judge.exact.Target;
import io.tidemark.chaos.replay.loop.OneReplay.Purpose;
import io.tidemark.chaos.replay.loop.ReplayDriver.Pace;
import io.tidemark.chaos.time.Time;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application twice without a fault, once for each fault, and once more without. The last run shows what has drifted
 * meanwhile, such as a date or a stub that counts. If a trial ends with dead letters, a run without their input records shows which
 * effects belong to them. A further run without a fault follows the first trial that changes a value in a place whose rows have
 * keys from a counter. It shows if a counter, such as that of a stub, has equalled the key of a new row only by chance. And one that ends
 * with a restart follows the first trial whose difference a slow timer could explain.
 */
public final class ReplaySequence implements TrialLoop.RunSequence {
    private static final List<Pace> FIRST_RUNS = List.of(Pace.IN_PORTIONS, Pace.BY_PARTITION);

    private final ReplayDriver driver;
    private final Time time;
    private final LearnedWaits learned;
    private final Baseline baseline;
    private final List<Disturbed> trials = new ArrayList<>();

    /** The places with the guarantees that a kind of fault has proven by a long wait. After another kind, an application may only pause. */
    private final Set<List<Object>> proven = new HashSet<>();

    /** The undisturbed runs of a part of the input, by the positions of its records. */
    private final Map<Set<Integer>, Outcome> ofParts =
            new HashMap<>(Map.of(Set.of(), Outcome.of(List.of(), List.of())));

    /** The places whose counted keys have had such a run. */
    private final Set<Target> rechecked = new HashSet<>();

    /** The differences that have stayed after any kind of fault. No poller gets the whole patience for them again. */
    private final Set<List<Object>> lasting = new HashSet<>();

    private Optional<Fault> fault = Optional.empty();
    private boolean isRecheck;

    /** A trial with dead letters that waits for the run of its other input. */
    private @Nullable Disturbed trialWithDeadLetters;

    /** A trial with a dropped record that waits for its second probe. */
    private @Nullable Disturbed seeminglyDropped;

    private Purpose nextPurpose = Purpose.USUAL;
    private boolean hasTriedRestart;
    private boolean isOver;

    /**
     * @param patienceMs the longest wait for an application that is not idle
     * @param ignored the places, and the fields as {@code place.path}, that the test leaves out
     */
    public ReplaySequence(ReplayDriver driver, Time time, long patienceMs, Set<String> ignored) {
        this.driver = driver;
        this.time = time;
        this.learned = new LearnedWaits(patienceMs);
        this.baseline = new Baseline(driver::original, ignored);
    }

    @Override
    public Optional<TrialLoop.Run> next() {
        if (trialWithDeadLetters != null) {
            driver.openFor(trialWithDeadLetters.outcome().deadLetters().otherInput());
            return Optional.of(new Replay(Optional.empty(), Purpose.USUAL));
        }
        if (nextPurpose != Purpose.USUAL) {
            Purpose purpose = nextPurpose;
            nextPurpose = Purpose.USUAL;
            fault = fault.filter(last -> purpose != Purpose.RESTART);
            fault.ifPresent(last -> driver.repeatFault());
            driver.open(Pace.AT_ONCE, fault);
            return Optional.of(new Replay(fault, purpose));
        }
        int runs = baseline.runs().size();
        fault = isOver || runs < FIRST_RUNS.size() || isRecheck ? Optional.empty() : driver.nextFault();
        isOver |= runs >= FIRST_RUNS.size() && fault.isEmpty() && trials.isEmpty();
        if (isOver) {
            return Optional.empty();
        }
        driver.open(runs < FIRST_RUNS.size() ? FIRST_RUNS.get(runs) : Pace.AT_ONCE, fault);
        return Optional.of(new Replay(fault, baseline.isEmpty() ? Purpose.FIRST : Purpose.USUAL));
    }

    private final class Replay extends OneReplay {
        Replay(Optional<Fault> own, Purpose purpose) {
            super(driver, time, learned, own, purpose);
        }

        @Override
        Awaited awaitedIn(Outcome outcome) {
            if (trialWithDeadLetters != null || hasRestartedWithoutFault()) {
                return Awaited.NOTHING;
            }
            return fault.isPresent() ? differencesWorthAWait(outcome) : baseline.awaitedIn(outcome, this);
        }

        @Override
        void onEnd(Ending ending) {
            closeRun(this, ending);
        }

        @Override
        void onSpoiled() {
            driver.close();
            seeminglyDropped = null;
            if (fault.isPresent()) {
                beforeDoubtfulStep().ifPresent(early -> trials.add(trialOf(early, Ending.UNDECIDED)));
                nextPurpose = Purpose.AFTER_PROBE;
            }
        }

        @Override
        public void abandon(NotRestarted failure) {
            if (purpose == Purpose.RESTART) {
                driver.close();
                return;
            }
            if (purpose == Purpose.SECOND_PROBE) {
                closeRun(this, Ending.UNFINISHED);
                return;
            }
            if (fault.isEmpty() || trialWithDeadLetters != null) {
                throw failure;
            }
            Outcome outcome = driver.close().outcome();
            String why = "it does not start again: " + failure.getMessage();
            addTrial(trialOf(outcome.withUnseen(Guarantees.APPLICATION, why), Ending.UNFINISHED));
        }
    }

    private void closeRun(OneReplay replay, Ending ending) {
        ReplayDriver.End end = driver.close();
        if (trialWithDeadLetters != null) {
            ofParts.put(trialWithDeadLetters.outcome().deadLetters().otherInput(), end.outcome());
            addTrial(trialOf(trialWithDeadLetters.outcome(), trialWithDeadLetters.ending()));
        } else if (seeminglyDropped != null) {
            learned.otherCopies.remove();
            onDrop(seeminglyDropped);
        } else if (replay.purpose == Purpose.RESTART) {
            baseline.addRestarted(end.outcome());
        } else if (learned.longestTimerMs == learned.patienceMs && baseline.isOnlyTidiedUp(end.outcome(), replay)) {
            learned.runFewerTimers();
        } else if (fault.isEmpty()) {
            baseline.add(end.outcome(), replay);
            isOver = (baseline.runs().size() > FIRST_RUNS.size() && !isRecheck) || hasNothingToCompare();
            isRecheck = false;
        } else if (ending == Ending.DROPPED) {
            learned.otherCopies.removeIf(copy -> !driver.view().canVary(copy));
            onDrop(trialOf(replay.beforeDoubtfulStep().orElseThrow(), ending));
        } else if (end.wasInjected()) {
            replay.beforeDoubtfulStep()
                    .filter(early -> differencesWorthAWait(end.outcome()).isEmpty())
                    .ifPresent(early -> trials.add(trialOf(early, Ending.UNDECIDED)));
            addTrial(trialOf(end.outcome(), ending));
        }
    }

    /** The trial counts once no other copy is left that could show the opposite. */
    private void onDrop(Disturbed trial) {
        if (learned.otherCopies.isEmpty()) {
            learned.hasDropped = true;
            seeminglyDropped = null;
            addTrial(trial);
        } else {
            seeminglyDropped = trial;
            nextPurpose = Purpose.SECOND_PROBE;
        }
    }

    private Disturbed trialOf(Outcome outcome, Ending ending) {
        return new Disturbed(
                fault.orElseThrow(),
                outcome,
                ending,
                Optional.ofNullable(
                        hasDeadLetters(outcome)
                                ? ofParts.get(outcome.deadLetters().otherInput())
                                : null));
    }

    /** Those of the undisturbed runs do not count: a test may send a record that the application always sets aside. */
    private boolean hasDeadLetters(Outcome outcome) {
        return !outcome.deadLetters().topics().isEmpty()
                && !outcome.deadLetters().equals(baseline.runs().get(0).deadLetters());
    }

    private void addTrial(Disturbed trial) {
        trialWithDeadLetters =
                hasDeadLetters(trial.outcome()) && trial.ofOtherInput().isEmpty() ? trial : null;
        if (trialWithDeadLetters == null) {
            trials.add(trial);
            List<Difference> differences = differencesOf(trial.outcome()).toList();
            Expectation expected = baseline.expected().orElseThrow();
            isRecheck = rechecked.addAll(differences.stream()
                    .filter(one -> one.form() == Difference.Form.OTHER_VALUE)
                    .map(Difference::target)
                    .filter(target -> expected.hasCountedKey(target))
                    .toList());
            if (trial.ending() != Ending.UNFINISHED && trial.ending() != Ending.WAITING) {
                differences.stream().map(this::resultOf).forEach(proven::add);
                differences.stream().map(ReplaySequence::harmOf).forEach(lasting::add);
            }
            if (!hasTriedRestart
                    && learned.lastingBacklog.isEmpty()
                    && differences.stream().anyMatch(one -> mayComeFromTimer(one, expected))) {
                hasTriedRestart = true;
                nextPurpose = Purpose.RESTART;
            }
        }
    }

    /** Most timers also run at the start of an instance, so a trial may show what no run without a fault has lasted for. */
    private boolean mayComeFromTimer(Difference difference, Expectation expected) {
        return (difference.guarantee() == Guarantee.CHANGED || difference.guarantee() == Guarantee.LOST)
                && (learned.hasOtherTimer
                        || (difference.target().kind() != Target.Kind.TABLE
                                && !expected.targets().contains(difference.target())));
    }

    private boolean hasNothingToCompare() {
        return baseline.runs().size() == FIRST_RUNS.size()
                && baseline.expected().orElseThrow().targets().isEmpty();
    }

    /** Returns the differences that would give a place a worse guarantee, unless later writes mend them. */
    private Awaited differencesWorthAWait(Outcome outcome) {
        List<Difference> all = differencesOf(outcome).toList();
        List<Difference> open = all.stream()
                .filter(one -> one.mayHeal() && !proven.contains(resultOf(one)))
                .toList();
        return new Awaited(
                open.stream().map(one -> resultOf(one).toString()).collect(Collectors.toSet()),
                open.stream().map(ReplaySequence::harmOf).allMatch(lasting::contains)
                        ? Set.of()
                        : pendingTablesOf(outcome, all),
                open.stream().anyMatch(one -> one.form() == Difference.Form.MISSING));
    }

    /** Returns the tables that have a row which a finished run is not known to have. */
    private Set<String> pendingTablesOf(Outcome outcome, List<Difference> differences) {
        Set<Target> compared = baseline.expected().orElseThrow().targets();
        return Stream.concat(
                        differences.stream()
                                .filter(one -> one.form() != Difference.Form.MISSING)
                                .map(Difference::target),
                        outcome.places().stream().map(Target::of).filter(target -> !compared.contains(target)))
                .filter(target -> target.kind() == Target.Kind.TABLE)
                .map(Target::name)
                .collect(Collectors.toSet());
    }

    private static List<Object> harmOf(Difference difference) {
        return List.of(difference.target(), difference.guarantee());
    }

    private Stream<Difference> differencesOf(Outcome outcome) {
        return baseline.expected().stream()
                .flatMap(known -> trialOf(outcome, Ending.FINISHED).differencesFrom(known).stream());
    }

    private List<Object> resultOf(Difference difference) {
        return List.of(difference.target(), difference.guarantee(), fault.map(Fault::kind));
    }

    /** Returns the runs that have ended so far; nothing before the two that each comparison needs. */
    public Optional<ReplayHistory> history() {
        return baseline.runs().size() < FIRST_RUNS.size()
                ? Optional.empty()
                : Optional.of(new ReplayHistory(baseline.original(), baseline.runs(), List.copyOf(trials)));
    }

    /** Lets the findings fail no test in the places that only a slow timer writes, and for which the test has not waited. */
    public void softenIncidental(Guarantees guarantees) {
        guarantees
                .findings()
                .values()
                .forEach(findings -> findings.replaceAll(
                        one -> baseline.isIncidental(one.difference()) ? one.asOnlyReported() : one));
    }
}
