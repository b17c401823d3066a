package io.tidemark.chaos.judge.replay;

import io.tidemark.chaos.judge.exact.Outcome;
import io.tidemark.chaos.judge.exact.ReplayHistory.Fault;
import io.tidemark.chaos.judge.loop.Stage;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.TopicTraffic;
import io.tidemark.chaos.judge.observe.Traffic;
import io.tidemark.chaos.judge.recover.Look;
import io.tidemark.chaos.judge.replay.OwnRecords.Sent;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.errors.ClusterException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Replays one burst of input on copies of the cluster. */
final class ReplayStage implements Stage {
    /** Asking the coordinators takes time, so a look repeats the last backlog within this time unless something has happened. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(40);

    final Trials trials;
    private final Setting setting;
    private final Burst burst;
    private final ClusterCopies copies;
    private final Outcomes outcomes;
    private final Tables tables;
    private final Lag lag = new Lag();
    private @Nullable Run run;
    private Optional<Traffic> lastTraffic = Optional.empty();
    private Optional<Outcome> original = Optional.empty();
    private Deque<List<Sent>> portions = new ArrayDeque<>();
    private Set<String> backlog = Set.of();
    private boolean isUndisturbed;
    private boolean isFirst = true;
    private int firstCall;
    private long lookNanos;
    private long work;

    /** @param isRepetition tells from the steps whether an earlier test has caused the same */
    ReplayStage(Setting setting, Burst burst, ClusterCopies copies, Tables tables, Predicate<Object> isRepetition) {
        this.setting = setting;
        this.burst = burst;
        this.copies = copies;
        this.tables = tables;
        this.outcomes = new Outcomes(setting.cluster().services().all(), setting.stores(), burst);
        this.trials = new Trials(burst, setting.factories().size(), isRepetition, this::send);
    }

    /** The application reads none of the records of the burst. */
    static final class NoInput extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private Run run() {
        return Objects.requireNonNull(run);
    }

    @Override
    public Outcome original() {
        return original.orElseGet(() -> outcomes.ofOwnRun(tables));
    }

    @Override
    public Optional<Fault> nextFault() {
        return trials.next(lastTraffic.orElseThrow());
    }

    @Override
    public void open(Pace pace, Optional<Fault> fault) {
        isUndisturbed = fault.isEmpty();
        portions = trials.splitsInput() ? burst.firstAndRest() : burst.portions(pace);
        open(fault.map(Fault::name).orElse("without a fault"));
    }

    @Override
    public void openFor(Set<Integer> input) {
        isUndisturbed = false;
        portions = new ArrayDeque<>(
                List.of(input.stream().sorted().map(burst.input()::get).toList()));
        open("without the input of the dead letters");
    }

    private void open(String name) {
        setting.output().beginLog(name);
        outcomes.forgetRecords();
        tables.restore(burst.start().stores());
        Run opened = new Run(copies.open(), lastTraffic, setting.patience(), setting.guard());
        run = opened;
        lastTraffic = Optional.of(opened.traffic);
        work = -1;
        List<Integer> first = setting.factories().stream()
                .map(factory -> opened.instances.add(trials.needsPeer() ? 2 : 1, new Restarts(factory, opened, tables)))
                .toList();
        tables.follow(opened.traffic);
        try {
            first.forEach(opened.instances::start);
        } finally {
            // A request that the guard has refused is the cause of any failure.
            setting.guard().check();
        }
    }

    @Override
    public Look look() {
        Run now = run();
        now.copy.requireNoHalt();
        setting.guard().check();
        now.instances.supervise(!backlog.isEmpty());
        Traffic traffic = now.traffic;
        long done = traffic.fetches()
                + traffic.topics().written().values().stream()
                        .mapToLong(Long::longValue)
                        .sum()
                + traffic.journal().advances()
                + traffic.services().callCount();
        if (done != work || SystemTime.hasPassed(BETWEEN_LOOKS, lookNanos)) {
            backlog = backlogOf(now);
            lookNanos = SystemTime.nanos();
        }
        work = done;
        trials.onLook(traffic);
        boolean isReady = now.instances.running().stream()
                        .anyMatch(life -> traffic.of(life.instance()).group().hasPolled())
                && traffic.groups().areStable(now.instances::isAway, true);
        return new Look(
                isReady, trials.hasBegun(), backlog, work, traffic.services().exchanges());
    }

    private Set<String> backlogOf(Run now) {
        try {
            return lag.of(
                    now, burst.topics().isEmpty() ? Set.of(burst.first().topic()) : burst.topics(), isUndisturbed);
        } catch (ClusterException e) {
            return Set.of("a coordinator is away");
        }
    }

    @Override
    public void begin() {
        Run now = run();
        setting.guard().beforeInput();
        tables.begin(burst.start().stores(), now.traffic.fetches() > 0);
        now.beginOutcome();
        firstCall = now.traffic.services().callCount();
        trials.begin(now);
    }

    @Override
    public boolean send() {
        if (!isFirst && portions.isEmpty()) {
            // The fault has asked for the last portion already.
            return false;
        }
        if (portions.size() == 1 && trials.awaitsFirstCommit()) {
            return true;
        }
        List<Sent> portion = isFirst ? burst.discover(this::isInput) : portions.removeFirst();
        if (burst.input().isEmpty()) {
            throw new NoInput();
        }
        if (isFirst) {
            setting.stores().onInput(burst.texts());
        }
        run().send(portion);
        trials.onInput();
        work = -1;
        return isFirst ? burst.hasCandidates() : !portions.isEmpty();
    }

    /** Returns true if the application reads a topic, and has not written it. */
    boolean isInput(String topic) {
        TopicTraffic topics = lastTraffic.orElseThrow().topics();
        return topics.isRead(topic)
                && !topics.isInternal(topic)
                && !topics.written().containsKey(topic);
    }

    @Override
    public void endFault(BooleanSupplier isAllOut) {
        trials.endFault(run(), isAllOut);
        work = -1;
    }

    @Override
    public void restart() {
        run().instances.restartAll();
        work = -1;
    }

    @Override
    public Outcome read() {
        return outcomes.of(run(), tables.changes(), firstCall, isUndisturbed);
    }

    @Override
    public End close() {
        Run now = run();
        boolean wasInjected = trials.end(now);
        now.instances.stopAll();
        now.traffic.gateways().requireAlive();
        setting.guard().check();
        now.waits.until(Timing.MOMENT, () -> now.logs.partitions().stream()
                .allMatch(partition -> partition.highWatermark().equals(partition.lastStableOffset())));
        Outcome outcome = outcomes.of(now, tables.finalChanges(), firstCall, isUndisturbed);
        if (isFirst) {
            isFirst = false;
            burst.settle(this::isInput);
            original = Optional.of(outcomes.ofOwnRun(tables, outcome));
        }
        abandon();
        return new End(outcome, wasInjected);
    }

    /** Returns what the comparison with the own run has assumed. */
    Set<String> reliedOn() {
        return outcomes.reliedOn();
    }

    /** Ends the run that is open, if there is one. */
    void abandon() {
        Run open = run;
        run = null;
        if (open != null) {
            open.close();
            if (!open.hasOutcome()) {
                tables.abandonStart(burst.start().stores());
            }
        }
    }
}
