package io.tidemark.chaos.internal.replay.loop;

import static io.tidemark.chaos.internal.replay.loop.LearnedWaits.COMMIT_MS;
import static io.tidemark.chaos.internal.replay.loop.LearnedWaits.LULL_MS;
import static io.tidemark.chaos.internal.replay.loop.LearnedWaits.MOMENT_MS;

import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Ending;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.replay.loop.Awaited.Pending;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Consumer;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Decision;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Facts;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Stage;
import io.tidemark.chaos.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One replay, from the start of the application to its end. {@link TrialLoop} calls its methods. After the last portion of the input, it
 * gathers the facts for {@link EndOfReplay}, and does what that decides.
 */
abstract class OneReplay implements TrialLoop.Run {
    /** The first run lets a silent application work for this long before it runs the timers, to tell their writes from the others. */
    private static final long BEFORE_FIRST_TIMER_MS = 3_000;

    final Purpose purpose;
    final ApplicationView view;
    private final ReplayDriver driver;
    private final Time time;
    private final LearnedWaits learned;
    private final LongWaits longWaits;
    private final Optional<String> faultKind;
    private final boolean isFirst;
    private final ProgressTimer progress;
    private final TimerRounds timers;
    private final OutputWatch output;
    private boolean hasMoreInput = true;
    private boolean hasFaultEnded;
    private boolean hasRestarted;
    private boolean hasNeededRestart;
    private boolean hasSlowTimer;
    private Optional<LongWaits.Wait> longWait = Optional.empty();
    private @Nullable Outcome beforeTimers;
    private @Nullable Doubt doubt;
    private @Nullable Stall stall;
    private boolean hasHadFurtherRecord;
    private boolean hasLaggedAtFurtherRecord;
    private long deliveriesAtRestart;
    private long inputMs;
    private long waitedMs;

    /** What sets a replay apart from the others. */
    enum Purpose {
        /** Finds out how late the application writes, and what it leaves uncommitted. */
        FIRST,
        USUAL,
        /** Has no fault, but lasts as long as a trial did, and ends with a restart. */
        CONTROL,
        /** Has no fault and other input, so it does not know what is missing. */
        OTHER_INPUT,
        /** Repeats a fault, and sends the further record when the application has stalled. */
        FURTHER_RECORD
    }

    /**
     * A restart that has delivered uncommitted input again, which the application may have given up.
     *
     * @param outcome that from before the restart
     * @param pollsOn true if the application was asking for further records
     */
    record Doubt(Outcome outcome, boolean pollsOn) {}

    /**
     * What a running application has lacked, with its input committed, when it was restarted.
     *
     * @param hasHadPatience false if it has had only the brief wait
     */
    record Stall(Outcome outcome, Set<Target> lacking, boolean hasHadPatience) {}

    OneReplay(
            ReplayDriver driver,
            Time time,
            LearnedWaits learned,
            LongWaits longWaits,
            Optional<Fault> fault,
            Purpose purpose) {
        this.driver = driver;
        this.time = time;
        this.learned = learned;
        this.longWaits = longWaits;
        this.faultKind = fault.map(Fault::kind);
        this.purpose = purpose;
        this.isFirst = purpose == Purpose.FIRST;
        this.view = driver.view();
        this.progress = new ProgressTimer(time, learned.lastingBacklog);
        this.timers = new TimerRounds(view, time, progress, learned.longestTimerMs);
        this.output = new OutputWatch(driver, time, progress, this::awaitedIn);
    }

    /** Returns what is worth a wait in an outcome. */
    abstract Awaited awaitedIn(Outcome outcome);

    /** Returns how long a run without a fault lasts at least. */
    abstract long leastMs();

    /** Gets the result of the run, unless it must be repeated with fewer timers. */
    abstract void onEnd(Ending ending);

    Optional<Doubt> doubt() {
        return Optional.ofNullable(doubt);
    }

    /** Returns the stall, if its restart has brought what a place lacked. */
    Optional<Stall> endedStall() {
        return Optional.ofNullable(stall)
                .filter(before -> !lackingIn(output.missing).containsAll(before.lacking()));
    }

    /** Returns true if the further record has come while input was uncommitted. */
    boolean hasLaggedAtFurtherRecord() {
        return hasLaggedAtFurtherRecord;
    }

    /** Returns the outcome when the application had first become quiet. */
    Optional<Outcome> beforeTimers() {
        return Optional.ofNullable(beforeTimers);
    }

    /** Returns an outcome in which the tables have the surplus again that a job has corrected. */
    Outcome uncorrected(Outcome last) {
        return output.withSurplus(last);
    }

    boolean hasFaultEnded() {
        return hasFaultEnded;
    }

    boolean hasRestarted() {
        return hasRestarted;
    }

    /** Returns true if its restart has made the application read its input again. */
    boolean hasReadInputAgain() {
        return hasRestarted && view.deliveries() > deliveriesAtRestart;
    }

    /** Returns the time from the input to the last change of what is missing. */
    long lastChangeMs() {
        return output.changedMs - inputMs;
    }

    /** Returns how long it, or a trial in an equal state, has waited in vain for what is missing. */
    long waitedMs() {
        return waitedMs;
    }

    /** Returns true if a timer has written, and that may have been one which no replay would have met in real time. */
    boolean haveSlowTimersWritten() {
        return hasSlowTimer && timers.haveWritten();
    }

    /** Returns the silence without its beginning, which may have the last requests of the work. */
    long idleMs() {
        return progress.silenceMs() - LULL_MS / 2;
    }

    boolean haveTimersWritten() {
        return timers.haveWritten();
    }

    /** The application may first have to finish the records of earlier tests. */
    @Override
    public void begin() {
        progress.reset();
        if (!time.until(Duration.ofMillis(learned.patienceMs), () -> {
            progress.onStatus(driver.look());
            return progress.isCaughtUp() || progress.silenceMs() >= COMMIT_MS;
        })) {
            throw new CannotReplay("the application has not asked for records within " + learned.patienceMs / 1000
                    + " s of its start. Its log should say why");
        }
        driver.begin();
        inputMs = time.nowMs();
        hasSlowTimer = isFirst && view.hasTimerBeyond(learned.watchMs());
    }

    @Override
    public void send() {
        hasMoreInput = driver.sendAndHasMore();
    }

    @Override
    public boolean hasMoreInput() {
        return hasMoreInput;
    }

    @Override
    public ApplicationWait.End awaitOr(BooleanSupplier condition) {
        beginWait();
        if (hasMoreInput) {
            time.until(Duration.ofMillis(learned.patienceMs), () -> condition.getAsBoolean() || isReadyForPortion());
        } else {
            time.until(() -> condition.getAsBoolean() || isOver());
        }
        return ApplicationWait.End.FINISHED;
    }

    private void beginWait() {
        progress.reset();
        timers.reset();
        output.reset();
    }

    @Override
    public boolean isFaultDue() {
        return progress.status().hasFaultBegun() && !hasFaultEnded;
    }

    @Override
    public void endFault() {
        hasFaultEnded = true;
        driver.endFault(() ->
                progress.isCaughtUp(driver.look()) && awaitedIn(driver.read()).isEmpty());
    }

    @Override
    public void close(ApplicationWait.End end) {
        if (isFirst && timers.neverRest()) {
            learned.runFewerTimers();
            driver.close();
        } else if (hasInputLeft()) {
            onEnd(Ending.UNFINISHED);
        } else if (output.missing.pending() == Pending.UNFINISHED_ROW
                && (longWait.filter(LongWaits.Wait::keptQuerying).isPresent()
                        || view.hasTimerBeyond(learned.patienceMs))) {
            onEnd(Ending.WAITING);
        } else {
            learn();
            onEnd(
                    hasNeededRestart || (hasFaultEnded && hasRestarted && output.missing.isEmpty())
                            ? Ending.RESTARTED
                            : Ending.FINISHED);
        }
    }

    private void learn() {
        if (faultKind.isEmpty() && (isFirst || purpose == Purpose.USUAL)) {
            learned.tailMs = Math.max(learned.tailMs, progress.tailMs());
            if (isFirst) {
                learned.hasOwnPoller |= view.hasQueriedBesideTimersWithin(idleMs());
                learned.lastingBacklog.addAll(progress.status().backlog());
            } else {
                learned.durationMs = Math.max(learned.durationMs, progress.durationMs());
            }
        }
    }

    /** What the first replay leaves uncommitted is the application's normal state. */
    private boolean hasInputLeft() {
        return !progress.isCaughtUp() && !isFirst;
    }

    /** Nothing is missing before a portion of the input, so it follows a quiet time. */
    private boolean isReadyForPortion() {
        progress.onStatus(driver.look());
        if (isFirst) {
            // It must see all that a portion leads to, or it would take that for further input. A slower timer, such as
            // an expiry, has
            // hardly come between the records of the test.
            timers.limitTo(Math.min(learned.longestTimerMs, view.testDurationMs()));
            timers.advance(false, true);
        }
        // After a fault the next portion waits a moment, or a rebalance could drop it together with the earlier ones.
        long quietMs = hasFaultEnded ? MOMENT_MS : progress.isCaughtUp() ? learned.quietMs() : LULL_MS;
        return Math.min(progress.silenceMs(), time.nowMs() - timers.busyMs) >= quietMs;
    }

    /** Looks at the application after the last portion, and does what is due. */
    private boolean isOver() {
        boolean wasCaughtUp = progress.isCaughtUp();
        progress.onStatus(driver.look());
        // The look that sees the last commit reads nothing, so that a slow reading falls into the quiet time.
        boolean reads = !isFaultDue()
                && !(hasInputLeft() && progress.elapsedMs() < LULL_MS)
                && wasCaughtUp == progress.isCaughtUp()
                && output.isDue();
        if (reads) {
            output.read(timers.haveWritten());
            // A slow reading is no silence of the application.
            progress.onStatus(driver.look());
        }
        progress.leaveOutLongGap();
        if (isFaultDue() || !output.hasRead()) {
            return false;
        }
        runTimers();
        return reads && act(facts()) == Decision.END;
    }

    private void runTimers() {
        // A slow timer must not overtake input that only a fault has delayed.
        timers.limitTo(
                hasInputLeft() && hasFaultEnded
                        ? Math.min(learned.longestTimerMs, learned.watchMs())
                        : learned.longestTimerMs);
        long dueMs = isFirst && beforeTimers == null ? BEFORE_FIRST_TIMER_MS : hasInputLeft() ? LULL_MS : MOMENT_MS;
        boolean isDue = progress.silenceMs() >= dueMs || (beforeTimers != null && !hasInputLeft());
        // A timer could correct a surplus before that has lasted long enough to count.
        if (isDue && (!isCommitted() || output.keepSurplus(learned.quietMs()))) {
            beforeTimers = Objects.requireNonNullElse(beforeTimers, output.outcome());
            boolean lacksOutput = !output.missing.isOnlySurplus();
            if (lacksOutput) {
                timers.repeatAfter(learned.briefMs(), hasFaultEnded);
            }
            timers.advance(lacksOutput, isFirst || lacksOutput);
        }
    }

    /** After a fault, an application that commits no offsets cannot tell that it has finished, unless it has only repeated itself. */
    private boolean isCommitted() {
        return progress.isCaughtUp()
                && (!hasFaultEnded || progress.status().backlog().isEmpty() || output.missing.isOnlyRepeated());
    }

    private Facts facts() {
        boolean areTimersIdle = timers.areDone() && output.readMs - timers.busyMs >= learned.quietMs();
        long silenceMs = areTimersIdle ? progress.silenceUntilMs(output.readMs) : 0;
        Consumer consumer = view.hasFetchedWithin(progress.silenceMs() / 2)
                ? Consumer.POLLS
                : view.hasConsumer() ? Consumer.IS_BUSY : Consumer.IS_GONE;
        longWait = hasFaultEnded && silenceMs >= learned.briefMs()
                ? longWaits.in(stateOf(consumer), progress.sinceRequestMs() < idleMs())
                : Optional.empty();
        // The requests of the test's own run are unknown. It may have waited for one from a timer, which has
        // another phase now.
        long leastMs = isFirst ? Math.min(view.testDurationMs(), learned.patienceMs) + learned.watchMs() : leastMs();
        boolean awaitsRecord = purpose == Purpose.FURTHER_RECORD && !hasHadFurtherRecord;
        return new Facts(
                purpose,
                !hasFaultEnded ? Stage.WITHOUT_FAULT : awaitsRecord ? Stage.BEFORE_FURTHER_RECORD : Stage.AFTER_FAULT,
                hasRestarted,
                isCommitted(),
                output.missing,
                consumer,
                isFirst ? driver.hasKnownSteps() : longWait.isPresent(),
                progress.elapsedMs() < leastMs,
                silenceMs,
                progress.stallMs());
    }

    private LongWaits.State stateOf(Consumer consumer) {
        // What a consumer with uncommitted input does next may depend on its memory, and so on the fault.
        Object input = isCommitted()
                ? ""
                : List.of(
                        progress.status().backlog(),
                        hasRestarted,
                        output.missing.isEmpty() || consumer == Consumer.POLLS ? Optional.empty() : faultKind);
        return new LongWaits.State(output.outcome(), List.of(output.kinds(), input, purpose));
    }

    private Decision act(Facts now) {
        Decision decision = EndOfReplay.decide(now, learned);
        if (decision == Decision.SEND_FURTHER_RECORD) {
            hasLaggedAtFurtherRecord = !progress.status().backlog().isEmpty();
            hasHadFurtherRecord = true;
            driver.sendFurtherRecord();
            beginWait();
        } else if (decision != Decision.WAIT && hasFaultEnded) {
            noteWait(now);
        }
        if (decision == Decision.RESTART) {
            restart(now);
        }
        return decision;
    }

    private void noteWait(Facts now) {
        if (now.stallMs() >= learned.limitMs()) {
            boolean keptQuerying = progress.sinceRequestMs() < now.stallMs() - learned.briefMs() / 2;
            longWait = Optional.of(new LongWaits.Wait(stateOf(now.consumer()), keptQuerying));
            longWaits.add(longWait.get());
        }
        if (!now.isCommitted() || !now.missing().isEmpty()) {
            waitedMs = longWait.isPresent() ? learned.limitMs() : waitedMs + now.stallMs();
        }
    }

    private void restart(Facts now) {
        if (hasFaultEnded
                && now.consumer() != Consumer.IS_GONE
                && !now.missing().isEmpty()) {
            if (now.isCommitted()) {
                stall = new Stall(output.outcome(), lackingIn(now.missing()), longWait.isPresent());
            } else {
                doubt = new Doubt(output.outcome(), now.consumer() == Consumer.POLLS);
            }
        }
        hasNeededRestart = hasFaultEnded && !progress.isCaughtUp();
        hasRestarted = true;
        deliveriesAtRestart = view.deliveries();
        driver.restart();
        beginWait();
    }

    private static Set<Target> lackingIn(Awaited missing) {
        return missing.differences().stream()
                .filter(one -> one.mayHeal() && one.form() != Difference.Form.REPEATED)
                .map(Difference::target)
                .collect(Collectors.toSet());
    }
}
