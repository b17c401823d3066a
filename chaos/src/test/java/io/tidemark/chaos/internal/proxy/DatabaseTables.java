package io.tidemark.chaos.internal.proxy;

import static io.tidemark.chaos.internal.proxy.DatabaseFaults.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.chaos.internal.tables.Table;
import io.tidemark.chaos.internal.tables.Table.Column;
import io.tidemark.chaos.internal.tables.TableReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reader of tables against a database that a subclass provides. The reader also sees the tables of other tests. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class DatabaseTables {
    final String table = "t" + UUID.randomUUID().toString().replace("-", "");
    Connection writer;
    Connection connection;
    TableReader reader;

    abstract String url();

    /** Returns the type of a column that the database counts up. */
    abstract String counterType();

    abstract String textType();

    abstract String bytesType();

    @BeforeEach
    void connect() throws SQLException {
        writer = DriverManager.getConnection(url());
        connection = DriverManager.getConnection(url());
        reader = new TableReader(connection, 3);
        run(
                writer,
                "create table " + table + "(id " + counterType() + " primary key, version int, note " + textType()
                        + ", content " + bytesType() + ", due date)");
        run(writer, "insert into " + table + "(version) values (7)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        try (Connection last = writer) {
            last.setAutoCommit(true);
            run(last, "drop table if exists " + table);
            run(last, "drop table if exists " + table + "_more");
        }
    }

    @Test
    void readsKeysCountersAndBookkeeping() throws SQLException {
        assertThat(read(table))
                .isEqualTo(new Table(
                        table,
                        List.of(
                                new Column("id", true, true),
                                new Column("version", true, false),
                                new Column("note", false, false),
                                new Column("content", false, false, true)),
                        List.of("id"),
                        List.of(List.of("1", "7", "", ""))));
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                Connection.TRANSACTION_READ_UNCOMMITTED,
                Connection.TRANSACTION_REPEATABLE_READ,
                Connection.TRANSACTION_SERIALIZABLE
            })
    void seesWhatIsCommittedAndHoldsNoLock(int isolation) throws SQLException {
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
        writer.setAutoCommit(false);
        run(writer, "update " + table + " set version = 8");
        assertThat(cell(1)).isEqualTo("7");
        writer.commit();
        assertThat(cell(1)).isEqualTo("8");
        run(writer, "truncate table " + table);
        writer.commit();
        assertThat(read(table).rows()).isEmpty();

        reader.close();
        assertThat(connection.getTransactionIsolation()).isEqualTo(isolation);
        assertThat(connection.getAutoCommit()).isFalse();
    }

    @Test
    void givesTheConnectionItsSettingsBack() throws SQLException {
        reader.read();
        reader.close();

        assertThat(connection.getAutoCommit()).isTrue();
        assertThat(connection.getNetworkTimeout()).isZero();
    }

    @Test
    void longValueIsCutAndDependsOnItsEnd() throws SQLException {
        store("ä1");
        assertThat(List.of(cell(2), cell(3))).containsOnly("ä1");
        store("ä".repeat(50_000) + 1);
        List<String> before = List.of(cell(2), cell(3));
        store("ä".repeat(50_000) + 2);

        assertThat(List.of(cell(2), cell(3)))
                .allMatch(value -> value.length() < 4_100)
                .doesNotContainAnyElementsOf(before);
    }

    @Test
    void followsTablesAndColumnsThatComeAndGo() throws SQLException {
        reader.read();
        run(writer, "alter table " + table + " drop column note");
        assertThat(read(table).columns()).hasSize(3);
        run(writer, "create table " + table + "_more(due date)");
        await("the new table")
                .pollInSameThread()
                .atMost(Duration.ofSeconds(30))
                .until(() -> names().contains(table + "_more"));
        run(writer, "drop table " + table + "_more");

        assertThat(names()).containsExactly(table);
        assertThat(ownGaps()).isEmpty();
    }

    @Test
    void tableWithTooManyRowsIsAGap() throws SQLException {
        run(writer, "insert into " + table + "(version) values (1), (2)");
        assertThat(read(table).rows()).hasSize(3);
        run(writer, "insert into " + table + "(version) values (3)");

        assertThat(names()).isEmpty();
        assertThat(ownGaps()).containsExactly("Table " + table + " was not compared, because it is too large.");
    }

    @Test
    void closedConnectionIsAnErrorAndNoGap() throws SQLException {
        reader.read();
        connection.close();

        assertThatThrownBy(reader::read).isInstanceOf(SQLException.class);
        reader.close();
    }

    /** Returns the only row of a second table. */
    List<String> rowOf(String columns, String values) throws SQLException {
        run(writer, "create table " + table + "_more(" + columns + ")");
        run(writer, "insert into " + table + "_more values (" + values + ")");
        return read(table + "_more").rows().get(0);
    }

    void assertOnlyTheSecondTableIsRead() throws SQLException {
        assertThat(names()).containsExactly(table + "_more");
        assertThat(ownGaps()).singleElement().asString().contains("Table " + table + " was not", "SQL state");
    }

    List<String> ownGaps() {
        return reader.gaps().stream().filter(gap -> gap.contains(table)).toList();
    }

    List<String> names() throws SQLException {
        return reader.read().stream()
                .map(Table::name)
                .filter(name -> name.contains(table))
                .toList();
    }

    private Table read(String name) throws SQLException {
        return reader.read().stream()
                .filter(found -> found.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(ownGaps()));
    }

    private String cell(int index) throws SQLException {
        return read(table).rows().get(0).get(index);
    }

    private void store(String text) throws SQLException {
        try (PreparedStatement update = writer.prepareStatement("update " + table + " set note = ?, content = ?")) {
            update.setString(1, text);
            update.setBytes(2, text.getBytes(UTF_8));
            update.executeUpdate();
        }
    }
}
