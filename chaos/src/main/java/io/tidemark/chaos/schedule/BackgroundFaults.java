package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.ChaosLifetime;
import io.tidemark.chaos.schedule.Schedule.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Faults that a thread plays while a test or a class runs. They end with their {@link Chaos}, or with {@link #close()}.
 * The evidence of a failed test has the schedule that repeats them. Thread-safe.
 *
 * <pre>{@code
 * BackgroundFaults.random(chaos);
 * // the test continues, while one broker after the other fails and comes back
 * }</pre>
 *
 * <p>A test that ends before a fault of its schedule fails, unless that entry has {@code maybe}, as random ones do. If
 * an entry or a condition throws, the faults are healed at once, and {@link #count()} and {@link #close()} throw. While
 * the test calls {@code cluster.heal()} or {@code cluster.reset()}, the schedule waits. It then continues, and leaves
 * out the restart of a node that is running already.
 *
 * <p>A call that changes the cluster, such as {@code createTopic}, sends its request again if a fault has lost the
 * response. These cases differ:
 *
 * <ul>
 *   <li>Somebody else has created the topic first. The call fails with {@code TOPIC_ALREADY_EXISTS}.
 *   <li>A client creates the topic during the call, with the same replicas and configs. Both may succeed.
 *   <li>The cluster was already running, and its controller changes during {@code createTopic}. The call may be
 *       refused, because an equal topic could belong to somebody else.
 *   <li>The node that has the request is paused or cut off. The call waits for it, up to the start timeout.
 *   <li>The only node that could take the request is down. If the calling thread has killed that node, the call fails
 *       at once. Otherwise it waits 5 seconds for a restart, or the start timeout if the node died during the request.
 *   <li>The fault kills a node that the call needs, such as the broker named in {@code elect}. The call may fail.
 * </ul>
 */
@ApiStatus.Stable
public final class BackgroundFaults implements AutoCloseable {
    private final BackgroundPlayer player;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private BackgroundFaults(BackgroundPlayer player) {
        this.player = player;
    }

    /** Starts a schedule in which no entry waits for a condition. See {@link #play(Chaos, Schedule, Map)}. */
    public static BackgroundFaults play(Chaos chaos, Schedule schedule) {
        return play(chaos, schedule, Map.of());
    }

    /**
     * Starts a schedule. On return its entries at 0 ms are in force. The time that entries take does not count, so the
     * pauses between them are the same on a slow machine.
     *
     * <p>If every fault has a time and {@code maybe}, as in a random schedule, the first entry is played at once, and
     * the others follow after their pauses. To keep the time before the first fault, begin with {@code at 0 ms heal}.
     *
     * @param conditions the conditions by name; another thread polls them, so they must not block
     * @throws IllegalArgumentException if an entry names an unknown condition, node or zone
     * @throws io.tidemark.errors.ClusterException if an entry at 0 ms fails
     */
    public static BackgroundFaults play(Chaos chaos, Schedule schedule, Map<String, BooleanSupplier> conditions) {
        return start(chaos, schedule, conditions, Optional.empty());
    }

    /**
     * Starts the default random faults like {@link #random(Chaos, long, FaultType...)}, with the seed of the cluster.
     */
    public static BackgroundFaults random(Chaos chaos) {
        return random(chaos, new FaultType[0]);
    }

    /** Starts the default random faults like {@link #random(Chaos, long, FaultType...)}. */
    public static BackgroundFaults random(Chaos chaos, long seed) {
        return random(chaos, seed, new FaultType[0]);
    }

    /** Starts random faults like {@link #random(Chaos, long, FaultType...)}, with the seed of the cluster. */
    public static BackgroundFaults random(Chaos chaos, FaultType... chosen) {
        return random(chaos, ChaosLifetime.of(chaos).cluster().seed(), chosen);
    }

    /**
     * Starts random faults, for up to an hour. On return the first one is in force. A fault is left out while the test
     * itself has a node down. The faults may name the brokers, the racks and the topics that the cluster has now. For
     * those that name a group or a transactional id, or for another pace, {@linkplain #play(Chaos, Schedule) play} a
     * {@link Schedule#random}.
     *
     * @param chosen the faults to choose from; by default those of {@link RandomSchedule#with}, and from the second
     *     fault on also the {@linkplain io.tidemark.chaos.IncidentRule incidents}, which any client may trigger
     * @throws IllegalArgumentException if the cluster has fewer than three brokers, or if {@link RandomSchedule#build}
     *     refuses a fault
     */
    public static BackgroundFaults random(Chaos chaos, long seed, FaultType... chosen) {
        Schedule schedule = RandomFaults.of(ChaosLifetime.of(chaos).cluster(), seed, List.of(chosen));
        String call = Stream.of(chosen)
                .map(type -> ", FaultType." + type)
                .collect(Collectors.joining("", "BackgroundFaults.random(chaos, " + seed + "L", ")"));
        return start(chaos, schedule, Map.of(), Optional.of(call));
    }

    /**
     * Moves the first entry to 0 ms if every fault is optional and has a time, because a short test would meet none of
     * them.
     */
    private static Schedule begunAtOnce(Schedule schedule) {
        List<Step> steps = schedule.steps();
        if (steps.stream()
                .anyMatch(step -> !step.condition().isEmpty()
                        || (!step.isMaybe() && step.faultType().isFault()))) {
            return schedule;
        }
        long firstMs = steps.stream().mapToLong(Step::atMs).min().orElse(0);
        return new Schedule(steps.stream()
                .map(step -> new Step(step.atMs() - firstMs, "", step.isMaybe(), step.faultType(), step.arguments()))
                .toList());
    }

    private static BackgroundFaults start(
            Chaos chaos, Schedule schedule, Map<String, BooleanSupplier> conditions, Optional<String> randomCall) {
        ChaosLifetime lifetime = ChaosLifetime.of(chaos);
        Cluster cluster = lifetime.cluster();
        Player.requirePlayable(schedule, cluster, conditions);
        BackgroundPlayer player = cluster.services()
                .start(same -> new BackgroundPlayer(same, begunAtOnce(schedule), conditions, randomCall));
        BackgroundFaults faults = new BackgroundFaults(player);
        lifetime.add(faults, player);
        if (!player.start()) {
            faults.close();
        }
        return faults;
    }

    /**
     * Returns the number of faults so far, without heals, impossible entries, and faults that have waited for a request
     * in vain.
     *
     * @throws io.tidemark.errors.ClusterException if an entry has failed
     */
    public long count() {
        player.requireNoFailure();
        return player.faultCount();
    }

    /**
     * Returns how many of the faults so far have hit the traffic of a client, also of one that belongs to the test.
     *
     * <p>A fault that waits for a request has hit if one came. Another fault has hit if a client wrote to a partition
     * of which the fault had disturbed a replica, or got records of a partition whose leader it had disturbed. That
     * counts from the fault until the end of the next entry that heals or restarts. A fault that disturbs no replica,
     * such as a wrong clock, never counts.
     *
     * @throws io.tidemark.errors.ClusterException if an entry has failed
     * @throws io.tidemark.errors.UnsupportedByBackendException if the fixture does not see the requests of clients
     */
    public long hitCount() {
        player.requireNoFailure();
        return player.hitCount();
    }

    /** Returns the schedule that repeats the faults. Of random faults, it has those until now. */
    public Schedule schedule() {
        return player.toRepeat();
    }

    /**
     * Ends the thread after its present entry, and heals its faults. Calling it again has no effect.
     *
     * @throws io.tidemark.errors.ClusterException if an entry has failed, or the cluster does not recover
     * @throws AssertionError if no fault was played, or if the time, the condition or the trigger of a fault without
     *     {@code maybe} never came
     */
    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            player.close();
            player.requireNoFailure();
            player.requireTested();
        }
    }

    /** Returns the state of the faults, and the schedule that repeats them. */
    @Override
    public String toString() {
        return player.name() + ": " + player.describe();
    }
}
