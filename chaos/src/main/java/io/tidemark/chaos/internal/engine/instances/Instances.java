package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.TimeLimit;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.internal.content.logged.LogTap;
import io.tidemark.internal.support.failures.Closing;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts, stops, kills and supervises the instances of the application. The test's thread and that of a fault may both use it;
 * each instance is locked while it starts or ends.
 */
public final class Instances implements AutoCloseable {
    /** The time to wait for a write of the instance to kill; after that it is killed at any moment. */
    private static final Duration AIM = Duration.ofMillis(200);
    /** A kill of the script happens at one of the first writes, this many. */
    private static final int MOST_WRITES_TO_PASS = 3;
    /** An application that replaces its clients by itself has begun to do so after this time. */
    private static final Duration DISCONNECTED = Duration.ofMillis(400);

    private static final int MOST_ENDS_WITHOUT_CAUSE = 20;

    /**
     * @param hasSink true if the last application writes to a sink
     * @param hasSource true if the first one reads no topic
     * @param allowsCrashes false if the test has left kills out
     */
    public record Setup(long seed, Duration patience, boolean hasSink, boolean hasSource, boolean allowsCrashes) {}

    private final Setup setup;
    private final List<Slot> slots = new CopyOnWriteArrayList<>();
    private final List<StartedInstance> startedInstances = new CopyOnWriteArrayList<>();
    private final Traffic traffic;
    private final SplittableRandom random;
    private final Consumer<String> note;
    private volatile TimeLimit limit = TimeLimit.NONE;
    private volatile boolean isShutDown;
    private Consumer<StartedInstance> beforeRestart = ended -> {};
    private boolean isSinkHidden;
    /** The instance whose traffic a fault may be holding; -1 for none. */
    private int target = -1;

    private int kills;
    private int killsAtWork;
    private int starts;
    private int restarts;

    private final AtomicInteger turn = new AtomicInteger();
    private int outputsAtLastEnd;
    /** True if an instance has ended by itself and went on with its work after a restart, as a job does. */
    private boolean isJob;

    private int endsWithoutCause;

    /** One instance over all its starts. */
    private static final class Slot {
        final int number;
        final int stage;
        final Program.Factory factory;
        volatile @Nullable StartedInstance running;
        volatile @Nullable StartedInstance last;
        /** True if it may have died of a disturbance since its start. */
        volatile boolean isDisturbed;
        /** True when its start has returned. */
        volatile boolean isStarted;

        volatile ConsumerThreads consumers = new ConsumerThreads();

        Slot(int number, int stage, Program.Factory factory) {
            this.number = number;
            this.stage = stage;
            this.factory = factory;
        }

        /** Ends the instance. Returns false if it is not running. */
        synchronized boolean end(Consumer<StartedInstance> how) {
            StartedInstance started = running;
            running = null;
            if (started != null) {
                how.accept(started);
            }
            return started != null;
        }
    }

    /** @param note receives the starts and ends of instances as text */
    public Instances(Setup setup, Traffic traffic, Consumer<String> note) {
        this.setup = setup;
        this.traffic = traffic;
        this.note = note;
        this.random = new SplittableRandom(setup.seed());
    }

    /** Lets the waits for the end of an instance end at a limit. */
    public void limitWaitsBy(TimeLimit ofRun) {
        limit = ofRun;
    }

    /** Sets what is told of an instance that has ended by itself, just before its restart. */
    public void whenEnded(Consumer<StartedInstance> listener) {
        beforeRestart = listener;
    }

    private Duration patience() {
        return limit.shorten(setup.patience());
    }

    /** Adds an application whose instances can do each other's work, and returns the number of the first one. */
    public synchronized int add(int instances, Program.Factory factory) {
        int stage = stages();
        IntStream.range(0, instances).forEach(i -> slots.add(new Slot(slots.size(), stage, factory)));
        return slots.size() - instances;
    }

    public int kills() {
        return kills;
    }

    /** Returns the number of kills that interrupted work in progress. */
    public int killsAtWork() {
        return killsAtWork;
    }

    public int starts() {
        return starts;
    }

    /** Returns how often a fault or the test has started an instance. */
    public int plannedStarts() {
        return starts - restarts;
    }

    /** Returns how often an instance was restarted because it had died. */
    public int restarts() {
        return restarts;
    }

    public int stages() {
        return slots.isEmpty() ? 0 : slots.getLast().stage + 1;
    }

    public List<Integer> instancesOf(int stage) {
        return slots.stream()
                .filter(slot -> slot.stage == stage)
                .map(slot -> slot.number)
                .toList();
    }

    public int stageOf(StartedInstance started) {
        return slot(started.instance()).stage;
    }

    /** Returns the instances that can do the work of this one. */
    public List<Integer> peersOf(int instance) {
        return instancesOf(slot(instance).stage).stream()
                .filter(other -> other != instance)
                .toList();
    }

    /** Returns true if the stage writes to its sink without a gateway. */
    public boolean hasHiddenWrites(int stage) {
        return setup.hasSink() && stage == stages() - 1 && (isSinkHidden || !traffic.usesServices(stage));
    }

    /** Records that none of the requests to services writes the sink. */
    public void sinkIsHidden() {
        isSinkHidden = true;
    }

    public boolean isProcess(int stage) {
        return slots.stream()
                .filter(slot -> slot.stage == stage)
                .flatMap(slot -> Stream.ofNullable(slot.last))
                .anyMatch(started -> started.pipeline().isProcess());
    }

    /** Returns false if an instance could still write after a kill. */
    public boolean canKill(int stage) {
        return !hasHiddenWrites(stage) || isProcess(stage);
    }

    public boolean areAllRunning() {
        return running().size() == slots.size();
    }

    /** Returns the running instances in turn, for calls of the test. */
    public Program nextRunning() {
        List<StartedInstance> up = running().stream()
                .filter(started -> slot(started.instance()).isStarted)
                .toList();
        if (up.isEmpty()) {
            throw new IllegalStateException("No instance is running");
        }
        return up.get(turn.getAndIncrement() % up.size()).pipeline();
    }

    public List<StartedInstance> running() {
        return slots.stream().flatMap(slot -> Stream.ofNullable(slot.running)).toList();
    }

    /** Aborts the transactions of the instances that are down. */
    public void abandonTransactions() {
        List<Integer> up = running().stream().map(StartedInstance::instance).toList();
        traffic.gateways().call(() -> traffic.gateways().transactions().abandon(instance -> !up.contains(instance)));
    }

    /** Returns the threads of Kafka's clients that are alive although all instances have ended. */
    public List<Thread> leftThreads() {
        return startedInstances.stream()
                .flatMap(started -> started.gateway().threads().members().stream())
                .filter(thread -> thread.getName().startsWith("kafka-"))
                .toList();
    }

    private void note(int instance, String what) {
        note.accept("instance " + instance + " " + what);
        traffic.journal().onLife(instance, what);
    }

    private Slot slot(int instance) {
        if (instance < 0 || instance >= slots.size()) {
            throw new IllegalArgumentException("No instance " + instance + ": pipeline(" + slots.size()
                    + ", ...) has the instances 0 to " + (slots.size() - 1));
        }
        return slots.get(instance);
    }

    /** Ends an instance if it exists and is running. */
    private boolean end(int instance, Consumer<StartedInstance> how) {
        return instance >= 0 && instance < slots.size() && slots.get(instance).end(how);
    }

    /** Starts an instance unless it is running. */
    public void start(int instance) {
        Slot slot = slot(instance);
        synchronized (slot) {
            if (slot.running != null || isShutDown) {
                return;
            }
            note(instance, "starts");
            starts++;
            slot.isStarted = false;
            // It may have been cut while it stopped.
            Optional.ofNullable(slot.last).filter(StartedInstance::isCut).ifPresent(this::endSessions);
            StartedInstance started = StartedInstance.open(traffic, slot.stage, instance, slot.factory);
            startedInstances.add(started);
            slot.running = started;
            slot.last = started;
            slot.isDisturbed = false;
            slot.consumers = new ConsumerThreads();
            started.start(slot.factory);
            // Spring Boot configures its logging anew at a start.
            LogTap.refresh();
            slot.isStarted = true;
        }
    }

    public void startAll() {
        slots.forEach(slot -> start(slot.number));
    }

    /** Shuts an instance down cleanly. If that takes too long, the instance is killed, as orchestrators do. */
    public void stop(int instance) {
        end(instance, this::stop);
    }

    private void stop(StartedInstance started) {
        note(started.instance(), "is stopped");
        Slot slot = slot(started.instance());
        InstanceShutdown stop = new InstanceShutdown("stop", started.instance(), () -> {
            try {
                started.run(started.pipeline()::stop);
            } catch (RuntimeException e) {
                // Some libraries report the error of which they have died only when they are closed.
                if (!slot.isDisturbed && !started.isCut()) {
                    throw e;
                }
                note.accept("instance " + started.instance() + " has ended with " + e);
                started.cut();
            }
        });
        if (stop.isOverWithin(patience())) {
            started.onClosed();
            return;
        }
        if (!canKill(slot.stage)) {
            throw stop.timeout(patience());
        }
        note.accept("instance " + started.instance() + " has not stopped within "
                + patience().toMillis() + " ms");
        // A second call could disturb the first, and with its connections cut the application can end.
        finishKill(started, "", () -> false, started.pipeline().isProcess() ? started.pipeline()::kill : stop::await);
        // A kill that only the limit has caused must not count for the application.
        limit.requireTime();
    }

    /** Stops an instance cleanly, and removes it from its groups. */
    public void leave(int instance) {
        end(instance, started -> {
            stop(started);
            // Kafka Streams and static members do not leave their group, and SIGTERM may leave a transaction open.
            endSessions(started);
        });
    }

    private void endSessions(StartedInstance started) {
        started.finishKill(() -> {}, patience(), () -> {});
    }

    /** Kills an instance, at one of its next writes if there is one soon. */
    public void kill(int instance) {
        if (running().stream().noneMatch(started -> started.instance() == instance)) {
            return;
        }
        if (!canKill(slot(instance).stage)) {
            note.accept("instance " + instance
                    + " is stopped, not killed: it runs in this JVM and could write to its sink until it is closed");
            stop(instance);
            return;
        }
        Trigger trigger = Trigger.killAtWrite(instance, !setup.hasSource() ? random.nextInt(MOST_WRITES_TO_PASS) : 0);
        traffic.arm(trigger);
        trigger.await(AIM);
        traffic.disarm();
        kill(
                instance,
                trigger.hit().map(TriggeredRequest::point).orElse(""),
                () -> trigger.hit().isPresent() || traffic.hasUncommittedWork(instance));
    }

    /**
     * Cuts the connections of an instance, if this has not happened yet, and ends it.
     *
     * @param point for example {@code after END_TXN}; may be empty
     * @param wasAtWork is asked when the instance can do nothing more
     */
    public void kill(int instance, String point, BooleanSupplier wasAtWork) {
        end(instance, started -> finishKill(started, point, wasAtWork, started.pipeline()::kill));
    }

    private void finishKill(StartedInstance started, String point, BooleanSupplier wasAtWork, Runnable kill) {
        started.finishKill(kill, patience(), () -> {
            boolean hitWork = wasAtWork.getAsBoolean();
            kills++;
            killsAtWork += hitWork ? 1 : 0;
            note(
                    started.instance(),
                    "is killed" + (point.isEmpty() ? "" : " " + point) + ", "
                            + (hitWork ? "in the middle of its work" : "while it was idle"));
        });
    }

    /** Kills an instance as a part of another fault. Returns false if the test has left kills out. */
    public boolean crash(int instance) {
        return setup.allowsCrashes()
                && end(instance, started -> {
                    note(instance, "is killed");
                    crash(started);
                });
    }

    private void crash(StartedInstance started) {
        started.finishKill(started.pipeline()::kill, patience(), () -> {});
    }

    /** Accepts that the running instances die, and that they throw their last error when they are stopped. */
    public void expectFailures() {
        for (StartedInstance started : running()) {
            slot(started.instance()).isDisturbed = true;
            started.pipeline().expectCrashes();
        }
    }

    /** Runs a fault, of which the running instances may die. Its victim is not taken for dead while its traffic is held. */
    public <T> T disturb(int victim, Supplier<T> fault) {
        expectFailures();
        target = victim;
        try {
            return fault.get();
        } finally {
            target = -1;
        }
    }

    /** Supervises the instances of a replay. One has ended if it says so, or has been without connections for a moment. */
    public void supervise(boolean hasWork) {
        supervise(
                hasWork,
                started -> started.pipeline().hasEnded()
                        || (isWatched(started) && isDisconnected(started) && !started.isInClient())
                        || (started.instance() != target && hasFinished(started, isJob)));
    }

    /**
     * Restarts the instances that have died, as a supervisor does, and spares the others the wait for a session timeout.
     *
     * @param hasWork true if output is outstanding. A job that has ended when it had caught up is restarted only then
     * @throws IllegalStateException if one ends again and again
     */
    public void supervise(boolean hasWork, EndRule rule) {
        for (StartedInstance started : running()) {
            started.pipeline().requireRunning();
            boolean isDisturbed = isDisturbed(started);
            boolean hasPolled = traffic.of(started.instance()).group().hasPolled();
            if (isWatched(started) && traffic.isJoining(started.instance())) {
                started.expireClosedMembers();
            }
            if (hasPolled && !traffic.answeredOutputs().isEmpty()) {
                started.pipeline().expectCrashes();
            }
            if ((hasWork || !hasPolled || (isDisturbed && !isJob)) && rule.hasEnded(started) && !started.isCut()) {
                if (!isDisturbed) {
                    countEnd(started, rule);
                }
                restartEnded(started);
            }
        }
    }

    private boolean isWatched(StartedInstance started) {
        return isDisturbed(started) && started.instance() != target;
    }

    /** Returns true if an instance has had no connection to the cluster for a moment. */
    public boolean isDisconnected(StartedInstance started) {
        return traffic.isDisconnected(started.instance(), DISCONNECTED);
    }

    /** Restarts an instance that has ended by itself. */
    public void restartEnded(StartedInstance started) {
        beforeRestart.accept(started);
        restart(started, "has ended");
    }

    /** Returns true if a fault may be holding the traffic of an instance, or has cut it. */
    public boolean isUnderFault(StartedInstance started) {
        return started.instance() == target || started.isCut();
    }

    /** Returns true if an instance has ended when it had done some work, as a job does. */
    public boolean isJob() {
        return isJob;
    }

    /** Returns true if a consumer in this JVM has closed all its clients. Unless that is enough, its threads have ended too. */
    private boolean hasFinished(StartedInstance started, boolean isClosingEnough) {
        return traffic.of(started.instance()).group().hasPolled()
                && isDisconnected(started)
                && (isClosingEnough
                        || (!started.pipeline().isProcess()
                                && started.gateway().threads().members().isEmpty()));
    }

    private void countEnd(StartedInstance started, EndRule rule) {
        int outputs = traffic.answeredOutputs().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        boolean hasWorked = outputs > outputsAtLastEnd;
        outputsAtLastEnd = outputs;
        isJob |= hasWorked && !started.pipeline().hasEnded() && rule.hasCaughtUp(started);
        endsWithoutCause = hasWorked || rule.isInScript() ? 0 : endsWithoutCause + 1;
        if (endsWithoutCause > MOST_ENDS_WITHOUT_CAUSE) {
            throw new IllegalStateException("The application has ended by itself " + endsWithoutCause
                    + " times, last instance " + started.instance() + ". Its log should say why. "
                    + started.pipeline().lastOutput());
        }
    }

    /** Returns true if an instance will not join its groups before it is restarted. */
    public boolean isAway(int instance) {
        StartedInstance started = slot(instance).running;
        return started == null || started.pipeline().hasEnded() || (isJob && hasFinished(started, true));
    }

    /** Notes the threads that poll, so that their end shows after a fault. */
    public void noteConsumerThreads() {
        running().forEach(this::consumersOf);
    }

    /** Does so only for the instances of which no such thread is known. */
    public void noteFirstConsumerThreads() {
        running().stream()
                .filter(started -> !slot(started.instance()).consumers.areKnown())
                .forEach(this::consumersOf);
    }

    private ConsumerThreads consumersOf(StartedInstance started) {
        ConsumerThreads consumers = slot(started.instance()).consumers;
        if (!started.pipeline().isProcess()) {
            consumers.note(started.gateway().threads().members());
        }
        return consumers;
    }

    /** Returns true if an instance in this JVM has polled, and each thread that was seen to do so has ended. */
    public boolean hasLostItsThreads(StartedInstance started) {
        return consumersOf(started).areGone();
    }

    /** Returns the stack traces of the threads that have polled for an instance, and are still in their task. */
    public List<List<StackTraceElement>> pollingStacks(StartedInstance started) {
        return consumersOf(started).stacks();
    }

    /** Returns true if an instance is a process, or has a platform thread that does more than wait for a task. */
    public boolean hasBusyThread(StartedInstance started) {
        return started.pipeline().isProcess() || started.ownThreads().stream().anyMatch(ConsumerThreads::isBusy);
    }

    /** Returns true if no consumer of an instance can go on from its position. */
    public boolean hasLostItsConsumers(StartedInstance started) {
        return started.pipeline().hasEnded()
                || traffic.of(started.instance()).group().hasLeft()
                || hasFinished(started, true)
                || hasLostItsThreads(started);
    }

    /** Restarts only the instances that say that they have ended. */
    public void restartEnded() {
        running().stream()
                .filter(started -> started.pipeline().hasEnded() && !started.isCut())
                .forEach(this::restartEnded);
    }

    /** Returns true if {@link #restartDisturbed} would restart an instance. */
    public boolean hasDisturbed() {
        return !killable(this::isDisturbed).isEmpty();
    }

    /** Restarts the disturbed instances, as a liveness probe does when no output comes. */
    public void restartDisturbed() {
        restartSilent(this::isDisturbed);
    }

    /** Restarts all instances that can be killed. */
    public void restartAll() {
        restartSilent(started -> true);
    }

    /** Restarts some running instances, if they can be killed. */
    public void restartSilent(Predicate<StartedInstance> which) {
        traffic.groups().onRestart();
        killable(which).forEach(started -> restart(started, "may have stopped working"));
    }

    /** Returns true if an instance has lived through the fault of a trial. */
    public boolean isDisturbed(StartedInstance started) {
        return slot(started.instance()).isDisturbed;
    }

    private List<StartedInstance> killable(Predicate<StartedInstance> which) {
        return running().stream()
                .filter(started -> which.test(started) && canKill(slot(started.instance()).stage))
                .toList();
    }

    private void restart(StartedInstance started, String why) {
        Slot slot = slot(started.instance());
        synchronized (slot) {
            if (started.equals(slot.running)) {
                note(started.instance(), why + " and is restarted");
                restarts++;
                slot.end(this::crash);
                start(started.instance());
            }
        }
    }

    public void stopAll() {
        // An instance that waits to join its group closes quickly only after the working ones have left.
        running().stream()
                .map(StartedInstance::instance)
                .sorted(Comparator.comparing(traffic::isJoining))
                .toList()
                .forEach(this::stop);
    }

    /** Stops all instances, the newest first. None starts again until {@link #startAgain}. */
    public void shutDown(Closing closing) {
        isShutDown = true;
        IntStream.range(0, slots.size())
                .map(i -> slots.size() - 1 - i)
                .forEach(instance -> closing.run(() -> stop(instance)));
    }

    /** Starts an instance again that was killed during {@link #shutDown}. */
    public void startAgain(int instance) {
        isShutDown = false;
        start(instance);
    }

    /** Ends the instances that are still running after a failure of the test. */
    @Override
    public void close() {
        isShutDown = true;
        slots.forEach(slot -> slot.end(started -> {
            started.cut();
            started.end(started.pipeline()::kill, patience());
        }));
        startedInstances.forEach(StartedInstance::endLeftConsumers);
    }
}
