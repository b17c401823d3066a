package io.tidemark.chaos.internal.numbered;

import io.tidemark.ClusterInternals;
import io.tidemark.chaos.internal.engine.instances.EndRule;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.LastErrors;
import io.tidemark.chaos.internal.engine.instances.StartedInstance;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.run.Program.Crash;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.chaos.internal.time.Time;
import io.tidemark.internal.observe.timeline.FaultLog;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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

    /** The gateway of the instance that meets only rebalances in this trial. */
    private volatile Optional<Object> survivor = Optional.empty();

    private long scriptNanos = NEVER;
    private long lookNanos = startNanos - Timing.REACTION.toNanos();
    private long notedNanos = startNanos;
    private boolean hasTrials;
    /** True if an instance has ended like a job, but a peer has shown that the application is none. */
    private boolean isService;
    /** Follows "has ended" in the report. */
    private String when = "";

    private enum Kind {
        /** An exception or an exit code shows a crash. */
        CRASHED,
        /** See {@link EndSigns#hasCaughtUp}. */
        CAUGHT_UP,
        /** See {@link EndSigns#hasDeadLoop}. Only the loop has ended, and the instance is running. */
        DEAD_LOOP,
        OTHER
    }

    /** @param isAlive see {@link EndSigns#isAlive} */
    private record End(
            int instance,
            long nanos,
            String when,
            String error,
            Kind kind,
            boolean isAlive,
            boolean isRestarted,
            boolean isAtDeployment) {}

    /** @param isLook false to spare the costly signs */
    private record Rule(InstanceEnds ends, boolean hasWork, boolean isLook) implements EndRule {
        @Override
        public boolean hasEnded(StartedInstance started) {
            return started.pipeline().hasEnded()
                    || (isLook && ends.signs.hasEnded(started) && ends.isRestartDue(started, hasWork));
        }

        @Override
        public boolean hasCaughtUp(StartedInstance started) {
            return ends.signs.hasCaughtUp(started);
        }

        @Override
        public boolean isInScript() {
            return ends.isInScript();
        }
    }

    InstanceEnds(Description test, Traffic traffic, Instances instances, RunOutput output) {
        this.test = test;
        this.traffic = traffic;
        this.instances = instances;
        this.output = output;
        this.errors = new LastErrors(instances);
        this.signs = new EndSigns(
                test,
                traffic,
                instances,
                errors,
                this::isInScript,
                () -> output.printedException().isPresent());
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
        compareJobsWithPeers(time);
        noteCrashes();
        onFault();
        hasTrials = true;
    }

    void beginTrial(String name) {
        when = " after [" + name + "]";
        survivor = Optional.empty();
    }

    /** Says that an instance meets only rebalances in this trial, so that its end is a question. Thread-safe. */
    void expectSurvival(Object gateway) {
        survivor = Optional.of(gateway);
    }

    private boolean isInScript() {
        return !hasTrials && mayHaveFaults();
    }

    private boolean mayHaveFaults() {
        return scriptNanos != NEVER || firstFaultNanos() != NEVER;
    }

    /**
     * Restarts the instances whose end is known.
     *
     * @param hasWork true if output is outstanding. A job that has caught up is restarted only then
     */
    void supervise(boolean hasWork) {
        boolean isLook = SystemTime.hasPassed(Timing.REACTION, lookNanos);
        if (isLook) {
            errors.watchThreads();
            instances.noteFirstConsumerThreads();
        }
        if (!hasTrials && SystemTime.hasPassed(Timeouts.QUIET, notedNanos)) {
            // Stack traces stop the JVM. Each trial takes them once more.
            instances.noteConsumerThreads();
            notedNanos = SystemTime.nanos();
        }
        instances.supervise(hasWork, new Rule(this, hasWork, isLook));
        lookNanos = isLook ? SystemTime.nanos() : lookNanos;
    }

    /** Before the first fault, most crashes are left to {@link #beginTrials}, so that an application which rejects its input is reported as that. */
    private boolean isRestartDue(StartedInstance started, boolean hasWork) {
        return mayHaveFaults()
                ? hasWork || instances.isDisturbed(started)
                : signs.hasPolled(started) && (instances.isDisconnected(started) || signs.hasCaughtUp(started));
    }

    /** Returns true if {@link #restartClosed} may restart an instance. */
    boolean mayHaveEnded() {
        return (mayHaveFaults() || !traffic.answeredOutputs().isEmpty())
                && instances.running().stream().anyMatch(signs::mayHaveEnded);
    }

    /** Restarts the instances whose clients stay closed while output is missing. Returns true if any was restarted meanwhile. */
    boolean restartClosed(Time time) {
        int restarts = instances.restarts();
        instances.running().forEach(started -> signs.awaitEnd(started, time));
        instances.supervise(true, new Rule(this, true, true));
        return instances.restarts() > restarts;
    }

    /**
     * Restarts each instance that has ended, except for jobs that have caught up, and each whose loop is dead. Returns true if any was
     * restarted meanwhile.
     */
    boolean restartAll(Time time) {
        int restarts = instances.restarts();
        List<StartedInstance> dead = noteDeadLoops(time);
        if (!dead.isEmpty()) {
            instances.restartSilent(dead::contains);
        }
        crashed(time).forEach(instances::restartEnded);
        return instances.restarts() > restarts;
    }

    private List<StartedInstance> noteDeadLoops(Time time) {
        List<StartedInstance> dead = instances.running().stream()
                .filter(started -> signs.hasDeadLoop(started, time))
                .toList();
        dead.forEach(started -> note(started, Kind.DEAD_LOOP, false));
        return dead;
    }

    /** An instance without a consumer only has to keep running, so nothing waits for its end. */
    private List<StartedInstance> crashed(Time time) {
        instances.running().stream().filter(signs::hasConsumer).forEach(started -> signs.awaitEnd(started, time));
        return instances.running().stream()
                .filter(started -> signs.hasEnded(started) && !signs.hasCaughtUp(started))
                .toList();
    }

    /** An instance without a known error may only be slow to start in a virtual thread. */
    private void awaitClarity(Time time) {
        time.until(
                test.patience(),
                () -> instances.running().stream()
                        .noneMatch(started ->
                                hasNeverBegun(started) && errors.of(started).isEmpty()));
    }

    /** One that uses a service may be a standby, which waits for a lock there. */
    private boolean hasNeverBegun(StartedInstance started) {
        return !instances.isJob()
                && signs.hasNeverBegun(started)
                && (!started.gateway().usesServices() || errors.of(started).isPresent());
    }

    /** Waits for the end of the peers of an instance that has ended like a job. A job does not run on when it has done its work. */
    private void compareJobsWithPeers(Time time) {
        Predicate<StartedInstance> hasEndedEarly =
                started -> signs.hasEnded(started) && signs.closedNanos(started).orElse(NEVER) < firstFaultNanos();
        List<StartedInstance> ended =
                instances.running().stream().filter(hasEndedEarly).toList();
        List<Integer> jobs = Stream.concat(
                        ended.stream().map(StartedInstance::instance),
                        ends.values().stream()
                                .filter(end -> end.kind() == Kind.CAUGHT_UP && end.nanos() < firstFaultNanos())
                                .map(End::instance))
                .toList();
        Predicate<StartedInstance> runsOn =
                started -> instances.peersOf(started.instance()).stream().anyMatch(jobs::contains)
                        && ends.values().stream().noneMatch(end -> end.instance() == started.instance())
                        && traffic.of(started.instance()).hasFetched()
                        && !started.pipeline().hasEnded()
                        && signs.closedNanos(started).isEmpty();
        time.until(test.patience(), () -> instances.running().stream().noneMatch(runsOn));
        // A rebalance may have taken all records from a job, which then still waits for its work.
        isService = instances.running().stream()
                .anyMatch(runsOn.and(started -> traffic.of(started.instance()).hasCommittedItsWork()));
        if (isService) {
            ended.stream().filter(instances.running()::contains).forEach(started -> note(started, false));
        }
    }

    /** Notes the ends that no restart has shown. Call it before the instances are stopped. */
    void finish(Time time) {
        noteDeadLoops(time);
        crashed(time).forEach(started -> note(started, false));
        noteCrashes();
        if (!hasTrials) {
            compareJobsWithPeers(time);
        }
    }

    /** A process that exits before its first output is started again by its pipeline. */
    private void noteCrashes() {
        instances.running().stream()
                .filter(started -> started.pipeline().crash().isPresent())
                .forEach(started -> note(started, true));
    }

    private void note(StartedInstance started, boolean isRestarted) {
        Kind unlessCrashed = signs.hasCaughtUp(started) ? Kind.CAUGHT_UP : Kind.OTHER;
        note(started, errors.fatalOf(started).isPresent() ? Kind.CRASHED : unlessCrashed, isRestarted);
    }

    private void note(StartedInstance started, Kind kind, boolean isRestarted) {
        Optional<Crash> fatal = errors.fatalOf(started);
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
                        kind,
                        kind == Kind.OTHER && signs.isAlive(started),
                        isRestarted,
                        kind != Kind.CAUGHT_UP && survivor.equals(Optional.of(started.gateway()))));
    }

    /** Returns the newest error of the running instances. */
    Optional<String> lastError() {
        return errors.last().or(output::printedException).map(output::hide);
    }

    /** A script without a fault that the cluster knows may have one of its own, such as a stopped database. */
    void report(Coverage coverage) {
        long faultNanos = firstFaultNanos() == NEVER ? scriptNanos : firstFaultNanos();
        // The restarts of a job cause rebalances, of which another instance may end.
        boolean isJob = !isService
                && ends.values().stream().anyMatch(end -> end.kind() == Kind.CAUGHT_UP && end.nanos() < faultNanos);
        Set<String> early = new LinkedHashSet<>();
        for (End end : ends.values()) {
            String instance = "instance " + end.instance();
            if (end.nanos() < faultNanos) {
                if (!isJob || end.kind() == Kind.CRASHED || end.kind() == Kind.DEAD_LOOP) {
                    early.add(instance + " has ended before the first fault. "
                            + (end.error().isEmpty() ? "Its log may say why" : "Its error was [" + end.error() + "]")
                            + ". Only a batch job that has caught up may end without a fault"
                            + (isService ? ", and a peer of this instance has run on" : ""));
                }
            } else if (end.kind() == Kind.DEAD_LOOP) {
                coverage.ask(questionAbout(end));
            } else if (end.isAtDeployment() && !isJob) {
                coverage.ask(new Question(
                        "an end of the application at a rebalance",
                        "Instance " + end.instance() + " has ended" + end.when()
                                + ", although its group only rebalanced. Each deployment can end it in this way. "
                                + (end.error().isEmpty() ? "No error was seen" : "Its error was [" + end.error() + "]"),
                        "Is it acceptable that a rebalance ends an instance, and does something restart it?"));
            } else {
                coverage.ended(
                        instance + " has ended" + end.when() + (end.isRestarted() ? ", and was restarted" : ""),
                        (end.isAlive()
                                        ? "It was still alive, but its consumer stayed closed. If that is a back-off,"
                                                + " raise patience(duration). "
                                        : "")
                                + (end.error().isEmpty() ? "No error was seen" : "Its error: " + end.error()));
            }
        }
        early.forEach(coverage::notShown);
    }

    private static Question questionAbout(End deadLoop) {
        return new Question(
                "a restart of an instance that no longer polls",
                "The loop of instance " + deadLoop.instance() + " has ended" + deadLoop.when()
                        + ", but its consumer has stayed open. "
                        + (deadLoop.error().isEmpty() ? "" : "Its last error was [" + deadLoop.error() + "]. ")
                        + "Close the consumer when the loop ends, or let Pipeline.hasEnded() return true",
                "Is it certain that something restarts an instance in this state?");
    }

    @Override
    public void close() {
        faultLog.hitWatchers().remove(watcher);
        errors.close();
    }
}
