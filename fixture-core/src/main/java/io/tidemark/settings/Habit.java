package io.tidemark.settings;

import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.ApiStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A behaviour that Kafka's contract allows, and that a small and healthy cluster hardly ever shows. A correct application
 * works with all of them.
 *
 * <pre>{@code
 * try (ClusterHabits habits = ClusterHabits.on(cluster, Set.of(Habit.OFFSET_GAPS))) {
 *     producer.send(order).get();
 * }
 * }</pre>
 */
@ApiStatus.Stable
public enum Habit {
    /** Each consumer gets its first 200 records from a broker one at a time, or batch by batch if they are compressed. */
    ONE_RECORD_PER_POLL,
    /** The first three answers with records to each consumer take half a second, so shorter polls return nothing. */
    EMPTY_POLLS,
    /** Each record arrives in a batch of its own, unless it is compressed. */
    SMALL_BATCHES,
    /** A transaction marker follows each write, so the offset after it belongs to no record (KIP-98). */
    OFFSET_GAPS,
    /** Each member of a classic group has to join again at its first heartbeat. */
    REBALANCES,
    /**
     * The first member of each group that commits a record has just lost its partitions, so its records are delivered again. If that
     * would repair a lost write, it happens at a later commit.
     */
    REDELIVERY,
    /** The first request of each client to write, to commit or to find an offset gets an error that clients retry. */
    RETRIABLE_ERRORS,
    /** The first request of each client to write, to commit or to get its assignment waits for half a second. */
    LATE_ANSWERS,
    /** Each partition gets another leader after its first write, if it has another replica in sync. */
    MOVING_LEADERS;

    /** The configuration parameter of JUnit that gives all clusters of a run these habits. */
    public static final String PROPERTY = "tidemark.manners";

    /**
     * Reads a list such as {@code worst}, {@code empty-polls,redelivery} or {@code worst,-offset-gaps}.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    public static Set<Habit> parse(String list) {
        Set<Habit> habits = EnumSet.noneOf(Habit.class);
        for (String typed : list.split(",", -1)) {
            String item = UserText.strip(typed).toLowerCase(Locale.ROOT).replace('_', '-');
            if (item.equals("worst")) {
                habits.addAll(EnumSet.allOf(Habit.class));
            } else if (item.startsWith("-")) {
                habits.remove(named(item.substring(1)));
            } else if (!item.isEmpty() && !item.equals("normal")) {
                habits.add(named(item));
            }
        }
        return habits;
    }

    private static Habit named(String name) {
        return Stream.of(values())
                .filter(habit -> habit.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The manners of a cluster cannot be [" + name
                        + "]; expected worst, normal, or some of " + List.of(values())));
    }

    /** Returns the name for {@link #parse}, for example {@code offset-gaps}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
