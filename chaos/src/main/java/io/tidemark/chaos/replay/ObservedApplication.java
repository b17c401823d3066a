package io.tidemark.chaos.replay;

import io.tidemark.chaos.engine.instances.ScheduledTasks;
import io.tidemark.chaos.engine.traffic.Step;
import io.tidemark.chaos.engine.traffic.Timing;
import io.tidemark.chaos.judge.effects.Effect;
import io.tidemark.chaos.replay.loop.ApplicationView;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Gives the loop what the threads, the timers and the requests of the instances of one replay show. */
final class ObservedApplication implements ApplicationView {
    private final RunningCopy run;
    private final Burst burst;
    private final StoreChanges stores;
    private final ScheduledTasks tasks;
    private final ThreadWatch threads;
    private final Duration patience;
    private final Set<String> earlierWrites;
    private final Supplier<List<PartitionState>> lagging;
    private final List<ProducerRecord<byte[], byte[]>> copies = new ArrayList<>();
    private @Nullable Long restNanos;
    private long restingAt;
    private List<Step> beforeTimers = List.of();

    /**
     * @param earlierWrites the statements that have changed something in earlier replays
     * @param lagging returns the partitions with uncommitted records
     */
    ObservedApplication(
            RunningCopy run,
            Burst burst,
            ReplayEnvironment environment,
            Set<String> earlierWrites,
            Supplier<List<PartitionState>> lagging,
            StoreChanges stores) {
        this.stores = stores;
        this.run = run;
        this.burst = burst;
        this.tasks = environment.tasks();
        this.patience = environment.patience();
        this.earlierWrites = earlierWrites;
        this.lagging = lagging;
        this.threads = new ThreadWatch(run.instances, tasks);
    }

    void beforeInput() {
        threads.beforeInput();
    }

    @Override
    public boolean shows(Sign sign) {
        return switch (sign) {
            case RESTS -> rests() && !run.services.awaitsResponse();
            case HAS_OTHER_TIMER -> threads.hasTimer() || tasks.hasSlowTask(patience.toMillis());
            case IN_LONG_WAIT -> threads.isConsumerInLongWait();
            case COMMITS_BY_TIMER ->
                IntStream.range(0, run.instances.stages())
                        .anyMatch(stage -> run.traffic.cycle(stage).commitsPeriodically());
        };
    }

    @Override
    public boolean hasFetchedWithin(long timeMs) {
        return run.instances.running().stream()
                .anyMatch(started -> !run.instances.hasLostItsConsumers(started)
                        && run.traffic.of(started.instance()).group().hasFetchedWithin(Duration.ofMillis(timeMs)));
    }

    @Override
    public boolean isConsumerPausing() {
        return threads.isConsumerPausing();
    }

    private boolean rests() {
        return threads.rest() && !tasks.hasSlowTask(patience.toMillis());
    }

    /** Gives the timers the runs that they would have in an outage of this length. Returns true when they have had them. */
    boolean runTimersFor(Duration outage) {
        LongUnaryOperator runs = periodMs -> outage.toMillis() / periodMs;
        tasks.startNext(runs, Duration.ZERO);
        return tasks.haveRun(runs) && !tasks.hasSlowTask(outage.toMillis()) && !threads.hasTimer();
    }

    /** Returns true if the application has stayed at rest for longer than a consumer needs to fetch a record again. */
    boolean hasGivenUp() {
        if (restNanos == null || restingAt != run.traffic.fetches() || !rests()) {
            restNanos = SystemTime.nanos();
            restingAt = run.traffic.fetches();
        }
        return SystemTime.hasPassed(Timing.MOMENT.multipliedBy(3), restNanos);
    }

    /** Returns the steps that the first replay of a single record has shown only when that was committed, and the timers were run. */
    List<Step> stepsOfTimers() {
        boolean isClear = burst.input().size() == 1
                && beforeTimers.stream().anyMatch(Step::isCommit)
                && run.traffic.fetches() == 1
                && shows(Sign.RESTS);
        return run.traffic.cycle(0).steps().stream()
                .filter(step -> isClear && !beforeTimers.contains(step))
                .toList();
    }

    void onFault() {
        tasks.resetRuns();
    }

    @Override
    public long writes() {
        return run.services.writes();
    }

    @Override
    public Polling pollingOf(Set<String> tables, long withinMs) {
        List<Effect> rows = stores.changes().stream()
                .filter(table -> tables.contains(table.name()))
                .flatMap(table -> table.effects().stream())
                .toList();
        return ServiceActivity.pollingOf(
                tables,
                polls(withinMs).stream()
                        .map(poll -> ServiceActivity.withoutCounters(poll, rows))
                        .collect(Collectors.toSet()),
                earlierWrites.isEmpty() ? run.services.changing() : earlierWrites);
    }

    @Override
    public Set<String> polls(long withinMs) {
        return run.services.polls(withinMs);
    }

    @Override
    public boolean hasTimerBeyond(long periodMs) {
        return tasks.hasTaskBeyond(periodMs);
    }

    @Override
    public void countTimerRuns(long longestPeriodMs) {
        tasks.limitTo(longestPeriodMs);
        tasks.resetRuns();
    }

    @Override
    public TimerState runTimer(int runs, long pauseMs) {
        if (beforeTimers.isEmpty()) {
            beforeTimers = run.traffic.cycle(0).steps();
        }
        if (tasks.startNext(periodMs -> runs, Duration.ofMillis(pauseMs))) {
            return TimerState.STARTED;
        }
        return tasks.haveRun(periodMs -> runs) ? TimerState.ALL_HAVE_RUN : TimerState.PENDING;
    }

    @Override
    public void sendUncommittedAgain(Copy copy) {
        if (copies.isEmpty()) {
            for (PartitionState partition : lagging.get()) {
                run.logs.of(partition).stream()
                        .filter(record -> record.offset() >= run.startOf(partition))
                        .forEach(record ->
                                copies.add(RunningCopy.copyOf(partition.topic(), partition.partition(), record)));
            }
        }
        run.sendRecords(
                copies.stream().map(record -> VariedRecords.of(record, copy)).toList());
    }

    @Override
    public boolean canVary(Copy copy) {
        return copies.stream().anyMatch(record -> VariedRecords.differs(record, copy));
    }

    @Override
    public Map<String, Long> requestCounts() {
        Map<String, Long> counts = new HashMap<>(run.services.counts());
        counts.putAll(run.traffic.topics().written());
        return counts;
    }

    @Override
    public Map<String, Long> requestVolumes() {
        Map<String, Long> volumes = new HashMap<>(run.services.volumes());
        run.written()
                .forEach(one -> volumes.merge(
                        one.partition().topic(),
                        (long) Objects.requireNonNullElse(one.record().value(), new byte[0]).length,
                        Long::sum));
        return volumes;
    }

    @Override
    public long testDurationMs() {
        return TimeUnit.NANOSECONDS.toMillis(burst.end().nanos() - burst.first().nanos());
    }

    @Override
    public int inputRecords() {
        return burst.input().size();
    }
}
