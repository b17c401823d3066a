package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.Chaos;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A list of faults with their times or triggers. {@link #toString()} returns a text that {@link #parse} accepts, so
 * that a generated schedule can be pasted into a test and played again. Immutable.
 *
 * <pre>{@code
 * Schedule schedule = Schedule.script()
 *         .at(Duration.ofMillis(200)).kill(2)
 *         .at(Duration.ofMillis(900)).restart(2)
 *         .every(Duration.ofSeconds(1)).until(Duration.ofSeconds(5)).pause(3)
 *         .when("half-is-out").stop(1)
 *         .build();
 * schedule.play(cluster, chaos, Map.of("half-is-out", () -> count.get() > 50), Duration.ofSeconds(30));
 * }</pre>
 *
 * @param steps the entries, sorted by time, followed by those that wait for a condition
 */
@ApiStatus.Stable
public record Schedule(List<Step> steps) {
    public Schedule {
        steps = List.copyOf(steps);
    }

    /**
     * One entry of a schedule.
     *
     * @param atMs the time in milliseconds from the start; -1 for an entry that waits for a condition
     * @param condition the name of the condition that triggers the entry; empty for an entry with a time
     * @param isMaybe true if the entry is optional: it may be impossible or never come, and its fault may never be
     *     triggered
     * @param faultType the action
     * @param arguments the arguments of the action, as in the text: for example a node's id or a duration
     */
    public record Step(long atMs, String condition, boolean isMaybe, FaultType faultType, List<String> arguments) {
        public Step {
            arguments = List.copyOf(arguments);
            faultType.require(arguments);
        }

        /** Returns the ids of the nodes among the arguments. */
        public List<Integer> nodes() {
            List<Integer> nodes = new ArrayList<>();
            for (int i = 0; i < faultType.argumentTypes().size(); i++) {
                switch (faultType.argumentTypes().get(i)) {
                    case NODE, BROKER, CONTROLLER -> nodes.add(Integer.valueOf(arguments.get(i)));
                    case GROUPS -> ArgumentType.groupsOf(arguments.get(i)).forEach(nodes::addAll);
                    default -> {}
                }
            }
            if (faultType.isOfRequests()) {
                RequestLimit.BROKER.in(arguments).map(Integer::valueOf).ifPresent(nodes::add);
            }
            return List.copyOf(nodes);
        }

        /** Returns the entry as a line of text, for example {@code at 200 ms kill 2}. */
        @Override
        public String toString() {
            return (condition.isEmpty() ? "at " + atMs + " ms" : "when " + condition)
                    + (isMaybe ? " maybe " : " ")
                    + faultType.text()
                    + arguments.stream().map(argument -> " " + argument).collect(Collectors.joining());
        }
    }

    /** Starts a schedule whose entries are given one by one. */
    public static Script script() {
        return new Script();
    }

    /**
     * Starts a schedule that is generated from a seed.
     *
     * @param brokers the ids of the brokers that may be affected, at least one
     */
    public static RandomSchedule random(long seed, int... brokers) {
        return new RandomSchedule(seed, brokers);
    }

    /**
     * Parses a text with one entry per line. Empty lines and lines that begin with # are ignored.
     *
     * <p>An entry has a time or a condition, then {@code maybe} if it is optional, and then a {@link FaultType} with
     * its arguments. Examples are {@code at 200 ms kill 2} and {@code when half-is-out maybe cut 1 2}. Other actions
     * look like {@code addBroker 4}, {@code split 1/2/3,1001}, {@code loseZone a}, {@code rollingRestart 500ms} and
     * {@code loseAnswer PRODUCE 3}.
     *
     * <p>To limit a request fault, add {@code client=}, {@code broker=}, {@code topic=}, {@code group=} or
     * {@code transactionalId=}. An incident and an outage take the same limits except {@code broker=}, as in
     * {@code unreplicatedWrite topic=orders}. An incident at a write takes no {@code group=} either. An incident waits
     * for its request until the next {@code heal}, or the end of the schedule.
     *
     * @throws IllegalArgumentException if a line is not a valid entry; the message contains the line
     */
    public static Schedule parse(String text) {
        return ScheduleText.parse(text);
    }

    /** Sorts the entries by time; entries with the same time keep their order. */
    static Schedule of(List<Step> steps) {
        List<Step> sorted = new ArrayList<>(steps);
        sorted.sort(Comparator.comparingLong(step -> step.atMs() < 0 ? Long.MAX_VALUE : step.atMs()));
        return new Schedule(sorted);
    }

    /**
     * Returns the entries that ask more of a cluster than it must survive, one line each, with the reason. The standard
     * is a cluster of three brokers whose topics have {@code min.insync.replicas=2}, with clients that retry. The list
     * is empty for every schedule that was generated without {@link RandomSchedule#maxDisabledBrokers} and
     * {@link RandomSchedule#allowDataLoss}.
     */
    public List<String> stepsBeyondSurvivable() {
        return SurvivableFaults.excessesOf(this);
    }

    /** Plays a schedule in which no entry waits for a condition. See {@link #play(Cluster, Chaos, Map, Duration)}. */
    public ScheduleResult play(Cluster cluster, Chaos chaos, Duration convergence) {
        return play(cluster, chaos, Map.of(), convergence);
    }

    /**
     * Plays all entries in the caller's thread, then heals all faults and checks that the cluster recovers. Conditions
     * are polled while timed entries are left, and for the time of {@code convergence} after the last one. A
     * {@code maybe} entry that is impossible at the moment is skipped.
     *
     * @param conditions the conditions by name
     * @param convergence the longest time that the heal may take until every replica of every partition is in sync
     * @return the entries that were played, with how often each fault was triggered
     * @throws IllegalArgumentException if an entry names an unknown condition or zone, or a node that neither exists
     *     nor is added by an entry
     * @throws AssertionError if the condition of an entry without {@code maybe} never becomes true, an entry fails, or
     *     the cluster does not recover in time; the message contains the schedule
     */
    public ScheduleResult play(
            Cluster cluster, Chaos chaos, Map<String, BooleanSupplier> conditions, Duration convergence) {
        return new Player(this, cluster, chaos, Map.copyOf(conditions), convergence).play();
    }

    /** Returns a text that {@link #parse} accepts, with one entry per line. */
    @Override
    public String toString() {
        return steps.stream().map(step -> step + "\n").collect(Collectors.joining());
    }
}
