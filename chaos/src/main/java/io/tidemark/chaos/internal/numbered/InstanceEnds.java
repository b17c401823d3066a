package io.tidemark.chaos.internal.numbered;

import io.tidemark.ClusterInternals;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.LastErrors;
import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.run.Program.Crash;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.numbered.EndSigns.State;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.chaos.internal.time.Time;
import io.tidemark.internal.observe.timeline.FaultLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Restarts the instances of a verdict that have ended by themselves, and reports each end. One before the first fault fails the verdict,
 * unless it is that of a batch job. Used by one thread.
 */
final class InstanceEnds implements AutoCloseable {
    private static final long NEVER = Long.MAX_VALUE;

    private final Description test;
    private final Traffic traffic;
    private final Instances instances;
    private final RunOutput output;
    private final LastErrors errors;
    private final EndSigns signs;
    private final FaultLog faultLog;
    private final Runnable watcher = this::onFault;
    private final long startNanos = SystemTime.nanos();
    private final AtomicLong firstFaultNanos = new AtomicLong(NEVER);
    /** By the gateway of the instance, which is new at each start. */
    private final Map<Object, End> ends = new LinkedHashMap<>();

    private long scriptNanos = NEVER;
    private long lookNanos = startNanos - Timing.REACTION.toNanos();
    private long notedNanos = startNanos;
    private boolean hasTrials;
    /** Follows "has ended" in the report. */
    private String when = "";

    /**
     * @param isCertain true if an exception or an exit code shows a crash
     * @param hasCaughtUp see {@link EndSigns#hasCaughtUp}
     */
    private record End(
            int instance,
            long nanos,
            String when,
            String error,
            boolean isCertain,
            boolean hasCaughtUp,
            boolean isRestarted) {}

    InstanceEnds(Description test, Traffic traffic, Instances instances, RunOutput output) {
        this.test = test;
        this.traffic = traffic;
        this.instances = instances;
        this.output = output;
        this.errors = new LastErrors(instances);
        this.signs = new EndSigns(test, traffic, instances, errors);
        this.faultLog = ClusterInternals.running(test.cluster()).faultLog();
        instances.whenEnded(started -> note(started, true));
    }

    /** Begins to watch the instances, which have just started. */
    void begin() {
        faultLog.hitWatchers().add(watcher);
        errors.watchThreads();
    }

    /** Notes that a fault begins. Thread-safe. */
    void onFault() {
        firstFaultNanos.compareAndSet(NEVER, SystemTime.nanos());
    }

    private long firstFaultNanos() {
        return Math.min(
                firstFaultNanos.get(), faultLog.firstFaultSince(startNanos).orElse(NEVER));
    }

    void beginScript() {
        scriptNanos = SystemTime.nanos();
        when = " after a fault of the script";
    }

    /** Ends the time without faults, if the script has not. Each instance runs on return. */
    void beginTrials(Time time) {
        if (firstFaultNanos() == NEVER && scriptNanos != NEVER) {
            firstFaultNanos.set(scriptNanos);
        }
        awaitClarity(time);
        restartAll(time);
        instances.running().stream().filter(this::hasNeverBegun).forEach(instances::restartEnded);
        noteCrashes();
        onFault();
        hasTrials = true;
    }

    void beginTrial(String name) {
        when = " after [" + name + "]";
    }

    /**
     * Restarts the instances that have ended. Before the first fault that is left to {@link #beginTrials}, so that an application which
     * rejects its input is reported as that.
     *
     * @param hasWork true if output is outstanding. A job that has caught up is restarted only then
     */
    void supervise(boolean hasWork) {
        if (!SystemTime.hasPassed(Timing.REACTION, lookNanos)) {
            return;
        }
        errors.watchThreads();
        if (!hasTrials && SystemTime.hasPassed(Timeouts.QUIET, notedNanos)) {
            // Stack traces stop the JVM. Each trial takes them once more.
            instances.noteConsumerThreads();
            notedNanos = SystemTime.nanos();
        }
        boolean mayHaveFaults = scriptNanos != NEVER || firstFaultNanos() != NEVER;
        for (StartedInstance started : instances.running()) {
            boolean isDue = hasWork || (instances.isDisturbed(started) && !instances.isJob());
            if (mayHaveFaults
                    && isDue
                    && (signs.of(started) == State.ENDED || (!hasTrials && signs.hasClosedAllClients(started)))) {
                instances.restartEnded(started);
            }
        }
        lookNanos = SystemTime.nanos();
    }

    /** Restarts each instance that has ended, except for jobs that have caught up. Returns true if any was restarted meanwhile. */
    boolean restartAll(Time time) {
        int restarts = instances.restarts();
        crashed(time).forEach(instances::restartEnded);
        return instances.restarts() > restarts;
    }

    private List<StartedInstance> crashed(Time time) {
        time.until(test.patience(), () -> instances.running().stream()
                .noneMatch(started -> !instances.isJob() && signs.of(started) == State.UNCLEAR));
        return instances.running().stream()
                .filter(started -> signs.of(started) == State.ENDED && !hasCaughtUp(started))
                .toList();
    }

    /** An instance without a known error may only be slow to start in a virtual thread. */
    private void awaitClarity(Time time) {
        time.until(test.patience(), () -> instances.running().stream()
                .noneMatch(
                        started -> hasNeverBegun(started) && errors.of(started).isEmpty()));
    }

    /** One that uses a service may be a standby, which waits for a lock there. */
    private boolean hasNeverBegun(StartedInstance started) {
        return !instances.isJob()
                && signs.hasNeverBegun(started)
                && (!started.gateway().usesServices() || errors.of(started).isPresent());
    }

    private boolean hasCaughtUp(StartedInstance started) {
        return signs.hasCaughtUp(started, output.printedException().isPresent());
    }

    /** Notes the ends that no restart has shown. Call it before the instances are stopped. */
    void finish(Time time) {
        crashed(time).forEach(started -> note(started, false));
        noteCrashes();
    }

    /** A process that exits before its first output is started again by its pipeline. */
    private void noteCrashes() {
        instances.running().stream()
                .filter(started -> started.pipeline().crash().isPresent())
                .forEach(started -> note(started, true));
    }

    private void note(StartedInstance started, boolean isRestarted) {
        Optional<Crash> fatal = errors.fatalOf(started);
        boolean hasCaughtUp = hasCaughtUp(started);
        long nanos = LongStream.concat(
                        fatal.stream().mapToLong(Crash::nanos),
                        traffic.consumersClosedNanos(started.instance()).stream())
                .max()
                .orElseGet(SystemTime::nanos);
        String error = errors.of(started)
                .map(Crash::error)
                .or(() -> started.pipeline().isProcess() ? Optional.empty() : output.printedException())
                .map(output::hide)
                .orElse("");
        ends.putIfAbsent(
                started.gateway(),
                new End(
                        started.instance(),
                        started.pipeline().crash().map(Crash::nanos).orElse(nanos),
                        when,
                        error,
                        fatal.isPresent(),
                        hasCaughtUp,
                        isRestarted));
    }

    /** Returns the newest error of the running instances. */
    Optional<String> lastError() {
        return errors.last().or(output::printedException).map(output::hide);
    }

    /** A script without a fault that the cluster knows may have one of its own, such as a stopped database. */
    void report(Coverage coverage) {
        long faultNanos = firstFaultNanos() == NEVER ? scriptNanos : firstFaultNanos();
        // The restarts of a job cause rebalances, of which another instance may end.
        boolean isJob = ends.values().stream().anyMatch(end -> end.hasCaughtUp() && end.nanos() < faultNanos);
        for (End end : ends.values()) {
            String instance = "instance " + end.instance();
            if (end.nanos() >= faultNanos) {
                coverage.ended(
                        instance + " has ended" + end.when() + (end.isRestarted() ? ", and was restarted" : ""),
                        end.error().isEmpty() ? "No error was seen" : "Its error: " + end.error());
            } else if (end.isCertain() || (!end.hasCaughtUp() && !isJob)) {
                coverage.notShown(instance + " has ended before the first fault. "
                        + (end.error().isEmpty() ? "Its log may say why" : "Its error was [" + end.error() + "]")
                        + ". Only a batch job that has caught up may end without a fault");
            }
        }
    }

    @Override
    public void close() {
        faultLog.hitWatchers().remove(watcher);
        errors.close();
    }
}
