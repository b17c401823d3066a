package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a real driver and its server agree after each fault. A subclass provides the database. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class DatabaseFaults {
    final String table = "t" + UUID.randomUUID().toString().replace("-", "");
    final String insert = "insert into " + table + " values (?, ?)";
    final ProxiedService proxy = new ProxiedService();
    Connection direct;
    Connection connection;

    abstract String url();

    boolean errorAbortsTransaction() {
        return false;
    }

    String textType() {
        return "text";
    }

    @BeforeEach
    void connect() throws SQLException {
        direct = DriverManager.getConnection(url());
        run(direct, "create table " + table + "(id int primary key, note " + textType() + ")");
        connection = proxy.connect(url());
    }

    @AfterEach
    void close() throws SQLException {
        try (proxy) {
            direct.close();
        }
    }

    @Test
    void namesOnlyTheRequestsOfTheApplication() throws SQLException {
        assertThat(connection.isValid(60)).isTrue();
        run(connection, "select 1");
        connection.setTransactionIsolation(connection.getTransactionIsolation());
        connection.setAutoCommit(false);
        book(connection, -1);
        connection.commit();
        run(connection, "insert into " + table + " values (2, 'secret'), (3, null)");
        ids(connection);
        connection.rollback();

        assertThat(proxy.requests())
                .extracting(Exchange::statement)
                .containsExactly(insert, "COMMIT", insert, "select id from " + table + " order by id", "ROLLBACK");
        assertThat(proxy.requests()).extracting(Exchange::isChange).containsExactly(true, true, true, false, true);
        assertThat(proxy.requests()).extracting(Exchange::canFail).containsExactly(true, true, true, true, false);
    }

    @Test
    void preparedStatementWorksAfterEachError() throws SQLException {
        try (PreparedStatement book = connection.prepareStatement(insert)) {
            for (int id = 0; id < 7; id++) {
                book.setInt(1, id);
                book.setString(2, "x".repeat(id == 3 ? 600_000 : id));
                proxy.fail("");
                assertFails(book::executeUpdate);
                assertFails(() -> ids(connection));
                assertThat(ids(direct)).hasSize(id);
                proxy.heal();
                assertThat(book.executeUpdate()).isOne();
            }
        }
        assertThat(ids(connection)).containsExactly(0, 1, 2, 3, 4, 5, 6);
    }

    @Test
    void failedStreamLeavesNothingBehind() throws SQLException {
        try (PreparedStatement book = connection.prepareStatement(insert)) {
            book.setInt(1, 1);
            book.setCharacterStream(2, new StringReader("aä€".repeat(9000)));
            proxy.fail("");
            assertFails(book::executeUpdate);
            proxy.heal();
            book.setCharacterStream(2, new StringReader("four"));
            book.executeUpdate();
        }
        assertThat(numbers(direct, "select length(note) from " + table)).containsExactly(4);
    }

    @Test
    void failedCommitHasRolledBack() throws SQLException {
        connection.setAutoCommit(false);
        for (int id = 0; id < 4; id += 2) {
            book(connection, id);
            proxy.fail("COMMIT");
            assertFails(connection::commit);
            proxy.heal();
            book(connection, id + 1);
            assertThat(ids(direct)).hasSize(id / 2);
            connection.commit();
        }
        assertThat(ids(direct)).containsExactly(1, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void errorLeavesTheTransactionAsTheServerWould(boolean isFirst) throws SQLException {
        connection.setAutoCommit(false);
        if (!isFirst) {
            book(connection, 1);
        }
        proxy.fail("");
        assertFails(() -> book(connection, 2));
        proxy.heal();
        if (errorAbortsTransaction()) {
            assertThatThrownBy(() -> book(connection, 3)).hasMessageContaining("transaction is aborted");
            connection.rollback();
        }
        book(connection, 3);
        assertThat(ids(direct)).isEmpty();
        connection.commit();

        assertThat(ids(direct)).isEqualTo(isFirst || errorAbortsTransaction() ? List.of(3) : List.of(1, 3));
    }

    @Test
    void failedBatchCanBeRepeated() throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement book = connection.prepareStatement(insert)) {
            proxy.fail("insert");
            assertFails(() -> bookBatch(book));
            connection.rollback();
            proxy.heal();
            bookBatch(book);
        }
        // Around here, the sequence numbers of MySQL's packets begin again.
        for (int rows = 250; rows < 258; rows++) {
            assertThat(numbers(connection, "select id from " + table + " limit " + rows))
                    .hasSize(rows);
        }
        proxy.loseAnswers("COMMIT");
        assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
        assertThat(ids(direct)).hasSize(260);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void holdsOneConnectionBeforeOrAfterTheWork(boolean isAnswered) throws Exception {
        Future<Exchange> held = proxy.hold(one -> one.isAnswered() == isAnswered);
        FutureTask<Integer> slow = new FutureTask<>(() -> book(connection, 1));
        new Thread(slow).start();
        held.get();
        try (Connection other = proxy.connect(url())) {
            assertThat(ids(other)).hasSize(isAnswered ? 1 : 0);
        }
        assertThat(slow.isDone()).isFalse();
        proxy.heal();
        assertThat(slow.get()).isOne();
    }

    static void assertFails(ThrowingCallable request) {
        assertThatThrownBy(request)
                .hasMessageContaining("Tidemark has failed")
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isIn("40001", "HYT00", "HY000"));
    }

    int book(Connection through, int id) throws SQLException {
        try (PreparedStatement book = through.prepareStatement(insert)) {
            book.setInt(1, id);
            book.setString(2, "it's a \"secret\"");
            return book.executeUpdate();
        }
    }

    private static void bookBatch(PreparedStatement book) throws SQLException {
        book.clearBatch();
        for (int id = 0; id < 260; id++) {
            book.setInt(1, id);
            book.setString(2, "note");
            book.addBatch();
        }
        book.executeBatch();
    }

    List<Integer> ids(Connection through) throws SQLException {
        return numbers(through, "select id from " + table + " order by id");
    }

    static List<Integer> numbers(Connection through, String sql) throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        try (PreparedStatement query = through.prepareStatement(sql);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
        }
        return numbers;
    }

    static void run(Connection through, String sql) throws SQLException {
        try (Statement statement = through.createStatement()) {
            statement.execute(sql);
        }
    }
}
