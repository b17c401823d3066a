package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.engine.NotRestarted;
import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Disturbed;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Ending;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.chaos.internal.replay.loop.Awaited.Pending;
import io.tidemark.chaos.internal.replay.loop.OneReplay.Purpose;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Further;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Pace;
import io.tidemark.chaos.internal.time.Time;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application twice without a fault, once for each fault, and once more without. The last run shows what has drifted
 * meanwhile, such as a date or a stub that counts. A trial can lead to further runs:
 *
 * <ul>
 *   <li>If it ends with dead letters, a run without their input records shows which effects belong to them.
 *   <li>If the application has polled on without a commit, a {@link DropCheck} follows.
 *   <li>If it is the first to lose or change something in a place, a control without a fault shows whether time or a restart does that too.
 *   <li>If it is the first to change a value in a place whose rows have keys from a counter, a run without a fault shows whether
 *       a counter, such as that of a stub, has equalled the key of a new row only by chance.
 * </ul>
 */
public final class ReplaySequence implements TrialLoop.RunSequence {
    private static final List<Pace> FIRST_RUNS = List.of(Pace.IN_PORTIONS, Pace.BY_PARTITION);
    private static final Outcome NO_EFFECT = Outcome.of(List.of(), List.of());

    private final ReplayDriver driver;
    private final Time time;
    private final LearnedWaits learned;
    private final Baseline baseline;
    private final PendingWork pending = new PendingWork(NO_EFFECT);
    private final LongWaits longWaits = new LongWaits();
    private final DropCheck drops;
    private final List<Disturbed> trials = new ArrayList<>();

    /** How long each fault's trial has waited for what it lacks. */
    private final Map<String, Long> waitedMs = new HashMap<>();

    /** The undisturbed runs of a part of the input, by the positions of its records. */
    private final Map<Set<Integer>, Outcome> ofParts = new HashMap<>(Map.of(Set.of(), NO_EFFECT));

    /** The places whose counted keys have had a further run. */
    private final Set<Target> rechecked = new HashSet<>();

    /** How long the longest control of each place has lasted. */
    private final Map<Target, Long> controlledMs = new HashMap<>();

    /** The fault of the last trial. */
    private Optional<Fault> fault = Optional.empty();

    /** A trial with dead letters that waits for the run of its other input. */
    private @Nullable Disturbed trialWithDeadLetters;

    private @Nullable Long dueControlMs;
    private @Nullable OneReplay lastTrial;
    private boolean isRepetitionDue;
    private boolean isDropCheckDue;
    private boolean isRecheck;
    private boolean isOver;

    /**
     * @param patienceMs the longest wait for something that is missing
     * @param ignored the places, and the fields as {@code place.path}, that the test leaves out
     */
    public ReplaySequence(ReplayDriver driver, Time time, long patienceMs, Set<String> ignored) {
        this.driver = driver;
        this.time = time;
        this.learned = new LearnedWaits(patienceMs);
        this.baseline = new Baseline(driver::original, ignored);
        this.drops = new DropCheck(ignored, baseline);
    }

    @Override
    public Optional<TrialLoop.Run> next() {
        if (trialWithDeadLetters != null) {
            driver.openFor(trialWithDeadLetters.outcome().deadLetters().otherInput());
            return Optional.of(new Replay(Optional.empty(), Purpose.OTHER_INPUT));
        }
        if (isRepetitionDue) {
            isRepetitionDue = false;
            driver.repeatFault();
            driver.open(Pace.AT_ONCE, fault);
            return Optional.of(new Replay(fault, Purpose.USUAL));
        }
        if (dueControlMs != null) {
            driver.open(Pace.AT_ONCE, Optional.empty());
            return Optional.of(new Replay(Optional.empty(), Purpose.CONTROL));
        }
        if (isDropCheckDue && drops.isPossible()) {
            return Optional.of(nextOfDropCheck());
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

    private Replay nextOfDropCheck() {
        if (drops.next() != Further.ON_REQUEST) {
            driver.openWith(drops.next(), Optional.empty());
            return new Replay(Optional.empty(), Purpose.OTHER_INPUT);
        }
        isDropCheckDue = false;
        driver.repeatFault();
        driver.openWith(Further.ON_REQUEST, fault);
        return new Replay(fault, Purpose.FURTHER_RECORD);
    }

    private final class Replay extends OneReplay {
        private final boolean hasFault;

        Replay(Optional<Fault> own, Purpose purpose) {
            super(driver, time, learned, longWaits, own, purpose);
            this.hasFault = own.isPresent();
        }

        @Override
        Awaited awaitedIn(Outcome outcome) {
            return switch (purpose) {
                case OTHER_INPUT -> Awaited.NOTHING;
                case FURTHER_RECORD -> drops.awaitedIn(outcome, view);
                case CONTROL -> leastMs() > 0 || hasRestarted() ? Awaited.NOTHING : baseline.awaitedIn(outcome, this);
                case FIRST, USUAL -> hasFault ? awaitedInTrial(outcome, view) : baseline.awaitedIn(outcome, this);
            };
        }

        @Override
        long leastMs() {
            return purpose == Purpose.CONTROL && dueControlMs != null ? dueControlMs : 0;
        }

        @Override
        void onEnd(Ending ending) {
            ReplayDriver.End end = driver.close();
            switch (purpose) {
                case OTHER_INPUT -> addOfOtherInput(end.outcome(), ending);
                case FURTHER_RECORD -> {
                    if (end.wasInjected() && hasLaggedAtFurtherRecord()) {
                        drops.addTrial(fault.orElseThrow(), end.outcome(), ending, doubt().isPresent());
                        waitedMs.merge(fault.orElseThrow().name(), waitedMs(), Math::max);
                    }
                }
                case CONTROL -> {
                    dueControlMs = null;
                    if (!hasReadInputAgain()) {
                        baseline.addControl(end.outcome());
                    }
                }
                case FIRST, USUAL -> {
                    if (!hasFault) {
                        addUndisturbed(end.outcome(), this);
                    } else if (end.wasInjected()) {
                        addTrial(trialOf(end.outcome(), ending), this);
                    }
                }
            }
        }

        @Override
        public void abandon(NotRestarted failure) {
            if (purpose == Purpose.CONTROL || purpose == Purpose.FURTHER_RECORD) {
                dueControlMs = null;
                driver.close();
            } else if (hasFault) {
                String why = "it does not start again: " + failure.getMessage();
                Outcome outcome = driver.close().outcome().withUnseen(Guarantees.APPLICATION, why);
                addTrial(trialOf(outcome, Ending.UNFINISHED), this);
            } else {
                throw failure;
            }
        }
    }

    private void addUndisturbed(Outcome outcome, OneReplay replay) {
        if (learned.longestTimerMs == learned.patienceMs && baseline.isOnlyTidiedUp(outcome, replay)) {
            learned.runFewerTimers();
            return;
        }
        baseline.add(outcome, replay);
        pending.onUndisturbed(outcome, replay.view, replay.idleMs());
        isOver = (baseline.runs().size() > FIRST_RUNS.size() && !isRecheck) || hasNothingToCompare();
        isRecheck = false;
    }

    private void addOfOtherInput(Outcome outcome, Ending ending) {
        Disturbed waiting = trialWithDeadLetters;
        if (waiting == null) {
            drops.addUndisturbed(outcome, ending);
            return;
        }
        trialWithDeadLetters = null;
        ofParts.put(waiting.outcome().deadLetters().otherInput(), outcome);
        // The trial has had only the brief wait, which is not enough for what the dead letters do not explain.
        isRepetitionDue = awaitedInTrial(waiting.outcome(), lastTrial().view).pending() != Pending.NOTHING;
        if (!isRepetitionDue) {
            keep(trialOf(waiting.outcome(), waiting.ending()));
        }
    }

    private void addTrial(Disturbed trial, OneReplay replay) {
        waitedMs.put(trial.fault().name(), replay.waitedMs());
        lastTrial = replay;
        replay.doubt().ifPresent(doubt -> {
            trials.add(trialOf(doubt.outcome(), Ending.UNDECIDED));
            isDropCheckDue = doubt.pollsOn() && driver.hasFurtherRecord();
        });
        if (lacksRunOfOtherInput(trial)) {
            trialWithDeadLetters = trial;
        } else {
            keep(trial);
        }
    }

    private OneReplay lastTrial() {
        return Objects.requireNonNull(lastTrial);
    }

    private void keep(Disturbed trial) {
        trials.add(trial);
        Expectation expected = baseline.expected().orElseThrow();
        // The first run has watched for this long.
        long neededMs =
                lastTrial().lastChangeMs() > learned.watchMs() ? lastTrial().lastChangeMs() : 0;
        for (Difference one : trial.differencesFrom(expected)) {
            isRecheck |= one.form() == Difference.Form.OTHER_VALUE
                    && expected.hasCountedKey(one.target())
                    && rechecked.add(one.target());
            if ((one.guarantee() == Guarantee.CHANGED || one.guarantee() == Guarantee.LOST)
                    && learned.lastingBacklog.isEmpty()
                    && neededMs > 2 * controlledMs.getOrDefault(one.target(), -1L)) {
                controlledMs.put(one.target(), neededMs);
                dueControlMs = neededMs;
            }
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

    private boolean lacksRunOfOtherInput(Disturbed trial) {
        return hasDeadLetters(trial.outcome()) && trial.ofOtherInput().isEmpty();
    }

    private boolean hasNothingToCompare() {
        return baseline.runs().size() == FIRST_RUNS.size()
                && baseline.expected().orElseThrow().targets().isEmpty();
    }

    private Awaited awaitedInTrial(Outcome outcome, ApplicationView view) {
        Expectation expected = baseline.expected().orElseThrow();
        Disturbed trial = trialOf(outcome, Ending.FINISHED);
        Awaited awaited = pending.in(outcome, trial.differencesFrom(expected), expected, view, learned.hasOwnPoller);
        return lacksRunOfOtherInput(trial) ? new Awaited(awaited.differences(), Pending.NOTHING) : awaited;
    }

    /** Returns the runs that have ended so far; nothing before the two that each comparison needs. */
    public Optional<ReplayHistory> history() {
        return baseline.runs().size() < FIRST_RUNS.size()
                ? Optional.empty()
                : Optional.of(new ReplayHistory(baseline.original(), baseline.runs(), List.copyOf(trials)));
    }

    /** Returns the topics of which only the last record of each key is compared. */
    public Set<Target> compacted() {
        return baseline.expected().map(Expectation::compacted).orElse(Set.of());
    }

    /** Returns the faults after which the application has committed past a record that it had given up. */
    public Set<String> droppingFaults() {
        return drops.droppingFaults();
    }

    /** Adds to the guarantees of the {@link #history} what the trials with a further record have shown, and how long each loss was awaited. */
    public Guarantees complete(Guarantees guarantees) {
        drops.addTo(guarantees);
        guarantees.findings().values().forEach(findings -> findings.replaceAll(this::withWait));
        return guarantees;
    }

    private Finding withWait(Finding finding) {
        Difference one = finding.difference();
        long seconds = Math.round(waitedMs.getOrDefault(finding.trial(), 0L) / 1e3);
        boolean wasAwaited =
                one.guarantee() == Guarantee.LOST || (one.mayHeal() && seconds >= learned.patienceMs / 1_000);
        return seconds == 0 || !wasAwaited
                ? finding
                : new Finding(
                        new Difference(
                                one.target(),
                                one.guarantee(),
                                one.form(),
                                one.text() + ". Tidemark has waited " + seconds + " s"),
                        finding.trial());
    }

    /** Turns the findings into doubts in the places that only a slow timer writes, and for which the test has not waited. */
    public void softenIncidental(Guarantees guarantees) {
        guarantees
                .findings()
                .values()
                .forEach(findings -> findings.replaceAll(
                        one -> baseline.isIncidental(one.difference()) ? one.asOnlyReported() : one));
    }
}
