package io.tidemark.chaos.replay.loop;

import io.tidemark.chaos.engine.NotRestarted;
import io.tidemark.chaos.engine.TrialLoop;
import io.tidemark.chaos.judge.exact.Difference;
import io.tidemark.chaos.judge.exact.Expectation;
import io.tidemark.chaos.judge.exact.Guarantees;
import io.tidemark.chaos.judge.exact.Outcome;
import io.tidemark.chaos.judge.exact.ReplayHistory;
import io.tidemark.chaos.judge.exact.ReplayHistory.Disturbed;
import io.tidemark.chaos.judge.exact.ReplayHistory.Ending;
import io.tidemark.chaos.judge.exact.ReplayHistory.Fault;
import io.tidemark.chaos.judge.exact.Target;
import io.tidemark.chaos.replay.loop.ReplayDriver.Pace;
import io.tidemark.chaos.time.Time;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application twice without a fault, once for each fault, and once more without. The last run shows what has drifted
 * meanwhile, such as a date or a stub that counts. If a trial ends with dead letters, a run without their input records shows which
 * effects belong to them. A further run without a fault follows the first trial that changes a value in a place whose rows have
 * keys from a counter. It shows if a counter, such as that of a stub, has equalled the key of a new row only by chance.
 */
public final class ReplaySequence implements TrialLoop.RunSequence {
    private static final List<Pace> FIRST_RUNS = List.of(Pace.IN_PORTIONS, Pace.BY_PARTITION);

    private final ReplayDriver driver;
    private final Time time;
    private final LearnedWaits learned;
    private final Set<String> ignored;
    private final List<Outcome> undisturbed = new ArrayList<>();
    private final List<Disturbed> trials = new ArrayList<>();

    /** The places with the guarantees that a kind of fault has proven by a long wait. After another kind, an application may only pause. */
    private final Set<List<Object>> proven = new HashSet<>();

    /** The undisturbed runs of a part of the input, by the positions of its records. */
    private final Map<Set<Integer>, Outcome> ofParts =
            new HashMap<>(Map.of(Set.of(), Outcome.of(List.of(), List.of())));

    /** The places whose counted keys have had such a run. */
    private final Set<Target> rechecked = new HashSet<>();

    private Optional<Fault> fault = Optional.empty();
    private boolean isRecheck;

    /** A trial with dead letters that waits for the run of its other input. */
    private @Nullable Disturbed trialWithDeadLetters;

    private @Nullable Expectation expected;
    private boolean isOver;

    /**
     * @param patienceMs the longest wait for an application that is not idle
     * @param ignored the places, and the fields as {@code place.path}, that the test leaves out
     */
    public ReplaySequence(ReplayDriver driver, Time time, long patienceMs, Set<String> ignored) {
        this.driver = driver;
        this.time = time;
        this.learned = new LearnedWaits(patienceMs);
        this.ignored = ignored;
    }

    @Override
    public Optional<TrialLoop.Run> next() {
        if (trialWithDeadLetters != null) {
            driver.openFor(trialWithDeadLetters.outcome().deadLetters().otherInput());
            return Optional.of(new Replay(Optional.empty(), any -> Set.of()));
        }
        int runs = undisturbed.size();
        fault = isOver || runs < FIRST_RUNS.size() || isRecheck ? Optional.empty() : driver.nextFault();
        isOver |= runs >= FIRST_RUNS.size() && fault.isEmpty() && trials.isEmpty();
        if (isOver) {
            return Optional.empty();
        }
        driver.open(runs < FIRST_RUNS.size() ? FIRST_RUNS.get(runs) : Pace.AT_ONCE, fault);
        return Optional.of(
                new Replay(fault, fault.isPresent() ? this::differencesWorthAWait : this::newlyVaryingTargets));
    }

    private final class Replay extends OneReplay {
        Replay(Optional<Fault> own, Function<Outcome, Set<String>> awaited) {
            super(driver, time, learned, own, awaited, undisturbed.isEmpty());
        }

        @Override
        void onEnd(Ending ending) {
            closeRun(ending);
        }

        @Override
        public void abandon(NotRestarted failure) {
            if (fault.isEmpty() || trialWithDeadLetters != null) {
                throw failure;
            }
            Outcome outcome = driver.close().outcome();
            String why = "it does not start again: " + failure.getMessage();
            addTrial(trialOf(outcome.withUnseen(Guarantees.APPLICATION, why), Ending.UNFINISHED));
        }
    }

    private void closeRun(Ending ending) {
        ReplayDriver.End end = driver.close();
        if (trialWithDeadLetters != null) {
            ofParts.put(trialWithDeadLetters.outcome().deadLetters().otherInput(), end.outcome());
            addTrial(trialOf(trialWithDeadLetters.outcome(), trialWithDeadLetters.ending()));
        } else if (fault.isEmpty()) {
            undisturbed.add(end.outcome());
            expected = Expectation.of(driver.original(), undisturbed, ignored);
            isOver = (undisturbed.size() > FIRST_RUNS.size() && !isRecheck) || hasNothingToCompare(expected);
            isRecheck = false;
        } else if (end.wasInjected()) {
            addTrial(trialOf(end.outcome(), ending));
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
                && !outcome.deadLetters().equals(undisturbed.get(0).deadLetters());
    }

    private void addTrial(Disturbed trial) {
        trialWithDeadLetters =
                hasDeadLetters(trial.outcome()) && trial.ofOtherInput().isEmpty() ? trial : null;
        if (trialWithDeadLetters == null) {
            trials.add(trial);
            List<Difference> differences = differencesOf(trial.outcome()).toList();
            isRecheck = rechecked.addAll(differences.stream()
                    .filter(one -> one.form() == Difference.Form.OTHER_VALUE)
                    .map(Difference::target)
                    .filter(target -> expected != null && expected.hasCountedKey(target))
                    .toList());
            if (trial.ending() != Ending.UNFINISHED) {
                differences.stream().map(this::resultOf).forEach(proven::add);
            }
        }
    }

    private boolean hasNothingToCompare(Expectation known) {
        return undisturbed.size() == FIRST_RUNS.size() && known.targets().isEmpty();
    }

    /** Returns the places in which an undisturbed run is the first to differ. */
    private Set<String> newlyVaryingTargets(Outcome outcome) {
        List<Outcome> all =
                Stream.concat(undisturbed.stream(), Stream.of(outcome)).toList();
        return Expectation.of(driver.original(), all, ignored).unrepeatable().keySet().stream()
                .filter(target -> expected == null || !expected.unrepeatable().containsKey(target))
                .map(Target::toString)
                .collect(Collectors.toSet());
    }

    /** Returns the differences that would give a place a worse guarantee, unless later writes mend them. */
    private Set<String> differencesWorthAWait(Outcome outcome) {
        return differencesOf(outcome)
                .filter(one -> one.mayHeal() && !proven.contains(resultOf(one)))
                .map(one -> resultOf(one).toString())
                .collect(Collectors.toSet());
    }

    private Stream<Difference> differencesOf(Outcome outcome) {
        return Stream.ofNullable(expected)
                .flatMap(known -> trialOf(outcome, Ending.FINISHED).differencesFrom(known).stream());
    }

    private List<Object> resultOf(Difference difference) {
        return List.of(difference.target(), difference.guarantee(), fault.map(Fault::kind));
    }

    /** Returns the runs that have ended so far; nothing before the two that each comparison needs. */
    public Optional<ReplayHistory> history() {
        return undisturbed.size() < FIRST_RUNS.size()
                ? Optional.empty()
                : Optional.of(new ReplayHistory(driver.original(), List.copyOf(undisturbed), List.copyOf(trials)));
    }
}
