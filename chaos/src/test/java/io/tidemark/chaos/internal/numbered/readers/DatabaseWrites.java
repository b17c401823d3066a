package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.chaos.internal.numbered.twins.Write;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the account of writes against a new database that a subclass provides. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class DatabaseWrites {
    final String database = "ledger_" + UUID.randomUUID().toString().replace("-", "");
    final String otherSchema = database + "_b";
    final WatchedInstance instance = new WatchedInstance("audit");
    String url;
    Connection direct;
    Connection application;

    /** Creates the database, and returns its URL. */
    abstract String create() throws SQLException;

    /** Returns a table of the numbers from 1 on, whose column is {@code n}. */
    abstract String numbers(int count);

    /** Creates a trigger that inserts into {@code copied} at each insert into {@code payment}. */
    abstract void createTrigger() throws SQLException;

    /** Creates a function {@code pay()} that inserts into {@code payment}. */
    abstract void createFunction() throws SQLException;

    @BeforeEach
    void connect() throws SQLException {
        url = create();
        direct = DriverManager.getConnection(url);
        application = instance.connect("db", url);
        prepare("create table payment(id int)", "create table untouched(id int)", "create schema " + otherSchema);
    }

    @AfterEach
    void close() throws SQLException {
        try (instance) {
            application.close();
            direct.close();
        }
    }

    @Test
    void readsOnlyTheTablesThatStatementsWrite() throws SQLException {
        prepare("create table audit(id int)");
        instance.places.read();
        application.setAutoCommit(false);
        send("create table later(id int)", "insert into payment values (1)", "insert into audit values (1)");
        send("insert into later values (1)", "delete from later", "select * from untouched");
        application.commit();

        assertThat(instance.places.readFresh()).containsOnlyKeys("payment", "later");
        assertThat(instance.places.writes())
                .containsExactly(
                        plain("insert into payment values (?)", "payment"),
                        plain("insert into audit values (?)", "audit"),
                        plain("insert into later values (?)", "later"),
                        plain("delete from later", "later"));
        assertThat(instance.place("payment").traits()).isEmpty();
    }

    /** The direct connection stands for a trigger that the login cannot list. */
    @Test
    void surveyKeepsOnlyATableThatChangesTogetherWithAStatement() throws SQLException {
        prepare("create table charge(id int)", "create table seeded(id int)", "create table shared(id int)");
        instance.places.survey(true);
        instance.places.readFresh();
        prepare("insert into seeded values (1)");
        instance.places.readAfterOwnWrites();

        send("insert into payment values (1)");
        prepare("insert into charge values (1)", "insert into shared values (1)", "insert into seeded values (2)");
        assertThat(instance.places.readFresh()).containsOnlyKeys("payment", "charge", "shared");

        prepare("insert into shared values (2)");
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(instance.places.readFresh()).containsOnlyKeys("payment", "charge"));

        instance.places.survey(false);
        send("insert into payment values (2)");
        prepare("insert into charge values (2)", "insert into untouched values (1)");
        assertThat(instance.places.readFresh()).containsOnlyKeys("payment", "charge");
        assertThat(instance.place("charge").effects()).hasSize(2);
    }

    @Test
    void surveyLeavesATableToTheStatementThatNamesIt() throws SQLException {
        prepare("create table letter(id int)");
        instance.places.survey(true);
        instance.places.readFresh();
        send("insert into payment values (1)");
        prepare("insert into untouched values (1)", "insert into letter values (1)");
        assertThat(instance.place("untouched").traits()).containsOnly(Place.Trait.UNNAMED);

        send("insert into untouched values (2)");
        try (Connection other = instance.connect("audit", url)) {
            run(other, "insert into letter values (2)");
        }

        assertThat(instance.places.readFresh()).containsOnlyKeys("payment", "untouched");
        assertThat(instance.place("untouched").traits()).isEmpty();
    }

    @Test
    void countersAndFloatsAreKnown() throws SQLException {
        prepare("create table shop(orders int, weight double precision, revenue decimal(9, 2))");
        send("insert into shop values (0, 0, 0)", "update shop set orders = shop.orders + 1, weight = orders + 1");

        assertThat(instance.write("update").counters()).containsExactly("orders");
        assertThat(instance.place("shop").floats()).containsExactly("weight");
    }

    @Test
    void tableForEachInputIsOneWriteThatIsNotRead() throws SQLException {
        instance.places.readFresh();
        for (int input = 0; input < Rounds.SIZE; input++) {
            send("create table export_" + (10_017_000 + input) + " as select 1 as id");
        }

        await().pollInSameThread()
                .untilAsserted(
                        () -> assertThat(instance.write("create table export_?").unread())
                                .contains("more and more new tables"));
    }

    private static Write plain(String name, String table) {
        return new Write(name, "db", Set.of(table), Set.of(), "", Set.of());
    }

    @Test
    void tableOfAnotherSchemaHasItInItsNameEvenIfItsNamesakeIsNotWritten() throws SQLException {
        prepare("create table " + otherSchema + ".payment(id int)");
        send("insert into " + otherSchema + ".payment values (1)");

        assertThat(instance.write("insert").places()).containsExactly(otherSchema + ".payment");
        assertThat(instance.place(otherSchema + ".payment").effects()).hasSize(1);
    }

    @Test
    void datesAndTimesAreFields() throws SQLException {
        prepare("create table due(d date, t time, s timestamp(3))");
        send("insert into due values ('2020-01-02', '03:04:05', '2020-01-02 03:04:05.678')");

        assertThat(instance.place("due").effects().get(0).fields())
                .hasToString("{d=[2020-01-02], s=[2020-01-02T03:04:05.678], t=[03:04:05]}");
    }

    @Test
    void oldRowsKeepTheirCountAndSumsExact() throws SQLException {
        prepare(
                "create table account(id int primary key, balance decimal(9, 2))",
                "insert into account select n, 1.25 from " + numbers(21_000));
        send("update account set balance = balance where id = 1");
        assertThat(instance.place("account").effects()).isEmpty();

        send("update account set balance = 5 where id = 2", "delete from account where id = 3");
        send("insert into account values (0, 7)");

        Place account = instance.place("account");
        assertThat(account.effects()).extracting(effect -> effect.key()).containsExactly("0", "2");
        assertThat(account.old().count()).isEqualTo(20_998);
        assertThat(account.old().sums().get("balance")).isEqualByComparingTo("26247.5");
    }

    @Test
    void freeNumbersFollowThoseInOldRowsAndInQueriedTables() throws SQLException {
        Rounds rounds = Rounds.ofSeed(0);
        prepare("insert into payment select n + 10080000 from " + numbers(3_000), "create table seen(id varchar(20))");
        prepare("insert into seen values ('order-10206011')", "insert into untouched values (10521000)");
        send("insert into payment values (1)");
        assertThat(instance.place("payment").effects()).isEmpty();
        assertThat(instance.places.firstFreeNumber(rounds)).isEqualTo(10_143_000);

        send("select 1 from seen where id = 'order-1'");

        assertThat(instance.places.firstFreeNumber(rounds)).isEqualTo(10_269_000);
        assertThat(instance.places.readFresh()).containsOnlyKeys("payment");
    }

    @Test
    void firstWriteToALargeTableIsAnEffectIfItHasTheNumberOfAnInput() throws SQLException {
        prepare("insert into payment select n from " + numbers(3_000));
        assertThat(instance.places.firstFreeNumber(Rounds.ofSeed(0))).isZero();

        send("insert into payment values (10017000)");

        assertThat(instance.place("payment").effects()).hasSize(1);
        assertThat(instance.place("payment").old().count()).isEqualTo(3_000);
    }

    @Test
    void triggerLeadsToTheTablesThatChange() throws SQLException {
        prepare("create table copied(id int)");
        createTrigger();

        assertThat(twice("insert into payment values (1)").places()).containsExactly("copied", "payment");
    }

    @Test
    void functionLeadsToTheTablesThatChange() throws SQLException {
        createFunction();

        assertThat(twice("select pay()"))
                .returns(Set.of("payment"), Write::places)
                .returns("", Write::unread)
                .returns(Set.of(), Write::facts);
    }

    @Test
    void functionIsUnreadBesideATableThatIsTooLargeToWatch() throws SQLException {
        createFunction();
        prepare("insert into untouched select n from " + numbers(20_001));

        assertThat(twice("select pay()").unread()).contains("any table", "untouched", "20000 rows");
    }

    @Test
    void cascadeLeadsToTheTablesThatChange() throws SQLException {
        prepare(
                "create table cart(id int primary key)",
                "create table item(cart int, foreign key (cart) references cart(id) on delete cascade)",
                "insert into item values (null)");
        send("insert into cart values (1), (2)");
        assertThat(instance.places.readFresh()).containsOnlyKeys("cart");
        prepare("insert into item values (1), (2)");
        send("delete from cart where id = 1");
        instance.places.readFresh();
        send("delete from cart where id = 2");

        assertThat(instance.write("delete").places()).containsExactly("cart", "item");
    }

    @Test
    void sequenceKeepsData() throws SQLException {
        prepare("create sequence ids");
        send(url.startsWith("jdbc:postgresql") ? "select nextval('ids')" : "select next value for ids");

        assertThat(instance.write("select").is(Write.Fact.KEEPS_DATA)).isTrue();
        assertThat(instance.places.readFresh()).isEmpty();
    }

    @Test
    void onlyANumberOrTimeThatGuardsAnotherColumnIsALock() throws SQLException {
        prepare("create table account(id int primary key, balance int, version int, state char(1), seen date)");
        send(
                "update account set balance = 1, version = 2 where id = 1 and version = 1",
                "update account set balance = 2 where id = 1 and balance = 1",
                "update account set seen = null, balance = 2 where id = 1 and balance = 1",
                "update account set state = 'b', balance = 2 where id = 1 and state = 'a'");

        assertThat(instance.places.writes())
                .extracting(Write::lockColumns)
                .containsExactly(Set.of("version"), Set.of(), Set.of(), Set.of());
    }

    @Test
    void updateHasNeverChangedARowUntilOneOfABatchMatches() throws SQLException {
        prepare("insert into payment values (1)");
        try (PreparedStatement update = application.prepareStatement("update payment set id = 9 where id = ?")) {
            update.setInt(1, 2);
            update.executeUpdate();
            assertThat(instance.write("update").is(Write.Fact.NEVER_CHANGED_A_ROW))
                    .isTrue();

            for (int id : List.of(2, 1, 3)) {
                update.setInt(1, id);
                update.addBatch();
            }
            update.executeBatch();
        }

        assertThat(instance.write("update").is(Write.Fact.NEVER_CHANGED_A_ROW)).isFalse();
    }

    @Test
    void writeIsOnlyAtStartUntilItComesAfterTheFirstInput() throws SQLException {
        send("insert into payment values (1)");
        assertThat(instance.write("insert").facts()).containsExactly(Write.Fact.ONLY_AT_START);

        send("insert into payment values (2)");

        assertThat(instance.write("insert").facts()).isEmpty();
    }

    @Test
    void writeWithoutALoginIsUnread() throws SQLException {
        try (Connection other = DriverManager.getConnection(instance.proxied("other", url))) {
            run(other, "insert into payment values (1)");
        }

        assertThat(instance.write("insert").unread()).contains("no login to other");
    }

    /** Sends a statement before and after a reading. */
    Write twice(String sql) throws SQLException {
        send(sql);
        instance.places.readFresh();
        send(sql);
        return instance.write(sql.substring(0, sql.indexOf(' ')));
    }

    void prepare(String... statements) throws SQLException {
        run(direct, statements);
    }

    void send(String... statements) throws SQLException {
        run(application, statements);
    }

    static void run(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
