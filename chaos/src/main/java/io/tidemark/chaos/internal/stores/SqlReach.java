package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.tables.ObjectName;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that statements read and write, also through views, routines, triggers and cascades.
 *
 * @param isOpaque true if some of that code cannot be read, so that it may reach any table
 * @param messages the kinds of {@link SentMessages} that they may send
 */
record SqlReach(Set<Access> accesses, boolean isOpaque, Set<String> messages) {
    static final SqlReach NONE = new SqlReach(Set.of(), false, Set.of());
    static final SqlReach ANY = new SqlReach(Set.of(), true, Set.of());

    enum Verb {
        READ,
        INSERT,
        UPDATE,
        DELETE;

        static final Set<Verb> WRITES = Set.of(INSERT, UPDATE, DELETE);
    }

    /** @param isCounted true if the row count in the statement's response covers it */
    record Access(ObjectName table, Verb verb, boolean isCounted) {}

    SqlReach and(SqlReach other) {
        Set<Access> both = new HashSet<>(accesses);
        both.addAll(other.accesses);
        Set<String> sent = new HashSet<>(messages);
        sent.addAll(other.messages);
        return new SqlReach(both, isOpaque || other.isOpaque, sent);
    }

    /** Returns the writes of the code that can be read. */
    SqlReach writes() {
        return new SqlReach(
                accesses.stream().filter(access -> access.verb != Verb.READ).collect(Collectors.toSet()),
                false,
                Set.of());
    }

    Stream<ObjectName> writtenTables() {
        return accesses.stream().filter(access -> access.verb != Verb.READ).map(Access::table);
    }

    /** Returns what the code that can be read does to a table. */
    Set<Verb> verbsOn(ObjectName table) {
        return accesses.stream()
                .filter(access -> access.table.mayBe(table))
                .map(Access::verb)
                .collect(Collectors.toSet());
    }

    Set<Verb> writesOn(ObjectName table) {
        return verbsOn(table).stream().filter(Verb.WRITES::contains).collect(Collectors.toSet());
    }

    boolean includes(ObjectName table) {
        return isOpaque || !verbsOn(table).isEmpty();
    }
}
