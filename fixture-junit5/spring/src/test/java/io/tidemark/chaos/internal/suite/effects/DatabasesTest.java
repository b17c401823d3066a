package io.tidemark.chaos.internal.suite.effects;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class DatabasesTest {
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final SingleConnectionDataSource own = new SingleConnectionDataSource(url, false);
    private final JdbcTemplate sql = new JdbcTemplate(own);
    private final Set<String> gaps = new TreeSet<>();
    private final Databases databases = new Databases(Map.of("shop", new DriverManagerDataSource(url)), gaps);

    @BeforeEach
    void createTables() {
        sql.execute("""
                create schema shop;
                create table shop."order"(id int primary key, total int, state text, pin int, password text, trace text,
                    version int, touched timestamp, stamp bigint);
                insert into shop."order" values (1, 755, 'new', 1234, 'old', 'a1', 0, now(), 0);
                create table line(amount int);
                insert into line values (5);
                create table audit_log(note text)""");
        databases.changes();
    }

    @AfterEach
    void dropTheDatabase() {
        own.destroy();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            update shop."order" set total = 555      | changed order.total from 755 to 555 | true
            update shop."order" set state = 'paid'   | changed order.state                 | true
            update shop."order" set pin = 4321       | changed order.pin                   | false
            update shop."order" set password = 'new' | changed order.password              | false
            update shop."order" set trace = 'b2'     | changed order.trace                 | false
            update line set amount = 6               | changed line.amount from 5 to 6     | true
            insert into line values (5)              | added a row to line                 | true
            delete from line                         | deleted a row from line             | true
            update shop."order" set version = 1      | changed order.version from 0 to 1   | false
            update shop."order" set stamp = 5        | changed order.stamp from 0 to 5     | true
            insert into audit_log values ('again')   | added a row to audit_log            | false
            """)
    void describesAChangeWithoutTextOrSecrets(String statement, String text, boolean isCertain) {
        sql.execute(statement);

        assertThat(databases.changes())
                .singleElement()
                .returns(text, Change::text)
                .returns(isCertain, change -> change.doubt().isEmpty());
    }

    @Test
    void currentTimeAndReplacedRowsAreNoChange() {
        sql.update("update shop.\"order\" set touched = now(), stamp = ?", System.currentTimeMillis());
        assertThat(databases.changes()).isEmpty();
        sql.execute("update shop.\"order\" set id = 2");
        assertThat(databases.changes()).isEmpty();
        assertThat(gaps).isEmpty();
    }

    @Test
    void neitherWaitsForAnOpenTransactionNorSeesIt() throws SQLException {
        own.getConnection().setAutoCommit(false);
        sql.execute("update line set amount = 6");

        assertThat(databases.changes()).isEmpty();
        assertThat(gaps).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oracle", "MSSQLServer"})
    void readsAModeWithoutLimit(String mode) {
        sql.execute("set mode " + mode + "; update line set amount = 6");

        assertThat(databases.changes()).extracting(Change::text).containsExactly("changed line.amount from 5 to 6");
    }

    @Test
    void changeOfAnArrayIsSeenAndInDoubt() {
        sql.execute("create table basket(coupons int array); insert into basket values (null)");
        databases.changes();
        sql.execute("update basket set coupons = array[5]");

        assertThat(databases.changes())
                .singleElement()
                .matches(change -> !change.doubt().isEmpty());
    }

    @Test
    void leavesNoTransactionToAPoolThatDoesNotRollBack() throws SQLException {
        SingleConnectionDataSource pool = new SingleConnectionDataSource(url, true);
        pool.setAutoCommit(false);
        pool.getConnection().setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        Databases pooled = new Databases(Map.of("shop", new DelegatingDataSource(pool)), gaps);
        pooled.changes();
        sql.execute("update line set amount = 6");

        assertThat(pooled.changes()).hasSize(1);
        pool.destroy();
    }

    @Test
    void largeTableIsAGap() {
        sql.execute("insert into line select x from system_range(1, " + Databases.MOST_ROWS + ")");

        assertThat(databases.changes()).isEmpty();
        assertThat(gaps).containsExactly("Table line was not compared, because it is too large.");
    }

    @Test
    void leavesASharedConnectionOpenAndQuotesNoUrl() throws SQLException {
        new Databases(Map.of("own", own, "broken", new DriverManagerDataSource("jdbc:none:password=hunter2")), gaps)
                .changes();

        assertThat(own.getConnection().isClosed()).isFalse();
        assertThat(gaps).hasSize(2).noneMatch(sentence -> sentence.contains("hunter2"));
    }
}
