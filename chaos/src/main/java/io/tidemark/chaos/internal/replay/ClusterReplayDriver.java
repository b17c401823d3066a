package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TopicTraffic;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.replay.loop.Noise;
import io.tidemark.chaos.internal.replay.loop.NoiseWatch;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver;
import io.tidemark.chaos.internal.stores.Checkpoint;
import io.tidemark.chaos.internal.stores.Preparation;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.errors.ClusterException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Replays one burst of input on copies of the cluster. Each replay calls {@link #open}, {@link #begin}, {@link #sendAndHasMore} for each portion,
 * and {@link #close}. {@link BurstFaults} chooses and injects the faults, and the {@link OutcomeReader} reads what the application has written.
 */
final class ClusterReplayDriver implements ReplayDriver {
    /** Asking the coordinators takes time, so a look repeats the last backlog within this time unless something has happened. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(40);

    /** After this time without progress, it asks less often. */
    private static final Duration IDLE = Duration.ofSeconds(2);

    final BurstFaults faults;
    private final ReplayEnvironment environment;
    private final Burst burst;
    private final ClusterCopies copies;
    private final OutcomeReader outcomes;
    private final StoreChanges storeChanges;
    private final UnproxiedWrites unproxied;
    private final Noise noise;
    private final NoiseWatch noiseWatch;
    private final Lag lag;
    private @Nullable RunningCopy run;
    private @Nullable ObservedApplication view;
    private Optional<Traffic> lastTraffic = Optional.empty();
    private final OwnOutcome own;
    private final OutcomeStart outcomeStart;
    private final EarlierWork earlierWork = new EarlierWork();
    private Optional<Outcome> firstOutcome = Optional.empty();
    private long beginNanos;
    private final Deque<List<ProducerRecord<byte[], byte[]>>> portions = new ArrayDeque<>();
    private Optional<FurtherRecord> further = Optional.empty();
    private boolean callsService;
    private Set<String> backlog = Set.of();
    private boolean isUndisturbed;
    private boolean isFirst = true;
    private int firstCall;
    private long lookNanos;
    private long watchNanos;
    private long workNanos;
    private long work;
    private long preparations;

    ClusterReplayDriver(
            ReplayEnvironment environment,
            Burst burst,
            ClusterCopies copies,
            StoreChanges storeChanges,
            Set<String> ignored,
            SharedSteps shared,
            UnproxiedWrites unproxied,
            Noise noise) {
        this.noise = noise;
        this.noiseWatch = new NoiseWatch(noise, environment.patience().toMillis());
        this.lag = new Lag(noise);
        this.unproxied = unproxied;
        this.environment = environment;
        this.burst = burst;
        this.copies = copies;
        this.storeChanges = storeChanges;
        this.outcomes = new OutcomeReader(environment.cluster().services().all(), environment.stores(), burst, noise);
        this.own = new OwnOutcome(burst, outcomes, storeChanges, ignored);
        this.outcomeStart = new OutcomeStart(burst, storeChanges);
        this.faults = new BurstFaults(burst, environment, shared, this::sendAndHasMore);
    }

    /** The application does not read the first record of the burst, or writes it by itself. */
    static final class NoInput extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The application has not found its stores as they were before the input. The burst must be replayed from its beginning. */
    static final class NotPrepared extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** @param isOver true if the application has had its chance to reach further tables */
    private void requirePrepared(boolean isOver) {
        environment.guard().check();
        Preparation stores = environment.guard().preparation();
        if (stores == Preparation.REPEAT || (isOver && stores == Preparation.REPEAT_AFTER_INPUT)) {
            throw new NotPrepared();
        }
    }

    private RunningCopy run() {
        return Objects.requireNonNull(run);
    }

    @Override
    public Outcome original() {
        return own.outcome();
    }

    @Override
    public boolean hasInputOfTest() {
        return burst.hasInputOfTest();
    }

    /** Returns true if the application was still getting records when the first replay had to end. */
    boolean neverFinishes() {
        return noise.includes(Noise.DELIVERIES) && noiseWatch.isChanging(Noise.DELIVERIES);
    }

    /** Returns the places that only work from before the input writes, which no fault can meet. */
    Set<Target> onlyOfEarlierWork() {
        return firstOutcome.map(earlierWork::onlyPlacesOf).orElse(Set.of());
    }

    /** Returns the outcome of the first replay, once that has ended. */
    Optional<Outcome> firstOutcome() {
        return firstOutcome;
    }

    @Override
    public Optional<Fault> nextFault() {
        return faults.next(lastTraffic.orElseThrow());
    }

    @Override
    public void open(Pace pace, Optional<Fault> fault) {
        faults.open(fault);
        Portions input = new Portions(burst.input());
        isUndisturbed = fault.isEmpty();
        open(
                nameOf(fault),
                (faults.splitsInput() ? input.firstAndRest() : input.at(pace))
                        .stream().map(ClusterReplayDriver::copiesOf).toList());
    }

    private static String nameOf(Optional<Fault> fault) {
        return fault.map(Fault::name).orElse("without a fault");
    }

    private static List<ProducerRecord<byte[], byte[]>> copiesOf(List<Sent> records) {
        return records.stream().map(Sent::copy).toList();
    }

    @Override
    public void openFor(Set<Integer> input) {
        isUndisturbed = false;
        open(
                "without the input of the dead letters",
                List.of(copiesOf(input.stream().sorted().map(burst.input()::get).toList())));
    }

    @Override
    public boolean hasFurtherRecord() {
        further = further.or(
                () -> FurtherRecord.choose(copiesOf(burst.input()), copiesOf(burst.otherInput()), !callsService));
        return further.isPresent();
    }

    @Override
    public void openWith(Further when, Optional<Fault> fault) {
        isUndisturbed = false;
        faults.open(fault);
        faults.beginAtFirstRecord();
        open(nameOf(fault) + ", with a further record", further.orElseThrow().portions(when));
    }

    @Override
    public void sendFurtherRecord() {
        run().send(List.of(further.orElseThrow().record()));
        work = -1;
    }

    @Override
    public boolean hasKnownSteps() {
        return faults.hasKnownSteps(run().traffic);
    }

    private void open(String name, List<List<ProducerRecord<byte[], byte[]>>> input) {
        portions.clear();
        portions.addAll(input);
        open(name, burst.start().stores(), copies::open);
    }

    private void open(String name, Checkpoint stores, Supplier<Cluster> copy) {
        environment.limits().requireTime();
        environment.tasks().close();
        environment.output().beginLog(name);
        outcomes.forgetRecords();
        environment.stores().restore(stores);
        RunningCopy opened = new RunningCopy(copy.get(), lastTraffic, environment, noise);
        run = opened;
        view = new ObservedApplication(opened, burst, environment.tasks());
        lastTraffic = Optional.of(opened.traffic);
        work = -1;
        List<Integer> first = environment.factories().stream()
                .map(factory -> opened.instances.add(
                        faults.needsPeer() ? 2 : 1, new RestartingFactory(factory, opened, storeChanges)))
                .toList();
        storeChanges.follow(opened.traffic);
        first.forEach(opened.instances::start);
        noiseWatch.onInput(nowMs());
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(SystemTime.nanos());
    }

    @Override
    public ObservedApplication view() {
        return Objects.requireNonNull(view);
    }

    @Override
    public void confirm(Fault fault) {
        faults.confirm(fault);
    }

    @Override
    public int rankOf(Fault fault, Difference harm) {
        return faults.rankOf(fault.name(), harm);
    }

    @Override
    public boolean keepsLastRun() {
        return environment.stores().hasOwn();
    }

    @Override
    public boolean hasTimeLimit() {
        return environment.limits().hasLimit();
    }

    @Override
    public Status look() {
        environment.limits().requireTime();
        RunningCopy now = run();
        now.copy.requireNoHalt();
        requirePrepared(now.hasOutcome() && work >= 0 && backlog.isEmpty());
        // An application whose request waits for an undo is not idle.
        preparations += environment.guard().preparation() == Preparation.RUNNING ? 1 : 0;
        now.instances.supervise(!backlog.isEmpty());
        Traffic traffic = now.traffic;
        Map<Target, Long> counts = countsOf(traffic);
        if (isFirst) {
            noiseWatch.onLook(
                    counts, nowMs(), view().testDurationMs(), burst.input().size());
        }
        long done = preparations
                + counts.entrySet().stream()
                        .filter(count -> !noise.includes(count.getKey()))
                        .mapToLong(Map.Entry::getValue)
                        .sum();
        if (done != work) {
            lag.onWork();
        }
        workNanos = done == work ? workNanos : SystemTime.nanos();
        boolean isIdle = SystemTime.hasPassed(IDLE, workNanos);
        if (done != work || SystemTime.hasPassed(isIdle ? Timing.MOMENT : BETWEEN_LOOKS, lookNanos)) {
            backlog = backlogOf(now);
            lookNanos = SystemTime.nanos();
        }
        if (isIdle && now.hasOutcome() && SystemTime.hasPassed(IDLE, watchNanos)) {
            // An application that seems idle may be retrying past the proxy.
            unproxied.requireNoneOutsideRun();
            watchNanos = SystemTime.nanos();
        }
        work = done;
        faults.onLook(traffic);
        boolean isReady = now.instances.running().stream()
                        .anyMatch(started ->
                                traffic.of(started.instance()).group().hasPolled())
                && traffic.groups().areStable(now.instances::isAway, true);
        return new Status(
                isReady, faults.hasBegun(), backlog, work, traffic.services().exchanges());
    }

    /** Returns how often the application has written to each topic, has sent each kind of request, and has fetched or committed. */
    private static Map<Target, Long> countsOf(Traffic traffic) {
        Map<Target, Long> counts = new HashMap<>();
        counts.put(
                Noise.DELIVERIES, (long) traffic.fetches() + traffic.journal().advances());
        traffic.topics()
                .written()
                .forEach((topic, records) -> counts.merge(
                        traffic.topics().isInternal(topic) ? Noise.DELIVERIES : new Target(Target.Kind.TOPIC, topic),
                        records,
                        Long::sum));
        traffic.services()
                .callsFrom(0)
                .forEach(call -> counts.merge(new Target(Target.Kind.REQUESTS, call.name()), 1L, Long::sum));
        return counts;
    }

    private Set<String> backlogOf(RunningCopy now) {
        try {
            return lag.of(
                    now, burst.topics().isEmpty() ? Set.of(burst.first().topic()) : burst.topics(), isUndisturbed);
        } catch (ClusterException e) {
            return Set.of("a coordinator is away");
        }
    }

    @Override
    public void begin() {
        RunningCopy now = run();
        outcomeStart.awaitRest(now);
        environment.guard().beforeInput();
        requirePrepared(false);
        unproxied.beforeInput();
        firstCall = outcomeStart.begin(now);
        beginNanos = SystemTime.nanos();
        now.services.onInput();
        if (isUndisturbed) {
            environment.guard().onInputWithoutFault();
        }
        if (isFirst || outcomeStart.hasBegunWithWork(now)) {
            earlierWork.onInput(outcomes.of(now, storeChanges.changes(), firstCall, true));
        }
        faults.begin(now);
    }

    @Override
    public boolean sendAndHasMore() {
        if (!isFirst && portions.isEmpty()) {
            // The fault has asked for the last portion already.
            return false;
        }
        if (portions.size() == 1 && faults.awaitsFirstCommit()) {
            return true;
        }
        observeFirst();
        List<ProducerRecord<byte[], byte[]>> portion = isFirst ? copiesOf(burst.discover()) : portions.removeFirst();
        if (burst.input().isEmpty()) {
            throw new NoInput();
        }

        if (isFirst) {
            environment.tasks().suspend();
        }
        run().send(portion);
        faults.onInput();
        noiseWatch.onInput(nowMs());
        work = -1;
        return isFirst ? burst.hasCandidates() : !portions.isEmpty();
    }

    private void observeFirst() {
        if (isFirst) {
            TopicTraffic topics = run().traffic.topics();
            burst.observe(topic -> topics.isRead(topic) && !topics.isInternal(topic), run().written());
        }
    }

    @Override
    public void endFault(BooleanSupplier isAllOut) {
        faults.endFault(
                run(),
                isAllOut,
                () -> storeChanges.finalChanges().isEmpty()
                        && environment.stores().unread().isEmpty());
        work = -1;
    }

    @Override
    public void restart() {
        unproxied.requireNoneOutsideRun();
        run().instances.restartAll();
        work = -1;
    }

    @Override
    public Outcome read() {
        observeFirst();
        Outcome outcome = outcomes.of(run(), storeChanges.changes(), firstCall, isUndisturbed);
        if (isFirst) {
            own.onReading(outcome);
            noiseWatch.onReading(outcome);
        }
        return outcome;
    }

    @Override
    public End close() {
        RunningCopy now = run();
        boolean wasInjected = faults.end(now);
        if (isFirst) {
            faults.onTimerSteps(view().stepsOfTimers());
        }
        now.instances.stopAll();
        now.traffic.gateways().requireAlive();
        unproxied.requireNone();
        requirePrepared(true);
        now.waits.until(
                Timing.MOMENT,
                () -> now.logs.partitions().stream()
                        .allMatch(partition -> partition.highWatermark().equals(partition.lastStableOffset())));
        Outcome outcome = outcomes.of(now, storeChanges.finalChanges(), firstCall, isUndisturbed);
        environment.stores().requireNoOtherWriter();
        callsService |= !outcome.requests().isEmpty()
                || !outcome.unseen().keySet().stream().allMatch(noise::includes);
        observeFirst();
        abandon();
        if (isFirst) {
            noiseWatch.onEnd(outcome, storeChanges.writtenAtStart());
            isFirst = false;
            firstOutcome = Optional.of(outcome);
            own.settle(outcome);
            if (own.mayLackPendingWork()) {
                finishOwnRun(SystemTime.since(beginNanos));
            }
        }
        return new End(outcome, wasInjected);
    }

    /**
     * Lets an instance without input do what was left when the test went on, such as to empty an outbox. Its cluster is that of the
     * test's end, where no record is left to process.
     */
    private void finishOwnRun(Duration most) {
        Optional<Traffic> ofReplay = lastTraffic;
        lastTraffic = Optional.empty();
        open("without input, from the end of the burst", burst.end().stores(), copies::openAtEnd);
        RunningCopy now = run();
        unproxied.beforeInput();
        now.beginOutcome(true);
        view().countTimerRuns(environment.patience().toMillis());
        now.waits.until(most, () -> {
            look();
            view().runTimer(Burst.MOST_INPUT, Timing.REACTION.toMillis());
            burst.endWith(Optional.of(environment.stores().save()), now.written());
            return own.onNewEnd();
        });
        now.instances.stopAll();
        requirePrepared(true);
        abandon();
        burst.endWith(Optional.empty(), List.of());
        lastTraffic = ofReplay;
    }

    /** Runs replays. A request that the guard has held back is the cause of any failure of the application. */
    void lead(TrialLoop.RunSequence replays) {
        try {
            TrialLoop.run(replays);
        } catch (RuntimeException e) {
            if (run != null) {
                requirePrepared(true);
            }
            throw e;
        }
    }

    /** Returns what the comparison with the own run has assumed. */
    Set<String> reliedOn() {
        return outcomes.reliedOn();
    }

    /** Ends the run that is open, if there is one. */
    void abandon() {
        RunningCopy open = run;
        run = null;
        if (open != null) {
            open.close();
            environment.guard().onApplicationEnded();
        }
    }
}
