package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.instances.ScheduledTasks;
import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.replay.loop.ApplicationView;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Gives the loop what the requests and the scheduled tasks of the instances of one replay show. */
final class ObservedApplication implements ApplicationView {
    /** A client that lives has opened a new connection by then. */
    private static final Duration DISCONNECTED = Duration.ofSeconds(3);

    private final RunningCopy run;
    private final Burst burst;
    private final ScheduledTasks tasks;
    private List<Step> beforeTimers = List.of();

    ObservedApplication(RunningCopy run, Burst burst, ScheduledTasks tasks) {
        this.run = run;
        this.burst = burst;
        this.tasks = tasks;
    }

    private Stream<GroupActivity> consumers() {
        return run.instances.running().stream()
                .map(StartedInstance::instance)
                .filter(instance ->
                        !run.instances.isAway(instance) && !run.traffic.isDisconnected(instance, DISCONNECTED))
                // A consumer that has left its group is still running, unless it was closed.
                .filter(instance -> !run.traffic.of(instance).group().hasLeft()
                        || run.traffic.consumersClosedNanos(instance).isEmpty())
                .map(instance -> run.traffic.of(instance).group());
    }

    @Override
    public boolean hasConsumer() {
        return consumers().findAny().isPresent();
    }

    @Override
    public boolean hasFetchedWithin(long timeMs) {
        return consumers().anyMatch(group -> group.hasFetchedWithin(Duration.ofMillis(timeMs)));
    }

    @Override
    public boolean hasQueriedBesideTimersWithin(long timeMs) {
        return !SystemTime.hasPassed(Duration.ofMillis(timeMs), run.besideTimersNanos);
    }

    @Override
    public boolean polls(String table, long withinMs) {
        return run.services.polls(table, Duration.ofMillis(withinMs));
    }

    @Override
    public long deliveries() {
        return run.traffic.fetches();
    }

    @Override
    public boolean hasGotInputTwice() {
        return run.traffic.deliveries().hasRepeated();
    }

    @Override
    public long writes() {
        return run.services.writes();
    }

    @Override
    public Map<String, Long> writesTo(String table) {
        return run.services.writesTo(table);
    }

    @Override
    public boolean hasHiddenState() {
        return run.traffic.topics().written().keySet().stream()
                .anyMatch(topic -> run.traffic.topics().isInternal(topic) && topic.endsWith("-changelog"));
    }

    /** Returns the steps that the first replay of a single record has shown only when that was committed, and the timers were run. */
    List<Step> stepsOfTimers() {
        boolean isClear = burst.input().size() == 1
                && beforeTimers.stream().anyMatch(Step::isCommit)
                && run.traffic.fetches() == 1
                && tasks.hasTaskBeyond(0);
        return run.traffic.cycle(0).steps().stream()
                .filter(step -> isClear && !beforeTimers.contains(step))
                .toList();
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
    public long testDurationMs() {
        return TimeUnit.NANOSECONDS.toMillis(burst.end().nanos() - burst.first().nanos());
    }

    @Override
    public int inputRecords() {
        return burst.input().size();
    }
}
