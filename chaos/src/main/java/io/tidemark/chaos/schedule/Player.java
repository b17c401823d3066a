package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.DeclaredFault;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.chaos.schedule.Schedule.Step;
import io.tidemark.chaos.schedule.ScheduleResult.PlayedStep;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Plays one schedule once. */
record Player(
        Schedule schedule,
        Cluster cluster,
        Chaos chaos,
        Map<String, BooleanSupplier> conditions,
        Duration convergence) {
    private static final long LOOK_MS = 2;

    /** Refuses a schedule with an unknown node, zone or condition. */
    static void requirePlayable(Schedule schedule, Cluster cluster, Map<String, BooleanSupplier> conditions) {
        Set<Integer> coming = schedule.steps().stream()
                .filter(step -> step.faultType().addsNode())
                .flatMap(step -> step.nodes().stream())
                .collect(Collectors.toSet());
        for (Step step : schedule.steps()) {
            step.nodes().stream().filter(node -> !coming.contains(node)).forEach(cluster::node);
            if (step.faultType() == FaultType.LOSE_ZONE) {
                ClusterInternals.running(cluster)
                        .zones()
                        .nodesOf(step.arguments().getFirst());
            }
            if (!step.condition().isEmpty()) {
                condition(step, conditions);
            }
        }
    }

    ScheduleResult play() {
        requirePlayable(schedule, cluster, conditions);
        Deque<Step> timed = new ArrayDeque<>();
        List<Step> waiting = new ArrayList<>();
        List<PlayedStep> done = new ArrayList<>();
        schedule.steps().forEach(step -> (step.condition().isEmpty() ? timed : waiting).add(step));
        long startNanos = SystemTime.nanos();
        Deadline end = Deadline.after(convergence);
        BooleanSupplier playDueSteps = () -> {
            while (!timed.isEmpty() && timed.element().atMs() <= sinceMs(startNanos)) {
                done.add(act(timed.remove(), startNanos));
                end.restart();
            }
            waiting.removeIf(step -> condition(step, conditions).getAsBoolean() && done.add(act(step, startNanos)));
            cluster.requireNoHalt();
            if (timed.isEmpty() && end.hasPassed()) {
                waiting.removeIf(Step::isMaybe);
                if (!waiting.isEmpty()) {
                    throw new AssertionError(
                            "The conditions of some entries never held: " + waiting + ". The schedule:\n" + schedule);
                }
            }
            return timed.isEmpty() && waiting.isEmpty();
        };
        try {
            Wait.withoutLimit("the next entry")
                    .every(Duration.ofMillis(LOOK_MS))
                    .untilInterruptibly(playDueSteps);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted in the middle of a schedule", e);
        }
        heal();
        return new ScheduleResult(done);
    }

    static BooleanSupplier condition(Step step, Map<String, BooleanSupplier> conditions) {
        BooleanSupplier condition = conditions.get(step.condition());
        if (condition == null) {
            throw new IllegalArgumentException(
                    "Unknown condition [" + step.condition() + "] in the schedule; pass it to play(...)");
        }
        return condition;
    }

    private PlayedStep act(Step step, long startNanos) {
        long sinceMs = sinceMs(startNanos);
        try {
            return play(step, cluster, chaos, sinceMs);
        } catch (RuntimeException e) {
            throw new AssertionError(
                    "Entry [" + step + "] failed " + sinceMs + " ms after the start: " + e.getMessage()
                            + "\nThe schedule:\n" + schedule,
                    e);
        }
    }

    /** Plays one entry, and throws its exception unless it is optional. */
    static PlayedStep play(Step step, Cluster cluster, Chaos chaos, long sinceMs) {
        int before = chaos.declared().size();
        String impossible = "";
        try {
            step.faultType().act(new ActionContext(cluster, chaos, step.arguments()));
        } catch (RuntimeException e) {
            if (!step.isMaybe() || !isRefusal(step.faultType(), e)) {
                throw e;
            }
            impossible = String.valueOf(e.getMessage());
        }
        List<DeclaredFault> declared = chaos.declared();
        List<DeclaredFault> faults = declared.subList(Math.min(before, declared.size()), declared.size());
        if (step.isMaybe() && !faults.isEmpty()) {
            chaos.maybe();
        }
        return new PlayedStep(sinceMs, step, impossible, faults);
    }

    /**
     * Returns false if a fault that needs only a node in the right state, such as a kill, has failed for another
     * reason.
     */
    private static boolean isRefusal(FaultType type, RuntimeException e) {
        return type.mayMiss()
                || !type.isFault()
                || e instanceof IllegalStateException
                || e instanceof IllegalArgumentException;
    }

    private void heal() {
        long startNanos = SystemTime.nanos();
        try {
            chaos.heal();
            cluster.awaitHealthy(convergence);
        } catch (ClusterException e) {
            throw new AssertionError(
                    "The cluster has not recovered after the schedule. " + e.getMessage() + "\nThe schedule:\n"
                            + schedule,
                    e);
        }
        long tookMs = sinceMs(startNanos);
        if (tookMs > convergence.toMillis()) {
            throw new AssertionError("The cluster took " + tookMs + " ms to recover after the end of the schedule;"
                    + " expected at most " + convergence.toMillis() + " ms. The schedule:\n" + schedule);
        }
    }

    private static long sinceMs(long startNanos) {
        return SystemTime.since(startNanos).toMillis();
    }
}
