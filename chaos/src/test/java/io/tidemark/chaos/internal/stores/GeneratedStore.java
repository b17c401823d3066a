package io.tidemark.chaos.internal.stores;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** A store with an application and a second writer, as a seed chooses them. Each row of that writer contains {@link #THEIRS}. */
interface GeneratedStore extends AutoCloseable {
    String THEIRS = "theirs";

    /** Decides at which address an instance reaches the store. */
    interface Route extends BiFunction<String, Integer, InetSocketAddress> {}

    /** @param breaks is asked before each statement of Tidemark whether its connection ends there */
    void addTo(SavedStores stores, BooleanSupplier breaks);

    /**
     * Runs one instance, which books 30 for each of three orders, and returns the balance that it then reads.
     *
     * @param isAfterFault true if it also does what only a fault makes it do
     * @param betweenRequests runs while the store has no request of the instance
     */
    int process(Route route, boolean avoidsTls, boolean isAfterFault, Runnable betweenRequests) throws Exception;

    /**
     * Lets the second writer replace one of its rows.
     *
     * @param gone the text of that row; empty for an insert
     * @param added its new text; empty for a deletion
     * @return the texts of the rows that the store gains, also through a trigger
     */
    List<String> writeAsOther(String gone, String added);

    /** Says that the test has ended. Returns true if a further program will now meddle with what the replays write or draw. */
    boolean beginMeddling();

    /** Fails if a mark is gone that this program has put on a row of a replay. Returns true if it has marked one. */
    boolean assertMarksStay() throws Exception;

    /** Ends the open transaction of that program. */
    default void endMeddling() throws Exception {}

    /** Fails if a sequence gives out a number again that this program has drawn. It changes the dump. */
    default void assertNewNumbers() throws Exception {}

    /** Returns the texts of the second writer's rows that are there now. */
    List<String> rowsOfOther();

    /** Returns the time that a key has left which the replays may outlast; zero if there is no such key. */
    default Duration shortLife() {
        return Duration.ZERO;
    }

    /** Returns true if the application reaches the place of the second writer, or runs code that could. */
    boolean mayReachOther();

    /** Returns true if the rights or a trigger can stand in the way of an undo. */
    boolean hasObstacle();

    /** Returns true if the test's user may set sequences. */
    boolean maySetSequences();

    List<String> dump() throws Exception;
}
