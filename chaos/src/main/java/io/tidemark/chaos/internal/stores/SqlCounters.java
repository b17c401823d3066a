package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.stores.SqlDialect.Counter;
import io.tidemark.chaos.internal.tables.ObjectName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The sequences and counters of a database. They go on during the replays, so that generated ids differ. At the end, one is set back
 * only if the application can have drawn from it, and nobody else was seen to. A gap is harmless, but a number given out twice is not.
 */
final class SqlCounters {
    private static final Pattern DRAWS = Pattern.compile("(?i)\\b(nextval|setval|next\\s+value\\s+for)\\b");

    private final SqlSession session;
    private final SqlWatch watch;
    private final Map<ObjectName, Counter> saved = new LinkedHashMap<>();

    /** PostgreSQL has the name of the sequence in a value, which the proxy does not show. */
    private volatile boolean mayHaveDrawnFromAny;

    SqlCounters(SqlSession session, SqlWatch watch) {
        this.session = session;
        this.watch = watch;
        read().forEach(this::save);
    }

    private void save(Counter counter) {
        saved.put(counter.name(), counter);
        if (counter.isSequence() && !counter.setBack().isEmpty()) {
            watch.include(counter.name());
        }
    }

    /** Returns the addresses of the draws that an insert into these tables causes. */
    Set<List<String>> drawsOf(Set<ObjectName> tables) {
        return saved.values().stream()
                .filter(counter -> !Collections.disjoint(counter.tables(), tables))
                .map(counter -> SqlWatch.drawFrom(counter.name()).address())
                .collect(Collectors.toSet());
    }

    private List<Counter> read() {
        return session.retrying(
                "Reading the sequences of", () -> session.dialect().counters(session));
    }

    /** Sees a statement of the application, or code that it may run. Thread-safe. */
    void onSql(String sql) {
        if (DRAWS.matcher(sql).find()) {
            mayHaveDrawnFromAny = true;
        }
    }

    /** Saves the sequences of MariaDB that are about to be used. */
    void saveReached(SqlLinks links, SqlReach reach) throws SQLException {
        for (ObjectName sequence : links.namesOf(SqlLinks.Kind.SEQUENCE)) {
            boolean isReached = sequence.owner().equals(links.home)
                    ? reach.includes(sequence)
                    : !reach.verbsOn(sequence).isEmpty();
            if (isReached && !saved.containsKey(sequence)) {
                session.dialect().sequence(session, sequence).ifPresent(this::save);
            }
        }
    }

    /**
     * Sets back those that the replays have moved. Returns a sentence for each that stays ahead.
     *
     * @param isWritten accepts the tables that the replays may have written
     * @param read the tables whose rows are known
     * @param differing the tables that are not as the test has left them. A counter must not give out their ids again.
     * @param isShared accepts the counters from which somebody else may have drawn
     */
    List<String> setBack(
            Predicate<ObjectName> isWritten,
            Set<ObjectName> read,
            Set<ObjectName> differing,
            Predicate<Counter> isShared) {
        List<String> ahead = new ArrayList<>();
        List<Counter> now = read();
        for (Counter counter : saved.values()) {
            if (counter.tables().stream().noneMatch(isWritten)
                    && !(counter.isSequence() && mayHaveDrawnFromAny && read.containsAll(counter.tables()))) {
                continue;
            }
            String subject =
                    "The sequence " + (counter.isSequence() ? "" : "of ") + counter.name() + " in " + session.name();
            if (counter.setBack().isEmpty()) {
                ahead.add(subject + " is not set back, because the test's user may not read it, or MariaDB caches it");
            } else if (!now.contains(counter)) {
                if (isShared.test(counter)) {
                    ahead.add(subject + " stays ahead, because somebody else may have drawn from it");
                } else if (counter.tables().isEmpty()
                        ? !differing.isEmpty()
                        : !Collections.disjoint(counter.tables(), differing)) {
                    ahead.add(subject + " stays ahead, because rows that stay may have its values");
                } else if (!session.retrying("Setting back the sequences of", () -> set(counter))) {
                    ahead.add(subject
                            + " stays ahead, because the test's user may not set it, or a transaction locks it");
                }
            }
        }
        return ahead;
    }

    private boolean set(Counter counter) throws SQLException {
        try {
            for (String statement : counter.setBack()) {
                session.execute(statement);
            }
        } catch (SQLException e) {
            session.connection().rollback();
            return false;
        }
        session.connection().commit();
        return true;
    }
}
