package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.servers.NamedHosts;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import io.tidemark.chaos.internal.proxy.service.Witness;
import io.tidemark.chaos.internal.proxy.sql.Dialect;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for each kind of database. Each test has a database of its own, in which it also plays the application. */
abstract class DatabaseRestores {
    final SavedStores stores = new SavedStores(NamedHosts.parse("localhost"));
    final StoreGuard guard = new StoreGuard(stores, new DatabaseLogins(Map.of()));
    final List<String> console = new ArrayList<>();
    final Set<String> waived = new HashSet<>();
    final String database = "ledger" + UUID.randomUUID().toString().replace("-", "");
    /** Runs before each statement of the stores, and before and after their commits. */
    Hook hook = (connection, sql) -> {};

    Connection writer;
    Checkpoint before;
    Checkpoint after;

    interface Hook {
        void on(Connection connection, String sql) throws SQLException;
    }

    abstract void createDatabase() throws SQLException;

    abstract void dropDatabase() throws SQLException;

    abstract Connection connect() throws SQLException;

    /** Returns the definitions of rare columns, each with two values. */
    abstract List<List<String>> rareColumns() throws SQLException;

    /** Lets each write to account add a row to audit, and each update raise its column version. */
    abstract void createTriggers() throws SQLException;

    /** Lets the deletion of a payment fail. */
    abstract void forbidDeletion() throws SQLException;

    /** Returns a table with the column n, which counts from 1. */
    abstract String numbers(int count);

    String counter() {
        return "int generated always as identity";
    }

    String withoutCache() {
        return "";
    }

    String next(String sequence) {
        return "next value for " + sequence;
    }

    boolean showsStatementsOfOthers() {
        return true;
    }

    String stored() {
        return " stored";
    }

    @BeforeEach
    void createTables() throws SQLException {
        createDatabase();
        writer = connect();
        run(
                "create table account(id varchar(20) primary key, balance int, version int default 0)",
                "create table payment(id " + counter()
                        + " primary key, ord varchar(20), customer varchar(20), amount int)",
                "create table audit(id " + counter() + " primary key, what varchar(20))",
                "insert into account(id, balance) values ('c-7', 0), ('c-8', 5)");
    }

    @AfterEach
    void dropTables() throws SQLException {
        stores.close();
        writer.close();
        dropDatabase();
    }

    void run(String... statements) throws SQLException {
        for (String sql : statements) {
            try (Statement statement = writer.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    /** Reads with other code than the stores do. */
    List<String> rows(String... tables) throws SQLException {
        List<String> rows = new ArrayList<>();
        for (String table : tables) {
            try (Statement statement = writer.createStatement();
                    ResultSet found =
                            statement.executeQuery(table.startsWith("select") ? table : "select * from " + table)) {
                while (found.next()) {
                    List<String> cells = new ArrayList<>();
                    for (int index = 1; index <= found.getMetaData().getColumnCount(); index++) {
                        boolean isBytes =
                                found.getMetaData().getColumnTypeName(index).matches("(?i)(var)?binary.*|.*blob");
                        cells.add(isBytes ? Arrays.toString(found.getBytes(index)) : found.getString(index));
                    }
                    rows.add(String.join(" ", cells));
                }
            }
        }
        return rows.stream().sorted().toList();
    }

    /** Shows a statement to the guard, as the proxy does. An obstacle that makes a replay repeat is thrown by the next restore. */
    LongConsumer announce(String service, String sql) {
        try {
            return show(service, sql);
        } catch (IOException e) {
            guard.check();
            nextReplay();
            throw new AssertionError("The guard has held back " + sql, e);
        }
    }

    /** @throws IOException if the guard holds the statement back */
    LongConsumer show(String service, String sql) throws IOException {
        String text = Dialect.STANDARD.withoutValues(sql, true);
        assertThat(guard.skips(service, text)).isFalse();
        return guard.before(
                new Witness.Request(service, new InetSocketAddress(0), ServiceRequest.ofSql(text), null, List.of()));
    }

    /** Runs statements of the application in a replay. */
    void replay(String... statements) throws SQLException {
        for (String sql : statements) {
            LongConsumer done = announce("db", sql);
            try (Statement statement = writer.createStatement()) {
                statement.execute(sql);
                done.accept(statement.getUpdateCount());
            }
        }
    }

    /** Lets the application read these tables in one statement. */
    void reach(String... tables) {
        announce("db", "select * from " + String.join(", ", tables)).accept(0);
    }

    void nextReplay() {
        guard.onApplicationEnded();
        stores.restore(before);
    }

    <T> T hooked(Class<T> type, T real, Connection connection) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader() == null ? getClass().getClassLoader() : type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    boolean isCommit = method.getName().equals("commit");
                    if (isCommit || method.getName().startsWith("execute")) {
                        hook.on(connection, isCommit ? "commit" : (String) arguments[0]);
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        if (isCommit) {
                            hook.on(connection, "committed");
                        }
                        return method.getName().equals("createStatement")
                                ? hooked(Statement.class, (Statement) result, connection)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    void ownRun(String... statements) throws SQLException {
        stores.addDatabase("db", () -> {
            Connection connection = connect();
            return hooked(Connection.class, connection, connection);
        });
        before = stores.save();
        run(statements);
        after = stores.save();
        stores.beginReplays(List.of(before, after), new SavedStores.Terms(waived, console::add));
        nextReplay();
    }

    static String[] pay() {
        return new String[] {
            "insert into payment(ord, customer, amount) values ('o-1', 'c-7', 30)",
            "update account set balance = balance + 30 where id = 'c-7'"
        };
    }

    /** Goes back to the state before the statements, replays them, goes back again, and finishes. */
    void assertRoundTrip(List<String> tables, String... statements) throws SQLException {
        String[] all = tables.toArray(String[]::new);
        List<String> first = rows(all);
        ownRun(statements);
        List<String> last = rows(all);
        assertThat(last).isNotEqualTo(first);

        reach(all);
        assertThat(rows(all)).isEqualTo(first);
        replay(statements);
        nextReplay();
        assertThat(rows(all)).isEqualTo(first);
        assertThat(stores.changes(before, stores.save())).isEmpty();
        stores.finish();
        assertThat(rows(all)).isEqualTo(last);
        assertThat(stores.unread()).isEmpty();
    }

    @Test
    void changesAreTheNewChangedAndDeletedRows() throws SQLException {
        String text = "x".repeat(5_000);
        run("create table note(body varchar(6000), seen timestamp null)");
        ownRun(
                "insert into payment(ord, customer, amount) values ('o-1', '', null)",
                "update account set balance = 30 where id = 'c-7'",
                "delete from account where id = 'c-8'",
                "insert into note values ('{\"a\":\"" + text + "\"}', null)");

        List<Place> places = stores.changes(before, after);

        assertThat(places).extracting(Place::name).containsExactly("account", "note", "payment");
        assertThat(places.get(0).effects())
                .extracting(effect -> effect.key() + " " + effect.fields())
                .containsExactly(
                        "c-7 {balance=[30], id=[c-7], version=[0]}",
                        "c-8 {(deleted)=[true], balance=[5], id=[c-8], version=[0]}");
        assertThat(places.get(1).effects().get(0).fields()).isEqualTo(Map.of("body.a", List.of(text)));
        assertThat(places.get(2).effects().get(0).fields()).hasToString("{customer=[], id=[1], ord=[o-1]}");
        assertThat(places.get(2).generated()).containsExactly("id");
    }

    @Test
    void idsGoOnDuringReplaysAndAreSetBackAtTheEnd() throws SQLException {
        ownRun(pay());
        replay(pay());
        replay(pay());
        assertThat(rows("select id from payment")).containsExactly("2", "3");

        stores.finish();

        run(pay());
        assertThat(rows("select id from payment")).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {" primary key", ""})
    void valuesOfAllTypesComeBack(String key) throws SQLException {
        List<List<String>> columns = rareColumns();
        List<String> names = IntStream.range(0, columns.size())
                .mapToObj(index -> "c" + index)
                .toList();
        List<String> parts = new ArrayList<>(List.of("", "", "", ""));
        for (int index = 0; index < columns.size(); index++) {
            parts.set(
                    0,
                    parts.get(0) + ", " + names.get(index) + " "
                            + columns.get(index).get(0));
            parts.set(1, parts.get(1) + ", " + columns.get(index).get(1));
            parts.set(2, parts.get(2) + ", " + columns.get(index).get(2));
            parts.set(
                    3,
                    parts.get(3) + ", " + names.get(index) + " = "
                            + columns.get(index).get(2));
        }
        String insert = "insert into rare(id, " + String.join(", ", names) + ") values ";
        run(
                "create table rare(id int" + key + parts.get(0) + ", twice int generated always as (id * 2)" + stored()
                        + ")",
                insert + "(1" + parts.get(1) + "), (2" + parts.get(1) + "), (3" + parts.get(2) + ")",
                "insert into rare(id) values (4), (5)",
                "insert into rare(id) select n + 9 from " + numbers(2_500));

        assertRoundTrip(
                List.of("rare"),
                "update rare set " + parts.get(3).substring(1) + " where id in (1, 4)",
                "delete from rare where id in (2, 3, 5)",
                insert + "(6" + parts.get(1) + ")");
    }

    @Test
    void equalRowsWithoutAKeyKeepTheirNumber() throws SQLException {
        run("create table log(line varchar(9))", "insert into log values ('a'), ('a'), ('A'), ('b'), ('b'), (null)");

        assertRoundTrip(
                List.of("log"), "insert into log values ('a'), ('A'), (null)", "delete from log where line = 'b'");
    }

    @Test
    void cyclesAndCascadesOfForeignKeysAreUndone() throws SQLException {
        run(
                "create table team(id int primary key, boss int)",
                "create table member(id int primary key, team int not null, mentor int,"
                        + " foreign key (team) references team(id), foreign key (mentor) references member(id))",
                "alter table team add foreign key (boss) references member(id)",
                "create table badge(id int primary key, holder int, foreign key (holder) references member(id) on delete cascade)",
                "insert into team values (1, null), (3, null)",
                "insert into member values (1, 1, null), (5, 3, null)",
                "update team set boss = 1 where id = 1",
                "insert into badge values (1, 1), (2, 5)");

        assertRoundTrip(
                List.of("team", "member", "badge"),
                "insert into team values (2, null)",
                "insert into member values (3, 2, null), (2, 2, 3)",
                "update member set mentor = 2 where id = 3",
                "update team set boss = 2 where id = 2",
                "update badge set holder = 2 where id = 2",
                "update team set boss = null where id = 1",
                "delete from member where id = 1",
                "delete from team where id = 1");
    }

    @Test
    void updateOfAKeyReachesItsChildren() throws SQLException {
        run(
                "create table line(account varchar(20), foreign key (account) references account(id) on update cascade)",
                "insert into line values ('c-8')");
        ownRun(pay());

        replay("update account set balance = 1, id = 'c-9' where id = 'c-8'");
        stores.finish();

        assertThat(rows("line")).containsExactly("c-8");
    }

    @Test
    void writeThatHasChangedNothingInTheTestNeedsNoWayBack() throws SQLException {
        run(pay()[0]);
        forbidDeletion();
        ownRun(pay()[1]);
        guard.onInputWithoutFault();

        replay("insert into payment(ord) select id from account where balance < 0", pay()[1]);
        nextReplay();

        assertThat(guard.preparation()).isEqualTo(Preparation.READY);
        assertThatThrownBy(() -> replay(pay()[0])).hasMessageContaining("The table payment of db cannot be restored");
    }

    @Test
    void swappedUniqueValuesAreUndone() throws SQLException {
        run(
                "create table seat(id int primary key, place int not null unique)",
                "insert into seat values (1, 1), (2, 2)");

        assertRoundTrip(
                List.of("seat"),
                "update seat set place = 3 where id = 1",
                "update seat set place = 1 where id = 2",
                "update seat set place = 2 where id = 1");
    }

    @Test
    void triggersLeaveNoTracesAndStillWork() throws SQLException {
        createTriggers();

        assertRoundTrip(List.of("account", "payment", "audit"), pay());

        run(pay());
        assertThat(rows("select version from account where id = 'c-7'")).containsExactly("2");
        assertThat(rows("audit")).hasSize(2);
    }

    @Test
    void undoThatATriggerForbidsIsRolledBack() throws SQLException {
        forbidDeletion();
        ownRun(pay());

        assertThatThrownBy(() -> replay(pay()))
                .isInstanceOf(CannotRestore.class)
                .hasMessageContaining("The table payment of db cannot be restored");

        assertThat(rows("account", "payment")).containsExactly("1 o-1 c-7 30", "c-7 30 0", "c-8 5 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE", "commit", "committed"})
    void undoIsTriedAgainWhenItsConnectionBreaks(String moment) throws SQLException {
        ownRun(pay());
        List<List<String>> seen = new ArrayList<>();
        hook = (connection, sql) -> {
            if (seen.isEmpty() && (moment.equals("DELETE") ? sql.startsWith(moment) : sql.equals(moment))) {
                breakOff(connection);
                seen.add(rows("account", "payment"));
                throw new SQLException("broken", "08006");
            }
        };

        reach("account", "payment");
        stores.requireNoOtherWriter();

        List<String> undone = List.of("c-7 0 0", "c-8 5 0");
        assertThat(seen)
                .containsExactly(moment.equals("committed") ? undone : List.of("1 o-1 c-7 30", "c-7 30 0", "c-8 5 0"));
        assertThat(rows("account", "payment")).isEqualTo(undone);
    }

    void breakOff(Connection connection) throws SQLException {
        connection.abort(Runnable::run);
    }

    @Test
    void finishUndoesWhatAFailedRestoreHasLeft() throws SQLException {
        ownRun(pay());
        replay(pay());
        replay(pay());
        hook = (connection, sql) -> {
            if (sql.startsWith("DELETE")) {
                breakOff(connection);
                throw new SQLException("jdbc:x?password=hunter2", "08006");
            }
        };
        assertThatThrownBy(this::nextReplay)
                .hasMessageContaining("08006")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
        hook = (connection, sql) -> {};

        stores.finish();

        assertThat(rows("account", "payment")).containsExactly("1 o-1 c-7 30", "c-7 30 0", "c-8 5 0");
    }

    @Test
    void typicalHarmIsUndone() throws SQLException {
        ownRun(pay());
        String[] harm = {
            "insert into payment(ord, customer, amount) values ('o-1', 'c-7', 60), ('o-1', null, null)",
            "insert into audit(what) values ('failed')",
            "update account set balance = 60 where id = 'c-7'"
        };
        replay(harm);

        nextReplay();

        assertThat(rows("account", "payment", "audit")).containsExactly("c-7 0 0", "c-8 5 0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into audit(what) values ('o-1')",
                "insert into payment(ord, customer, amount) values ('o-2', 'c-7', 30)",
                "update account set balance = 6 where id = 'c-8'",
                "delete from account where id = 'c-8'"
            })
    void foreignChangeStaysAndStopsTheReplays(String foreign) throws Exception {
        run("create unique index one_for_an_order on payment(ord)");
        String[] ours = {"select * from payment where ord = 'o-1'", "select * from account where id = 'c-7'"};
        String[] theirs = {"audit", "select * from payment where ord = 'o-2'", "select * from account where id = 'c-8'"
        };
        ownRun(pay());
        replay(pay());
        run(foreign);
        List<String> expected = rows(theirs);

        assertThatThrownBy(this::nextReplay)
                .isInstanceOf(CannotRestore.class)
                .hasMessageContaining("Somebody else writes to db");

        Throwable failure = catchThrowable(stores::finish);
        RescueFiles.take(failure);
        assertThat(failure).hasMessageContaining("db is not as the test has left it");
        assertThat(rows(ours)).containsExactly("1 o-1 c-7 30", "c-7 30 0");
        assertThat(rows(theirs)).isEqualTo(expected);
        run("insert into payment(ord) values ('o-3')");
        assertThat(rows("select id from payment where ord = 'o-3'"))
                .as("the counter stays ahead only of a row that stays")
                .containsExactly(foreign.contains("payment") ? "4" : "2");
    }

    @Test
    void tableOutsideTheReachIsNeverWritten() throws SQLException {
        List<String> statements = new ArrayList<>();
        hook = (connection, sql) -> statements.add(sql);
        ownRun(pay()[0], "insert into audit(what) values ('theirs')");

        replay(pay());
        nextReplay();
        stores.finish();

        assertThat(statements)
                .filteredOn(sql -> sql.matches("(?s)(INSERT|UPDATE|DELETE|ALTER|SELECT setval).*"))
                .isNotEmpty()
                .noneMatch(sql -> sql.matches("(?is).*audit.*"));
        assertThat(console).singleElement().asString().containsIgnoringCase("database " + database);
    }

    @Test
    void rowCountShowsAWriterAtTheMomentOfTheApplicationsWrite() throws SQLException {
        ownRun(pay());
        LongConsumer done = announce("db", pay()[0]);
        run(pay()[0], pay()[0]);
        done.accept(1);

        assertThatThrownBy(stores::requireNoOtherWriter).hasMessageContaining("than the responses");
        assertThatThrownBy(stores::finish).hasMessageEndingWith("payment has 2 more rows (2, 3)");

        assertThat(rows("select id from payment")).containsExactly("1", "2", "3");
    }

    @Test
    void otherWriterOfATableThatTheTestIgnoresStopsNothing() throws SQLException {
        waived.add("audit");
        ownRun(pay());
        replay(pay());
        run("insert into audit(what) values ('theirs')");

        nextReplay();
        stores.finish();

        assertThat(rows("audit", "payment")).containsExactly("1 o-1 c-7 30", "1 theirs");
    }

    @Test
    void resetOfTheTestMayWriteToASavedDatabase() throws SQLException {
        stores.addOwn("payments", () -> rows("payment"), () -> {
            try {
                run("delete from payment");
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        ownRun(pay());
        assertThat(guard.preparation()).isEqualTo(Preparation.REPEAT);

        nextReplay();
        replay(pay());
        nextReplay();
        stores.finish();

        assertThat(rows("account", "payment")).containsExactly("1 o-1 c-7 30", "c-7 30 0", "c-8 5 0");
    }

    @Test
    void referenceToANewKeyIsUndoneWithItsRow() throws SQLException {
        run("create table line(payment int, sku varchar(20), foreign key (payment) references payment(id))");
        String[] ours = {
            "insert into payment(ord, customer) values ('1', 'anna')",
            "insert into line select max(id), 'tea' from payment"
        };
        ownRun(ours);
        replay(ours);

        nextReplay();

        assertThat(rows("payment", "line")).isEmpty();
    }

    @Test
    void valueThatBothHaveChangedStaysAndItsRowIsNamed() throws Exception {
        ownRun(pay());
        replay(pay());
        nextReplay();
        run("update account set balance = 99 where id = 'c-7'");

        assertThatThrownBy(this::nextReplay).hasMessageContaining("wrote nothing");

        Throwable failure = catchThrowable(stores::finish);
        assertThat(rows("account", "payment")).containsExactly("1 o-1 c-7 30", "c-7 99 0", "c-8 5 0");
        assertThat(failure).hasMessageContaining(stores.conflict().orElseThrow());
        assertThat(failure).hasMessageContaining("both changed the row (c-7) of account in db");
        assertThat(RescueFiles.take(failure)).singleElement().asString().contains("c-7", "30");
    }

    @ParameterizedTest
    @Timeout(120)
    @CsvSource({"balance, c-7 1060 0, true", "version, c-7 30 1000, false"})
    void changeThatHasWaitedForTheApplicationsLockStays(String column, String expected, boolean isConflict)
            throws Exception {
        assumeTrue(isConflict || showsStatementsOfOthers());
        ownRun(pay()[1]);
        replay(pay()[1]);

        commitBefore("update account set " + column + " = " + column + " + 1000 where id = 'c-7'", false);

        assertThatThrownBy(this::nextReplay).hasMessageContaining("Somebody else");
        RescueFiles.take(catchThrowable(stores::finish));
        assertThat(rows("account")).containsExactly(expected, "c-8 5 0");
        assertThat(stores.conflict()
                        .filter(text -> text.contains("the row (c-7) of account"))
                        .isPresent())
                .isEqualTo(isConflict);
    }

    @ParameterizedTest
    @Timeout(120)
    @ValueSource(strings = {"update account set balance = 7 where id = 'c-7'", "select * from account for update"})
    void applicationThatWaitsForItsOwnLockIsNoOtherWriter(String sql) throws Exception {
        ownRun(pay()[1]);

        commitBefore(sql, true);

        nextReplay();
        stores.finish();
        assertThat(rows("account")).containsExactly("c-7 30 0", "c-8 5 0");
    }

    @Test
    void noWriteFollowsIfTheDatabaseDoesNotTellWhoWaitsForALock() throws Exception {
        ownRun(pay()[1]);
        replay(pay()[1]);
        hook = (connection, sql) -> {
            if (sql.matches("(?s).*(BLOCKER_ID|NOT granted|row_lock_current_waits).*")) {
                throw new SQLException("permission denied", "42501");
            }
        };

        assertThatThrownBy(() -> replay(pay()[1])).hasMessageContainingAll("sessions that wait for a lock", "42501");

        run("update account set balance = 99 where id = 'c-7'");
        RescueFiles.take(catchThrowable(stores::finish));
        assertThat(rows("account")).containsExactly("c-7 99 0", "c-8 5 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void undoneValueThatOnlyOneReplayHadIsInAFile(int disturbed) throws Exception {
        ownRun(pay()[1]);
        for (int replay = 0; replay < 3; replay++) {
            nextReplay();
            LongConsumer done = announce("db", pay()[1]);
            run(
                    pay()[1],
                    "update account set balance = balance + " + (replay == disturbed ? 1000 : 0) + " where id = 'c-7'");
            done.accept(1);
        }

        stores.finish();

        assertThat(console).last().asString().contains("the row (c-7) of account in db");
        assertThat(RescueFiles.take(console.toString()))
                .singleElement()
                .asString()
                .contains("c-7", "1030");
    }

    /** Lets the application pay in a transaction, for whose lock a statement waits. That statement ends before the commit's response. */
    private void commitBefore(String waiting, boolean isOfApplication) throws Exception {
        try (Connection other = connect();
                SqlSession observer =
                        new SqlSession("db", this::connect, new StoreHosts(NamedHosts.parse("localhost")))) {
            writer.setAutoCommit(false);
            replay(pay()[1]);
            LongConsumer waited = isOfApplication ? announce("db", waiting) : rows -> {};
            FutureTask<Boolean> statement =
                    new FutureTask<>(() -> other.createStatement().execute(waiting));
            new Thread(statement).start();
            while (!statement.isDone()
                    && observer.retrying("Reading", () -> observer.dialect().lockWaits(observer))
                            .isEmpty()) {
                Thread.sleep(5);
            }
            LongConsumer committed = announce("db", "commit");
            writer.commit();
            statement.get();
            committed.accept(0);
            waited.accept(1);
            writer.setAutoCommit(true);
        }
    }

    @Test
    void noFileWouldWipeAnotherColumnWhoseFirstChangeWasNotNoticed() throws Exception {
        ownRun(pay()[1]);
        replay(pay()[1]);
        LongConsumer done = announce("db", pay()[1]);
        run(pay()[1], "update account set version = 1 where id = 'c-7'");
        done.accept(1);
        run("update account set version = 2 where id = 'c-7'");

        assertThat(RescueFiles.take(catchThrowable(stores::finish))).isEmpty();
        assertThat(rows("account")).containsExactly("c-7 30 2", "c-8 5 0");
    }

    @Test
    void otherColumnOfTheSameRowStaysAndNoFurtherWriteFollows() throws Exception {
        run("alter table account add total int generated always as (balance + version)" + stored());
        ownRun(pay());
        replay(pay()[1]);
        nextReplay();
        run("update account set version = 1000 where id = 'c-7'");

        assertThatThrownBy(() -> replay(pay()[1])).hasMessageContaining("Somebody else");

        assertThat(RescueFiles.take(catchThrowable(stores::finish))).isEmpty();
        assertThat(rows("account")).containsExactly("c-7 30 1000 1030", "c-8 5 0 5");
        assertThat(stores.conflict()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            update account set version = 7 where id = 'c-7' | c-7 30 7, c-8 5 0
            insert into account values ('c-9', 1, 0)        | c-7 30 0, c-8 5 0, c-9 1 0
            delete from account where id = 'c-8'            | c-7 30 0
            """)
    void changeThatNoStatementExplainsStaysAlsoAtTheMomentOfTheApplicationsWrite(String foreign, String expected)
            throws Exception {
        ownRun(pay()[1]);
        replay(pay()[1], pay()[1]);
        LongConsumer done = announce("db", pay()[1]);
        run(pay()[1], foreign);
        done.accept(1);

        assertThatThrownBy(this::nextReplay).hasMessageContaining("Somebody else");

        RescueFiles.take(catchThrowable(stores::finish));
        assertThat(rows("account")).containsExactly(expected.split(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            insert into account values ('a', 1, 0)          | update account set version = 7 where id = 'a'   | a 1 7, c-7 0 0, c-8 5 0
            insert into account values ('a', 1, 0)          | delete from account where id = 'a'              | c-7 0 0, c-8 5 0
            delete from account where id = 'c-8'            | insert into account values ('c-8', 9, 0)        | c-7 0 0, c-8 9 0
            update account set balance = 3 where id = 'c-7' | update account set balance = 0 where id = 'c-7' | c-7 0 0, c-8 5 0
            update account set balance = 3 where id = 'c-7' | delete from account where id = 'c-7'            | c-8 5 0
            """)
    void changeOfARowThatTheReplayHasWrittenStays(String own, String foreign, String expected) throws Exception {
        ownRun(own);
        replay(own);
        run(foreign);

        assertThatThrownBy(this::nextReplay).hasMessageContaining("Somebody else");

        RescueFiles.take(catchThrowable(stores::finish));
        assertThat(rows("account")).containsExactly(expected.split(", "));
        assertThat(stores.conflict()).get().asString().contains(") of account");
    }

    @Test
    void changeJustBeforeTheUndoReadsStays() throws Exception {
        ownRun(pay()[1]);
        replay(pay()[1]);
        List<Connection> own = new ArrayList<>();
        hook = (connection, sql) -> own.add(sql.equals("commit") ? connection : null);
        stores.requireNoOtherWriter();
        own.removeIf(Objects::isNull);
        hook = (connection, sql) -> {
            if (own.remove(connection)) {
                run("update account set balance = 99 where id = 'c-7'");
            }
        };

        assertThatThrownBy(this::nextReplay).hasMessageContaining("Somebody else");

        assertThat(rows("account")).containsExactly("c-7 99 0", "c-8 5 0");
    }

    @Test
    void columnOfSomebodyElseKeepsTheRowThatItRefersTo() throws Exception {
        run("alter table account add paid int", "alter table account add foreign key (paid) references payment(id)");
        ownRun(pay());
        replay(pay());
        replay(pay()[1]);
        run("update account set paid = 2 where id = 'c-7'");

        RescueFiles.take(catchThrowable(stores::finish));

        assertThat(rows("account", "payment"))
                .containsExactly("1 o-1 c-7 30", "2 o-1 c-7 30", "c-7 30 0 2", "c-8 5 0 null");
    }

    @Test
    void changeOfTheTestsRowBeforeItsFirstUndoStays() throws Exception {
        ownRun(pay());
        run("update account set balance = 99 where id = 'c-7'");

        assertThatThrownBy(() -> replay(pay()[1])).hasMessageContaining("Somebody else");

        RescueFiles.take(catchThrowable(stores::finish));
        assertThat(rows("account")).containsExactly("c-7 99 0", "c-8 5 0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update payment set amount = 99",
                "delete from payment; insert into payment(ord, amount) values ('o-1', 99)"
            })
    void rowOfSomebodyElseKeepsItsUniqueKey(String foreign) throws Exception {
        run("create unique index one_for_an_order on payment(ord)");
        ownRun(pay());
        replay(pay());
        run(foreign.split("; "));

        Throwable failure = catchThrowable(stores::finish);

        assertThat(rows("select ord, amount from payment")).containsExactly("o-1 99");
        assertThat(RescueFiles.take(failure)).singleElement().asString().contains("o-1", "30");
    }

    @Test
    void rowOfTheTestThatCannotComeBackIsInAFile() throws Exception {
        run(
                "create unique index one_for_an_order on payment(ord)",
                "create table refund(id int primary key, payment int, foreign key (payment) references payment(id))");
        ownRun(pay());
        replay(pay());
        run("insert into refund values (4, 2)");

        List<String> file = RescueFiles.take(catchThrowable(stores::finish));

        assertThat(rows("refund", "payment")).containsExactly("2 o-1 c-7 30", "4 2");
        run("delete from refund", "delete from payment");
        run(file.toArray(String[]::new));
        assertThat(rows("payment")).containsExactly("1 o-1 c-7 30");
    }

    @Test
    void rowsOfTheTestAreInAFileIfTheServerIsGone() throws Exception {
        ownRun(pay());
        replay(pay());
        hook = (connection, sql) -> {
            throw new SQLException("gone", "08006");
        };

        List<String> file = RescueFiles.take(catchThrowable(stores::finish));

        run("delete from payment", "delete from account where id = 'c-7'");
        run(file.toArray(String[]::new));
        assertThat(rows("account", "payment")).containsExactly("1 o-1 c-7 30", "c-7 30 0", "c-8 5 0");
    }

    @Test
    @Tag("long")
    void lockOnOneRowKeepsOnlyThatRowFromComingBack() throws Exception {
        ownRun(pay());
        replay(pay());
        nextReplay();
        writer.setAutoCommit(false);
        run("update account set balance = 99 where id = 'c-7'");

        Throwable failure = catchThrowable(stores::finish);

        writer.rollback();
        assertThat(failure).hasMessageContaining("another transaction locks");
        assertThat(rows("payment")).containsExactly("1 o-1 c-7 30");
        assertThat(RescueFiles.take(failure)).singleElement().asString().contains("c-7", "30");
    }

    @Test
    void sequenceFromWhichAnotherProgramHasDrawnStaysAhead() throws SQLException {
        run("create sequence shared" + withoutCache(), "create sequence own" + withoutCache());
        ownRun();
        replay("select " + next("shared"), "select " + next("own"));
        run("select " + next("shared"));

        stores.finish();

        assertThat(rows("select " + next("shared"))).containsExactly("3");
        assertThat(rows("select " + next("own"))).containsExactly("1");
    }

    @Test
    void sequenceThatTheApplicationDoesNotReachStaysAhead() throws SQLException {
        run("create sequence tickets" + withoutCache());
        ownRun(pay());
        LongConsumer done = announce("db", pay()[0]);
        run(pay()[0], "select " + next("tickets"));
        done.accept(1);

        stores.finish();

        assertThat(rows("select " + next("tickets"))).containsExactly("2");
    }

    @Test
    void rowsThatAStubWritesDuringACallAreUndone() throws Exception {
        String ofStub = "insert into audit(what) values ('called')";
        ownRun(pay()[0], ofStub);
        replay(pay()[0]);

        LongConsumer done = call();
        assertThat(rows("audit")).isEmpty();
        run(ofStub);
        done.accept(Witness.UNCOUNTED);
        nextReplay();
        stores.finish();

        run(ofStub);
        assertThat(rows("audit")).containsExactly("1 called", "2 called");
    }

    @Test
    void callExcusesNoChangeOfATableThatTheApplicationWritesOrTheTestHasLeftAlone() throws Exception {
        ownRun(pay()[0], "insert into audit(what) values ('called')");
        replay(pay()[0]);

        LongConsumer done = call();
        run("insert into payment(ord) values ('theirs')", "insert into account values ('theirs', 0, 0)");
        done.accept(Witness.UNCOUNTED);

        assertThatThrownBy(stores::finish).hasMessageContaining("is not as the test has left it");
        assertThat(rows("account", "payment"))
                .filteredOn(row -> row.contains("theirs"))
                .hasSize(2);
    }

    @Test
    void callIsNotRefusedForATableWithoutAWayBack() throws Exception {
        forbidDeletion();
        ownRun(pay()[0]);

        call().accept(Witness.UNCOUNTED);
        nextReplay();
        stores.finish();

        assertThat(rows("payment")).containsExactly("1 o-1 c-7 30");
    }

    private LongConsumer call() throws IOException {
        ServiceRequest put = new ServiceRequest("PUT /orders/?", true, true, ServiceRequest.Language.HTTP, null);
        return guard.before(new Witness.Request("partner", new InetSocketAddress(0), put, null, List.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"update account set balance = 99 where id = 'c-8'", "insert into account values ('c-9', 99, 0)"})
    void foreignWriteDuringTheUndoStays(String foreign) throws Exception {
        ownRun(pay());
        reach("account", "payment");
        replay(pay());
        replay("update account set balance = 6 where id = 'c-8'");
        AtomicBoolean isDone = new AtomicBoolean();
        hook = (connection, sql) -> {
            if (sql.matches("UPDATE .*|.* FOR UPDATE") && !isDone.getAndSet(true)) {
                run(foreign);
            }
        };

        assertThatThrownBy(() -> {
                    nextReplay();
                    stores.save();
                    nextReplay();
                })
                .hasMessageContaining("Somebody else");

        Throwable failure = catchThrowable(stores::finish);
        RescueFiles.take(failure);
        assertThat(failure).hasMessageContaining("account has 1");
        assertThat(rows("account")).anyMatch(row -> row.contains("99"));
        assertThat(rows("payment")).containsExactly("1 o-1 c-7 30");
    }

    @Test
    void cascadeDoesNotTakeAForeignRowAlong() throws SQLException {
        run(
                "create table refund(id int primary key, payment int, foreign key (payment) references payment(id) on delete cascade)");
        ownRun(pay());
        replay(pay());
        run("insert into refund values (4, 2)");

        assertThatThrownBy(this::nextReplay).hasMessageContaining("Somebody else");

        assertThatThrownBy(stores::finish)
                .hasMessageEndingWith("payment has 1 more row (2), and refund has 1 more row (4)");
        assertThat(rows("refund", "payment")).containsExactly("1 o-1 c-7 30", "2 o-1 c-7 30", "4 2");
    }

    @Test
    void onlyTheTablesFromWhichHibernateDrawsIdsGoOnLikeSequences() throws SQLException {
        String[] tables = {"ids", "named_ids", "invoices"};
        for (String table : tables) {
            run(
                    "create table " + table + "(name varchar(9), next_val int)",
                    "insert into " + table + " values ('a', 1)");
        }
        String[] draws = {
            "select next_val as id_val from ids for update",
            "update ids set next_val = next_val + 50",
            "select tbl.next_val from named_ids tbl where tbl.name='a' for update",
            "update named_ids set next_val = next_val + 50",
            "select next_val from invoices for update",
            "update invoices set next_val = next_val + 1"
        };
        ownRun(draws);
        reach("invoices");

        replay(draws);
        nextReplay();
        replay(draws);

        assertThat(rows(tables)).containsExactly("a 151", "a 151", "a 2");
        assertThat(stores.changes(before, stores.save()))
                .singleElement()
                .matches(table -> table.name().equals("invoices"));
        stores.finish();
        assertThat(rows(tables)).containsExactly("a 2", "a 51", "a 51");
    }

    @Test
    void tableThatDidNotExistCountsAsEmpty() throws SQLException {
        ownRun("create table late(id int primary key)", "insert into late values (1)");

        reach("late");
        assertThat(rows("late")).isEmpty();

        stores.finish();
        assertThat(rows("late")).containsExactly("1");
    }

    @Test
    void tableWithOtherColumnsIsRefused() throws SQLException {
        ownRun("alter table account add tier int default 3");

        assertThatThrownBy(() -> reach("account")).hasMessageContaining("other columns");

        assertThat(rows("account")).containsExactly("c-7 0 0 3", "c-8 5 0 3");
    }

    @Test
    void saveSeesARowOnlyOnceItIsCommitted() throws SQLException {
        ownRun();
        reach("account", "payment");
        writer.setAutoCommit(false);
        run(pay());
        assertThat(stores.changes(before, stores.save())).isEmpty();

        writer.commit();

        assertThat(stores.changes(before, stores.save())).hasSize(2);
    }

    @Test
    void databaseUnderASecondNameIsIgnored() throws SQLException {
        ownRun();

        stores.addDatabase("again", this::connect);

        assertThat(stores.names()).containsExactly("db");
    }

    @Test
    void changesAmongManyOldRowsAreFound() throws SQLException {
        run("insert into payment(ord, customer, amount) select concat('old', n), 'c-8', n from " + numbers(5_000));

        assertRoundTrip(
                List.of("payment"),
                "update payment set amount = 3 - amount where amount < 3",
                "update payment set customer = null where amount = 7",
                "delete from payment where amount = 4000",
                pay()[0]);

        assertThat(stores.changes(before, after).get(0).effects()).hasSize(5);
    }

    @Test
    void tooManyRowsAreRefusedBeforeTheyAreRead() throws SQLException {
        run("create table large as select n from " + numbers(SavedStores.MOST_ROWS + 1));
        List<String> statements = new ArrayList<>();
        hook = (connection, sql) -> statements.add(sql);

        assertThatThrownBy(this::ownRun)
                .hasMessageContaining("the table large of db, the stores have more than 500000 rows");

        assertThat(statements)
                .filteredOn(sql -> sql.matches("(?i).*large.*"))
                .singleElement()
                .asString()
                .contains("COUNT(*)");
        assertThat(stores.names()).isEmpty();
    }
}
