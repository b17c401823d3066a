package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.internal.engine.effects.Place;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class H2RestoresTest extends DatabaseRestores {
    /** Raises the version before an update, and writes to audit after any write. */
    public static final class Auditing implements org.h2.api.Trigger {
        private boolean isBefore;

        @Override
        public void init(Connection connection, String schema, String name, String table, boolean before, int type) {
            isBefore = before;
        }

        @Override
        public void fire(Connection connection, Object[] old, Object[] row) throws SQLException {
            if (isBefore) {
                row[2] = (Integer) old[2] + 1;
                return;
            }
            try (Statement statement = connection.createStatement()) {
                statement.execute("insert into audit(what) values ('written')");
            }
        }
    }

    public static final class Forbidding implements org.h2.api.Trigger {
        @Override
        public void fire(Connection connection, Object[] old, Object[] row) throws SQLException {
            throw new SQLException("forbidden", "45000");
        }
    }

    @Override
    void createDatabase() {}

    @Override
    void dropDatabase() {}

    @Override
    Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:h2:mem:" + database);
    }

    @Override
    void breakOff(Connection connection) throws SQLException {
        connection.close();
    }

    @Override
    String stored() {
        return "";
    }

    @Override
    String numbers(int count) {
        return "(select x n from system_range(1, " + count + "))";
    }

    @Override
    List<List<String>> rareColumns() {
        return List.of(
                List.of("varbinary", "X'00ff27'", "X''"),
                List.of("blob", "X'80'", "X'81'"),
                List.of("clob", "'it''s \\ {x} ?'", "''"),
                List.of("char(4)", "'ä'", "'😀'"),
                List.of("json", "JSON '{\"a\":[1,\"''\"]}'", "JSON '\"b\"'"),
                List.of("varchar array", "array['a, b', null, 'null']", "array[]"),
                List.of("int array array", "array[array[1], array[2, 3]]", "array[null]"),
                List.of("row(a int, b varbinary)", "row(1, X'ff')", "row(null, X'00')"),
                List.of("enum('on', 'off')", "'on'", "'off'"),
                List.of("uuid", "'" + UUID.randomUUID() + "'", "'" + UUID.randomUUID() + "'"),
                List.of(
                        "timestamp(9) with time zone",
                        "'2020-10-25 02:30:00.123456789+02'",
                        "'1500-01-01 00:00:00-09:30'"),
                List.of("timestamp(9) on update localtimestamp", "'2020-01-01 00:00:00'", "'2020-01-01 00:00:00'"),
                List.of("numeric(40, 10)", "123456789012345678901234567890.1", "-0.0000000001"),
                List.of("real", "0.1234567", "'NaN'"),
                List.of("double precision", "0.30000000000000004", "1e-300"),
                List.of("interval day to second", "interval '1 2:03:04.5' day to second", "interval -'1' day"),
                List.of("boolean", "true", "false"));
    }

    @Override
    void createTriggers() throws SQLException {
        String call = " on account for each row call '" + Auditing.class.getName() + "'";
        run(
                "create trigger raising before update" + call,
                "create trigger auditing after insert, update, delete" + call);
    }

    @Override
    void forbidDeletion() throws SQLException {
        run("create trigger forbidding before delete on payment for each row call '" + Forbidding.class.getName()
                + "'");
    }

    @Test
    void databaseInMemoryLastsUntilTheStoresAreClosed() throws SQLException {
        ownRun(pay());
        writer.close();
        writer = connect();
        assertThat(rows("payment")).hasSize(1);

        writer.close();
        stores.close();

        writer = connect();
        assertThatThrownBy(() -> rows("payment")).hasMessageContaining("not found");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE",
                "MODE=MySQL",
                "MODE=Oracle",
                "MODE=MSSQLServer",
                "DATABASE_TO_UPPER=FALSE"
            })
    void secondDatabaseIsRestoredInAnyMode(String settings) throws Exception {
        ownRun();
        writer.close();
        String url = "jdbc:h2:mem:second" + database + ";" + settings;
        writer = DriverManager.getConnection(url);
        run(
                "create table log(id int generated by default as identity primary key, line varchar(9))",
                "create table bag(n int)");
        stores.addDatabase("second", () -> DriverManager.getConnection(url));
        stores.addDatabase("again", () -> DriverManager.getConnection(url));
        String[] writes = {"insert into log(line) values ('a')", "insert into bag values (1)"};
        for (String write : writes) {
            LongConsumer done = announce("again", write);
            run(write);
            done.accept(1);
        }
        assertThat(stores.changes(before, stores.save()))
                .extracting(Place::service)
                .containsExactly("second", "second");

        stores.finish();

        assertThat(rows("log", "bag")).isEmpty();
    }
}
