package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.gateway.KillMoment;
import io.tidemark.chaos.gateway.OutputMoment;
import io.tidemark.chaos.gateway.WriteMoment;
import java.util.ArrayList;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Starts, stops and kills the instances of the application. Used by the test's thread. */
final class Instances implements AutoCloseable {
    /** The time to wait for a write of the instance to kill; after that it is killed at any moment. */
    private static final long AIM_MS = 200;
    /** A kill happens at one of the first writes, this many. */
    private static final int MOST_WRITES_TO_PASS = 3;

    private final ExactlyOnce settings;
    private final Pipeline.Factory factory;
    private final Gateways gateways;
    private final SplittableRandom random;
    private final Predicate<Gateway> isAtWork;
    private final Consumer<String> note;
    private final Map<Integer, Life> running = new TreeMap<>();
    private final WritePoints points = new WritePoints();
    private int kills;
    private int killsAtWork;
    private int moments;

    /**
     * @param isAtWork returns whether a killed instance has left unfinished work
     * @param note receives the starts and ends of instances as text
     */
    Instances(
            ExactlyOnce settings,
            Pipeline.Factory factory,
            Gateways gateways,
            Predicate<Gateway> isAtWork,
            Consumer<String> note) {
        this.settings = settings;
        this.factory = factory;
        this.gateways = gateways;
        this.isAtWork = isAtWork;
        this.note = note;
        this.random = new SplittableRandom(settings.seed);
        gateways.listen(points::onRequest);
    }

    /** Returns the number of kills. */
    int kills() {
        return kills;
    }

    /** Returns the number of kills that interrupted work in progress. */
    int killsAtWork() {
        return killsAtWork;
    }

    /** Starts an instance unless it is running. */
    void start(int instance) {
        if (instance < 0 || instance >= settings.instances) {
            throw new IllegalArgumentException("No instance " + instance + ": pipeline(" + settings.instances
                    + ", ...) has the instances 0 to " + (settings.instances - 1));
        }
        if (running.containsKey(instance)) {
            return;
        }
        note.accept("instance " + instance + " starts");
        Life.Work work = new Life.Work(settings.input, settings.output, settings.group);
        Life life = Life.open(settings.cluster, gateways, instance, work, factory);
        running.put(instance, life);
        life.pipeline().start();
    }

    void startAll() {
        for (int instance = 0; instance < settings.instances; instance++) {
            start(instance);
        }
    }

    /** Shuts an instance down cleanly. If that takes too long, the instance is killed, as orchestrators do. */
    void stop(int instance) {
        Life life = running.remove(instance);
        if (life == null) {
            return;
        }
        note.accept("instance " + instance + " is stopped");
        Ending stop = new Ending("stop", instance, life.pipeline()::stop);
        if (stop.isOverWithin(settings.patience)) {
            return;
        }
        if (settings.sink != null && !life.pipeline().isProcess()) {
            throw stop.timeout(settings.patience);
        }
        note.accept("instance " + instance + " has not stopped within " + settings.patience.toMillis() + " ms");
        // A second call could disturb the first, and with its connections cut the application can end.
        finishKill(instance, life, "", life.pipeline().isProcess() ? life.pipeline()::kill : stop::await);
    }

    /** Kills an instance, at its next write if there is one soon. */
    void kill(int instance) {
        Life life = running.get(instance);
        if (life == null || isOnlyStopped(life, instance)) {
            return;
        }
        KillMoment moment = settings.source == null
                ? moment(life.gateway())
                : new OutputMoment(life.gateway(), settings.output, false);
        gateways.arm(moment);
        moment.await(AIM_MS);
        gateways.withdraw(moment);
        finishKill(instance, moment.at());
    }

    /** Returns the moment of the next kill of any instance: the kind of write at which it was killed least often. */
    WriteMoment nextMoment() {
        return points.next(settings.sink != null).map(WriteMoment::new).orElseGet(() -> moment(null));
    }

    /** Returns a moment that the seed chooses. */
    private WriteMoment moment(@Nullable Gateway only) {
        moments++;
        if (settings.sink != null) {
            // With a sink, the only write to Kafka is the offset commit. Applications commit before or after their
            // work.
            return new WriteMoment(only, 0, moments % 2 == 0);
        }
        int writesToPass = random.nextInt(MOST_WRITES_TO_PASS);
        // A kill before the first write would not interrupt anything, so let that one be handled.
        return new WriteMoment(only, writesToPass, random.nextBoolean() || writesToPass == 0);
    }

    /**
     * Checks that no process has ended without being stopped or killed.
     *
     * @throws IllegalStateException if one has ended repeatedly; the message contains its last output
     */
    void requireRunning() {
        running.values().forEach(life -> {
            if (life.pipeline() instanceof ProcessPipeline process) {
                process.requireRunning();
            }
        });
    }

    /** Returns true if instances cannot be killed, because they run in this JVM and write to a sink. */
    boolean areOnlyStopped() {
        return settings.sink != null
                && running.values().stream().noneMatch(life -> life.pipeline().isProcess());
    }

    private boolean isOnlyStopped(Life life, int instance) {
        if (settings.sink == null || life.pipeline().isProcess()) {
            return false;
        }
        note.accept("instance " + instance + " is stopped, not killed: it runs in this JVM and could write to its sink"
                + " until it is closed");
        stop(instance);
        return true;
    }

    /**
     * Cuts the connections of an instance, if this has not happened yet, and ends it.
     *
     * @param at the moment of the kill for the evidence, for example {@code after its PRODUCE}; may be empty
     */
    void finishKill(int instance, String at) {
        Life life = running.remove(instance);
        if (life != null) {
            finishKill(instance, life, at, life.pipeline()::kill);
        }
    }

    private void finishKill(int instance, Life life, String at, Runnable kill) {
        life.finishKill(kill, settings.patience, () -> {
            // The gateway does not see reads from a source, so only an interrupted write shows work in progress.
            boolean hitWork = (settings.source == null || !at.isEmpty()) && isAtWork.test(life.gateway());
            kills++;
            killsAtWork += hitWork ? 1 : 0;
            note.accept("instance " + instance + " is killed" + (at.isEmpty() ? "" : " " + at) + ", "
                    + (hitWork ? "in the middle of its work" : "at rest"));
        });
    }

    void stopAll() {
        new ArrayList<>(running.keySet()).forEach(this::stop);
    }

    /** Kills all running instances at once, at any moment of their work. */
    void killAll() {
        new ArrayList<>(running.keySet()).forEach(instance -> finishKill(instance, ""));
    }

    /** Ends the instances that are still running after a failure of the test. */
    @Override
    public void close() {
        for (int instance : new ArrayList<>(running.keySet())) {
            Life life = running.remove(instance);
            if (life != null) {
                life.cut();
                life.end("kill", life.pipeline()::kill, settings.patience);
            }
        }
    }
}
