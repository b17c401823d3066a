package io.tidemark.chaos.internal.stores;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Keeps an application from dropping its schema when it starts. Hibernate drops foreign keys before tables, and Flyway drops views
 * first. But a harmless start may also drop a constraint or a view, to create it again. So from the first drop on, the database gets
 * no definition. If the start ends without the drop of a table, the replay is repeated with all statements. Thread-safe.
 */
final class SchemaGuard {
    private static final Pattern DROP_OF_TABLES =
            statement("(?:drop (?:table|schema|database|all objects|owned)|create or replace table)\\b[^;]*");
    private static final Pattern DROP_OF_ALL = statement("drop (?:schema|database|all objects|owned)\\b");
    private static final Pattern DROP = statement("(?:alter\\b[^;]*\\b)?drop\\b(?! temporary| prepare)");
    private static final Pattern DEFINITION = statement("(?:create|alter|drop|comment|grant|revoke)\\b");

    private Phase phase = Phase.STARTING;

    private enum Phase {
        STARTING,
        SKIPPING,
        /** The first start has shown that it drops no table. */
        STARTING_AGAIN,
        STARTED
    }

    private static Pattern statement(String regex) {
        return Pattern.compile("(?i)(?:^|;) ?" + regex);
    }

    /**
     * Returns true if the database must not get this SQL.
     *
     * @param hasRowsIn tells whether a statement names a table in which the test has left rows
     */
    synchronized boolean skips(String service, String sql, Predicate<String> hasRowsIn) {
        if (DROP_OF_ALL.matcher(sql).find()
                || DROP_OF_TABLES
                        .matcher(sql)
                        .results()
                        .anyMatch(drop -> phase != Phase.STARTED || hasRowsIn.test(drop.group()))) {
            throw new CannotRestore("its application drops tables of [" + service + "]"
                    + (phase == Phase.STARTED ? "" : " when it starts")
                    + ", which could not be undone. The statement was held back. Let only the test create the schema");
        }
        if (phase == Phase.STARTING && DROP.matcher(sql).find()) {
            phase = Phase.SKIPPING;
        }
        return phase == Phase.SKIPPING && DEFINITION.matcher(sql).find();
    }

    synchronized boolean hasSkipped() {
        return phase == Phase.SKIPPING;
    }

    synchronized void beforeInput() {
        phase = hasSkipped() ? phase : Phase.STARTED;
    }

    /** @param hasStarted false if the replay has ended for another reason before the start could show its drops */
    synchronized void onApplicationEnded(boolean hasStarted) {
        if (hasSkipped()) {
            phase = hasStarted ? Phase.STARTING_AGAIN : Phase.STARTING;
        }
    }
}
