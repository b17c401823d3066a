package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.engine.NotRestarted;
import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Disturbed;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Ending;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.replay.loop.Awaited.Pending;
import io.tidemark.chaos.internal.replay.loop.OneReplay.Purpose;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Further;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Pace;
import io.tidemark.chaos.internal.time.Time;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application twice without a fault, and once for each fault. A trial can lead to further runs:
 *
 * <ul>
 *   <li>If it ends with dead letters, a run without their input records shows which effects belong to them.
 *   <li>If the application has polled on without a commit, a {@link DropCheck} follows.
 *   <li>If a restart after the brief wait has brought missing output, the fault is tried again with the whole patience.
 *   <li>If it differs, a run without a fault shows what has drifted meanwhile, such as a date or a stub that counts. After a loss or a
 *       change, that run is a control, which also shows what time or a restart does.
 *   <li>If its fault never comes, it is a run without a fault. If it then differs, it counts as one, and the fault is tried again.
 *   <li>If it shows harm, the {@link HarmCheck} repeats one fault for each mistake after that run.
 * </ul>
 *
 * The last two usually wait until all faults were tried, so that one run and one repetition serve many trials. If a store
 * {@linkplain ReplayDriver#keepsLastRun keeps what the last run writes}, that run has no fault.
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
    private final HarmCheck harm;

    /** How long each fault's trial has waited for what it lacks. */
    private final Map<String, Long> waitedMs = new HashMap<>();

    /** The undisturbed runs of a part of the input, by the positions of its records. */
    private final Map<Set<Integer>, Outcome> ofParts = new HashMap<>(Map.of(Set.of(), NO_EFFECT));

    private HarmCheck.@Nullable Try lastTry;

    /** A trial with dead letters that waits for the run of its other input. */
    private @Nullable Disturbed trialWithDeadLetters;

    private @Nullable OneReplay lastTrial;
    private long controlMs;
    private boolean isRepetitionDue;
    private boolean isDropCheckDue;
    private boolean hasHadAllFaults;
    private boolean isLastRunUndisturbed;

    /** Is false once a restart without a fault has failed, or has made the application read its input again. */
    private boolean mayControl = true;

    /**
     * @param patienceMs the longest wait for something that is missing
     * @param ignored the places, and the fields as {@code place.path}, that the test leaves out
     */
    public ReplaySequence(ReplayDriver driver, Time time, long patienceMs, Set<String> ignored) {
        this.driver = driver;
        this.time = time;
        this.learned = new LearnedWaits(patienceMs);
        this.baseline = new Baseline(driver::original, driver.hasInputOfTest(), ignored);
        this.drops = new DropCheck(ignored, baseline);
        this.harm = new HarmCheck(baseline, ignored);
    }

    @Override
    public Optional<TrialLoop.Run> next() {
        if (trialWithDeadLetters != null) {
            driver.openFor(trialWithDeadLetters.outcome().deadLetters().otherInput());
            return Optional.of(new Replay(Optional.empty(), Purpose.OTHER_INPUT));
        }
        if (isRepetitionDue) {
            isRepetitionDue = false;
            return Optional.of(open(Pace.AT_ONCE, Optional.of(lastTry().fault), Purpose.USUAL));
        }
        if (isDropCheckDue && drops.isPossible()) {
            return Optional.of(nextOfDropCheck());
        }
        int runs = baseline.runs().size();
        if (runs < FIRST_RUNS.size()) {
            return Optional.of(
                    open(FIRST_RUNS.get(runs), Optional.empty(), baseline.isEmpty() ? Purpose.FIRST : Purpose.USUAL));
        }
        return hasNothingToCompare() ? Optional.empty() : nextOfFaults();
    }

    private Optional<TrialLoop.Run> nextOfFaults() {
        Optional<HarmCheck.Try> due = hasHadAllFaults || mustConfirmAtOnce() ? harm.toRepeat(driver) : Optional.empty();
        if (due.isPresent()) {
            return Optional.of(nextToConfirm(due.get()));
        }
        if (hasHadAllFaults) {
            return harm.lacksLastRun() || (driver.keepsLastRun() && !isLastRunUndisturbed)
                    ? Optional.of(open(Pace.AT_ONCE, Optional.empty(), Purpose.USUAL))
                    : Optional.empty();
        }
        Optional<Fault> fault = driver.nextFault();
        hasHadAllFaults = fault.isEmpty();
        return fault.isEmpty() ? nextOfFaults() : Optional.of(openTry(fault.get()));
    }

    /** A time limit could end the replays first, and a drift that has cost one trial the patience could cost each further one as much. */
    private boolean mustConfirmAtOnce() {
        return lastTry != null
                && (driver.hasTimeLimit()
                        || waitedMs.getOrDefault(lastTry.fault.name(), 0L) >= learned.patienceMs
                        || harm.mayHaveMovedCounter(lastTry));
    }

    private Replay nextToConfirm(HarmCheck.Try shown) {
        if (mayControl && learned.lastingBacklog.isEmpty() && shown.lacksControl()) {
            controlMs = shown.lastedMs;
            return open(Pace.AT_ONCE, Optional.empty(), Purpose.CONTROL);
        }
        if (!shown.hasRunAfter) {
            return open(Pace.AT_ONCE, Optional.empty(), Purpose.USUAL);
        }
        driver.confirm(shown.fault);
        return openTry(shown.fault);
    }

    private Replay openTry(Fault fault) {
        lastTry = harm.begin(fault);
        return open(Pace.AT_ONCE, Optional.of(fault), Purpose.USUAL);
    }

    private Replay open(Pace pace, Optional<Fault> fault, Purpose purpose) {
        driver.open(pace, fault);
        return new Replay(fault, purpose);
    }

    private Replay nextOfDropCheck() {
        if (drops.next() != Further.ON_REQUEST) {
            driver.openWith(drops.next(), Optional.empty());
            return new Replay(Optional.empty(), Purpose.OTHER_INPUT);
        }
        isDropCheckDue = false;
        driver.openWith(Further.ON_REQUEST, Optional.of(lastTry().fault));
        return new Replay(Optional.of(lastTry().fault), Purpose.FURTHER_RECORD);
    }

    private final class Replay extends OneReplay {
        private final boolean hasFault;

        Replay(Optional<Fault> own, Purpose purpose) {
            super(driver, time, learned, longWaits, own, purpose);
            this.hasFault = own.isPresent();
            isLastRunUndisturbed = !hasFault && (purpose == Purpose.FIRST || purpose == Purpose.USUAL);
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
            return purpose == Purpose.CONTROL ? controlMs : 0;
        }

        @Override
        void onEnd(Ending ending) {
            boolean hasMissedFault =
                    hasFault && !hasFaultEnded() && !driver.look().hasFaultBegun();
            ReplayDriver.End end = driver.close();
            switch (purpose) {
                case OTHER_INPUT -> addOfOtherInput(end.outcome(), ending);
                case FURTHER_RECORD -> {
                    if (end.wasInjected() && hasLaggedAtFurtherRecord()) {
                        HarmCheck.Try last = lastTry();
                        last.dropped.addAll(drops.addTrial(last.fault, end.outcome(), ending, doubt().isPresent()));
                        waitedMs.merge(last.fault.name(), waitedMs(), Math::max);
                    }
                }
                case CONTROL -> {
                    mayControl = !hasReadInputAgain();
                    if (mayControl) {
                        baseline.addControl(end.outcome());
                        harm.onUndisturbed(controlMs);
                    }
                }
                case FIRST, USUAL -> {
                    if (!hasFault) {
                        addUndisturbed(end.outcome(), this);
                    } else if (end.wasInjected()) {
                        addTrial(trialOf(uncorrected(end.outcome()), ending), this);
                    } else if (hasMissedFault
                            && !baseline.newlyVarying(end.outcome()).isEmpty()) {
                        addUndisturbed(end.outcome(), this);
                        isRepetitionDue = true;
                    }
                }
            }
        }

        @Override
        public void abandon(NotRestarted failure) {
            if (purpose == Purpose.CONTROL || purpose == Purpose.FURTHER_RECORD) {
                mayControl = false;
                driver.close();
            } else if (hasFault) {
                String why = "it does not start again: " + failure.getMessage();
                Outcome outcome = driver.close().outcome().withUnseen(Guarantees.APPLICATION, why);
                addTrial(trialOf(outcome, Ending.NOT_STARTED), this);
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
        harm.onUndisturbed(-1);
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
        Optional<OneReplay.Stall> stall = replay.endedStall();
        if (stall.filter(one -> !one.hasHadPatience()).isPresent() && !learned.hasHiddenWork) {
            // The output might have come by itself, after a longer pause.
            learned.hasHiddenWork = true;
            isRepetitionDue = true;
            return;
        }
        stall.ifPresent(one -> lastTry().trials.add(trialOf(one.outcome(), Ending.STALLED)));
        waitedMs.merge(trial.fault().name(), replay.waitedMs(), Math::max);
        lastTrial = replay;
        replay.doubt().ifPresent(doubt -> {
            lastTry().trials.add(trialOf(doubt.outcome(), Ending.UNDECIDED));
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

    private HarmCheck.Try lastTry() {
        return Objects.requireNonNull(lastTry);
    }

    private void keep(Disturbed trial) {
        lastTry().trials.add(trial);
        // The first run has watched for this long.
        lastTry().lastedMs =
                lastTrial().lastChangeMs() > learned.watchMs() ? lastTrial().lastChangeMs() : 0;
    }

    private Disturbed trialOf(Outcome outcome, Ending ending) {
        return new Disturbed(
                lastTry().fault,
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
                && !outcome.deadLetters().equals(baseline.runs().getFirst().deadLetters());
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
                : Optional.of(new ReplayHistory(baseline.original(), baseline.runs(), harm.trials()));
    }

    /** Returns the topics of which only the last record of each key is compared. */
    public Set<Target> compacted() {
        return baseline.expected().map(Expectation::compacted).orElse(Set.of());
    }

    /** Returns the faults after which the application has committed past a record that it had given up. */
    public Set<String> droppingFaults() {
        return drops.droppingFaults();
    }

    /**
     * Adds to the guarantees of the {@link #history} the dropped records, which harm is confirmed, and how long each loss was awaited. What
     * only a slow timer writes from memory gets only doubts, unless the application writes nothing else.
     */
    public Guarantees complete(Guarantees guarantees) {
        drops.removeSettledDoubts(guarantees);
        harm.judge(guarantees);
        guarantees.replaceAll(this::withWait);
        if (guarantees.findings().size() > 1) {
            guarantees.replaceAll(one -> baseline.isIncidental(one.difference()) ? one.asOnlyReported() : one);
        }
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
                        one.followedBy(". Tidemark has waited " + seconds + " s"), finding.trial(), finding.proof());
    }
}
