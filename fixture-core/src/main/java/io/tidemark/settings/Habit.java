package io.tidemark.settings;

import io.tidemark.broker.types.ApiStatus;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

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
     *
     * <p>In a run with {@code tidemark.manners}, the last record of each group and topic is also delivered again after the test method:
     *
     * <ul>
     *   <li>A change counts as harm only if two deliveries in a row cause it, if it does not happen while nothing is delivered, and if a
     *       third delivery causes it again. So a scheduled job that writes to the same table is not blamed on the listener. A value that
     *       is the current time may change with each delivery. A doubtful change, for example of a column named {@code version} or in a
     *       table named {@code audit}, is listed as not checked.
     *   <li>If the third delivery does not cause the change, as when the stock is used up, the test fails with a question. The delivery
     *       during the test counts as the first of the two if the repeat goes on with its change: it gives the same cell a value that
     *       was not seen before, or moves a number or the number of rows the same way and no further. To see that, Tidemark reads the
     *       tables at the first 15 writes and commits of the test, each of which waits up to 500 ms for a database.
     *   <li>Tidemark compares the keys and values of the records, field by field if they are JSON or a form. It ignores headers, times,
     *       and ids that are new with each delivery. A number that changes with each delivery counts only if it
     *       moves by the same amount, as a balance does.
     *       If the group has got several records during the test, Tidemark may miss the difference and report only a
     *       duplicate.
     *   <li>After the test, Tidemark delivers no record again to Kafka Streams, to share groups, or to consumers that commit in a
     *       transaction or not at all. It also delivers none if several tests use the cluster at the same time.
     *   <li>Each comparison waits for the consumer's next heartbeat, which takes up to 3 s by default. Confirming a new harm takes
     *       several heartbeats. The application logs failed commits during this time.
     *   <li>Tidemark reads H2, PostgreSQL, MySQL and MariaDB, on a connection of its own and only with {@code SELECT}. The report lists
     *       each table that it could not read, such as one with more than 2,000 rows.
     *   <li>The report shows the key of the record, numbers from rows, and short words from a different result. It never shows text from
     *       a row, or a value whose column or field has a name such as {@code password}.
     * </ul>
     */
    REDELIVERY,
    /**
     * The first request of each client to write, to commit or to find an offset gets an error that clients retry.
     *
     * <p>In a run with {@code tidemark.manners}, a send of the application that fails for this error is harm, unless the record is sent again, its
     * input comes again, or the setting {@code tidemark.allow} names it.
     */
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
        // Skips the parser for an empty list, so that a test without habits does not load it.
        return list.isEmpty()
                ? EnumSet.noneOf(Habit.class)
                : NameList.parse(list, Habit.class, "worst", "normal", "The habits of a cluster");
    }

    /** Returns the name for {@link #parse}, for example {@code offset-gaps}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
