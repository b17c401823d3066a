package io.tidemark.chaos.internal.numbered.twins;

import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * A kind of statement, send or request with which the application may have changed something, as the proxy has seen it, or as
 * the test has declared it.
 *
 * @param name without values, for example {@code insert into payment values (?, ?)} or {@code PRODUCE to bills}
 * @param service the name of the database or the service; empty for Kafka
 * @param places the names of the places that it writes; empty if they are unknown, as for a stored procedure
 * @param lockColumns the columns that it both sets and compares with their old value, as an optimistic lock does
 * @param unread why no reader sees what it writes; empty if one does
 * @param facts what else is known of it
 * @param counters the columns that it sets to their old value plus or minus something
 */
public record Write(
        String name,
        String service,
        Set<String> places,
        Set<String> lockColumns,
        String unread,
        Set<Fact> facts,
        Set<String> counters) {
    public Write(
            String name, String service, Set<String> places, Set<String> lockColumns, String unread, Set<Fact> facts) {
        this(name, service, places, lockColumns, unread, facts, Set.of());
    }

    /** What the proxy knows of a write. */
    public enum Fact {
        /** Instances have sent it only before they had got any input. */
        ONLY_AT_START,
        /** It changes no data: it draws a number from a sequence, or takes a lock. */
        KEEPS_DATA,
        /** It writes a topic in which Kafka Streams or Connect keeps the state of one of the application's own groups. */
        INTERNAL_TOPIC,
        /** The database has answered each time that it has changed no row. */
        NEVER_CHANGED_A_ROW,
        /** The proxy has not seen it. It stands for a store that the test reads with a function, and that may never be written. */
        DECLARED
    }

    /** Returns what is known of the writes to a place as the beginning of a sentence, such as {@code the application writes to bills}. */
    static String seenIn(String place, Collection<Write> all) {
        List<Write> own =
                all.stream().filter(write -> write.places.contains(place)).toList();
        if (own.isEmpty()) {
            return place + " changes";
        }
        return own.stream().allMatch(write -> write.is(Fact.DECLARED))
                ? "the test reads " + place + " with reading(...)"
                : "the application writes to " + place;
    }

    public boolean is(Fact fact) {
        return facts.contains(fact);
    }
}
