package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.FaultPlayer;
import io.tidemark.backend.Capability;
import io.tidemark.broker.time.Threads;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.chaos.schedule.Schedule.Step;
import io.tidemark.chaos.schedule.ScheduleResult.PlayedStep;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays one schedule in a thread of its own. It is a service of the cluster, so it ends with the cluster and appears in
 * the evidence. Thread-safe.
 */
final class BackgroundPlayer implements FaultPlayer {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundPlayer.class);
    private static final Duration LOOK = Duration.ofMillis(2);

    private final Cluster cluster;

    /** A {@code Chaos} of the player's own, so that the player and the test do not heal each other's faults. */
    private final Chaos chaos;

    private final Schedule schedule;
    private final Map<String, BooleanSupplier> conditions;
    private final Optional<String> randomCall;
    private final TrafficHits hits;
    private final Queue<Step> timed = new ConcurrentLinkedQueue<>();
    private final Queue<Step> waiting = new ConcurrentLinkedQueue<>();
    private final Queue<Step> begun = new ConcurrentLinkedQueue<>();
    private final Queue<PlayedStep> done = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> firstSteps = new CompletableFuture<>();
    private final Thread thread = new Thread(this::run, "tidemark-background-faults");
    private volatile boolean isStopped;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable AssertionError untriggered;

    /** Only the player's thread uses this time. It is moved forward by the time that playing an entry takes. */
    private long startNanos;

    /** @param randomCall the call that draws the same faults; empty if the test has given the schedule */
    BackgroundPlayer(
            Cluster cluster, Schedule schedule, Map<String, BooleanSupplier> conditions, Optional<String> randomCall) {
        this.cluster = cluster;
        this.chaos = Chaos.on(cluster);
        this.schedule = schedule;
        this.conditions = Map.copyOf(conditions);
        this.randomCall = randomCall;
        this.hits = new TrafficHits(cluster);
        schedule.steps().forEach(step -> (step.condition().isEmpty() ? timed : waiting).add(step));
    }

    /** Starts the thread, and waits for the entries at 0 ms. Returns false if one has failed. */
    boolean start() {
        thread.setDaemon(true);
        thread.start();
        return firstSteps.join();
    }

    private void run() {
        try {
            startNanos = SystemTime.nanos();
            playUpTo(0);
            firstSteps.complete(true);
            Wait.withoutLimit("the end of the test").every(LOOK).until(() -> {
                playUpTo(SystemTime.since(startNanos).toMillis());
                waiting.removeIf(
                        step -> !isStopped && Player.condition(step, conditions).getAsBoolean() && play(step));
                return isStopped;
            });
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            firstSteps.complete(false);
            healOwnFaults();
        }
    }

    private void playUpTo(long timeMs) {
        while (!timed.isEmpty() && timed.element().atMs() <= timeMs && play(timed.element())) {
            timed.remove();
        }
    }

    /** Returns false if the player was stopped before it had its turn. */
    private boolean play(Step step) {
        long beforeNanos = SystemTime.nanos();
        AtomicBoolean isInTime = new AtomicBoolean();
        try {
            ClusterInternals.inTurn(cluster, () -> {
                isInTime.set(!isStopped);
                if (isInTime.get() && !isLeftOut(step)) {
                    begun.add(step);
                    long sinceMs = TimeUnit.NANOSECONDS.toMillis(beforeNanos - startNanos);
                    done.add(hits.watch(step, () -> Player.play(step, cluster, chaos, sinceMs)));
                }
            });
        } catch (RuntimeException e) {
            throw new ClusterException("Entry [" + step + "] failed: " + e.getMessage(), e);
        }
        startNanos += SystemTime.nanos() - beforeNanos;
        return isInTime.get();
    }

    private boolean isLeftOut(Step step) {
        if (step.faultType() == FaultType.RESTART || step.faultType() == FaultType.RESUME) {
            // The clean-up after a test may have healed the cluster.
            return cluster.node(step.nodes().getFirst()).state() == NodeState.RUNNING;
        }
        return randomCall.isPresent()
                && step.faultType().isFault()
                && cluster.nodes().stream().anyMatch(node -> node.state() != NodeState.RUNNING);
    }

    private void healOwnFaults() {
        try {
            chaos.close();
        } catch (AssertionError e) {
            untriggered = e;
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            hits.onHealed();
        }
    }

    private void fail(Throwable cause) {
        // An entry cannot finish on a cluster that is being closed.
        if (!cluster.isClosed()) {
            LOG.error("The faults in the background have ended early", cause);
            cluster.warn(name(), "have failed, which is no mistake of the application: " + cause);
            failure = Objects.requireNonNullElse(failure, cause);
        }
    }

    long faultCount() {
        // A fault that needs no trigger, such as a stalled follower, counts even if it has affected nothing.
        return done.stream()
                .filter(played -> played.step().faultType().isFault()
                        && played.impossible().isEmpty())
                .filter(played ->
                        played.triggerCount() > 0 || isState(played.step().faultType()))
                .count();
    }

    private static boolean isState(FaultType type) {
        return type.severity() != FaultSeverity.PASSING && !type.isIncident();
    }

    long hitCount() {
        cluster.require(Capability.REQUEST_FAULTS);
        return hits.count();
    }

    Schedule toRepeat() {
        if (randomCall.isEmpty()) {
            return schedule;
        }
        List<Step> steps = new ArrayList<>(begun);
        if (!steps.isEmpty() && steps.getLast().faultType().isFault()) {
            // Each round of random faults ends with its heal.
            schedule.steps().stream()
                    .skip(schedule.steps().indexOf(steps.getLast()))
                    .filter(step -> step.faultType() == FaultType.HEAL)
                    .findFirst()
                    .ifPresent(steps::add);
        }
        return new Schedule(steps);
    }

    void requireNoFailure() {
        Throwable cause = failure;
        if (cause != null) {
            throw new ClusterException(
                    "The faults in the background have failed, so the test says nothing about the application: " + cause
                            + "\nThe schedule:\n" + toRepeat(),
                    cause);
        }
    }

    void requireTested() {
        AssertionError inVain = untriggered;
        if (inVain != null) {
            throw new AssertionError(inVain.getMessage() + "\nThe schedule:\n" + toRepeat());
        }
        List<Step> missed = Stream.concat(timed.stream(), waiting.stream())
                .filter(step -> !step.isMaybe() && step.faultType().isFault())
                .toList();
        if (faultCount() == 0 || !missed.isEmpty()) {
            throw new AssertionError("The test ended before "
                    + (faultCount() == 0 ? "any fault" : "the entry [" + missed.getFirst() + "]")
                    + " was played in the background, so it has not shown what it claims to show. Begin the schedule at 0 ms,"
                    + " or continue until BackgroundFaults.count() is high enough. A later entry that may not come needs maybe.\n"
                    + new ScheduleResult(List.copyOf(done))
                    + "The schedule:\n" + toRepeat());
        }
    }

    @Override
    public boolean isPlaying() {
        return thread.isAlive();
    }

    @Override
    public String name() {
        return "faults in the background";
    }

    @Override
    public String describe() {
        String hit = ClusterAccount.isKept(cluster) ? ", " + hits.count() + " of them hit traffic" : "";
        return faultCount() + " played" + hit + (failure != null ? ", then failed" : isStopped ? ", then ended" : "")
                + ". Repeat them with "
                + randomCall.map(call -> call + ", or with ").orElse("")
                + "BackgroundFaults.play(chaos, Schedule.parse(text)):\n"
                + toRepeat().toString().indent(2).stripTrailing();
    }

    /**
     * Stops the player without interrupting its thread, because an entry that stops halfway may leave a node that
     * cannot be healed.
     */
    @Override
    public void close() {
        isStopped = true;
        Threads.joinUninterruptibly(thread);
    }
}
