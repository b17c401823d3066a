package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(strings = {"mariadb", "mysql"})
@NeedsServers
class MariaDbRestoresIT extends DatabaseRestores {
    private final String url;

    MariaDbRestoresIT(String driver) {
        url = Servers.variable("TIDEMARK_MARIADB_URL").replace("jdbc:mariadb", "jdbc:" + driver);
    }

    private void administer(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    void createDatabase() throws SQLException {
        administer("create database " + database + " character set utf8mb4");
    }

    @Override
    void dropDatabase() throws SQLException {
        administer("drop database " + database);
    }

    @Override
    Connection connect() throws SQLException {
        return DriverManager.getConnection(url.replace("/ledger?", "/" + database + "?"));
    }

    @Override
    String counter() {
        return "int auto_increment";
    }

    @Override
    String withoutCache() {
        return " nocache";
    }

    @Override
    String numbers(int count) {
        return "(select seq n from seq_1_to_" + count + ") numbers";
    }

    @Override
    List<List<String>> rareColumns() {
        return List.of(
                List.of("varbinary(9)", "X'00ff27'", "X''"),
                List.of("blob", "X'80'", "X'81'"),
                List.of("text", "'it''s \\\\ {x} ? \\0'", "''"),
                List.of("char(4)", "'ä'", "'😀'"),
                List.of("varchar(4) character set latin1", "'ä '", "'Ä'"),
                List.of("json", "'{\"b\": 1,  \"a\": 2}'", "'null'"),
                List.of("enum('2', '1')", "'1'", "'2'"),
                List.of("set('a', 'b')", "'a,b'", "''"),
                List.of(
                        "timestamp(6) null on update current_timestamp(6)",
                        "'2020-10-25 02:30:00.123456'",
                        "'2020-10-25 02:30:00.123456'"),
                List.of("datetime(3)", "'1500-01-01 00:00:00.5'", "'9999-12-31'"),
                List.of("decimal(40, 10)", "123456789012345678901234567890.1", "-0.0000000001"),
                List.of("bigint unsigned", "18446744073709551615", "0"),
                List.of("float", "0.12345678", "16777215"),
                List.of("double", "0.30000000000000004", "1e-300"),
                List.of("bit(9)", "b'100000001'", "0"),
                List.of("tinyint(1)", "2", "0"));
    }

    @Override
    void createTriggers() throws SQLException {
        run("create trigger raising before update on account for each row set new.version = old.version + 1");
        for (String write : List.of("insert", "update", "delete")) {
            run("create trigger on_" + write + " after " + write
                    + " on account for each row insert into audit(what) values ('written')");
        }
    }

    @Override
    void forbidDeletion() throws SQLException {
        run("create trigger forbidding before delete on payment for each row signal sqlstate '45000'");
    }

    @Test
    void writeToAnotherDatabaseIsUndoneButUnread() throws SQLException {
        String archive = database + "_archive";
        run("create database " + archive, "create table " + archive + ".own(n int)");
        try {
            ownRun("insert into " + archive + ".own values (1)");
            replay("insert into " + archive + ".own values (2)");
            guard.skips("db", "use " + archive);
            run("use " + archive);
            replay("insert into own values (3)");

            stores.finish();

            assertThat(stores.unread()).containsOnlyKeys(archive + ".own");
            assertThat(rows("own")).containsExactly("1");
        } finally {
            run("drop database " + archive);
        }
    }

    @Test
    void sequenceWithACacheStaysAhead() throws SQLException {
        run("create sequence ids");
        String insert = "insert into audit values (nextval(ids), 'a')";
        ownRun(insert);
        replay(insert, insert);

        stores.finish();

        assertThat(rows("select nextval(ids)")).containsExactly("4");
        assertThat(console).anyMatch(line -> line.contains(".ids in db is not set back"));
    }

    @Test
    void undoThatWouldFireATriggerIntoATableWithoutTransactionsIsRefused() throws SQLException {
        run(
                "create table plain(n int) engine MyISAM",
                "create trigger raising before update on account for each row set new.version = old.version + 1",
                "create trigger noting after delete on account for each row insert into plain values (1)");
        ownRun(pay()[1]);

        assertThatThrownBy(() -> replay(pay()[1])).hasMessageContaining("Use InnoDB");

        assertThat(rows("plain")).isEmpty();
    }

    @Test
    void tableWithoutTransactionsIsRefused() throws SQLException {
        run("create table plain(n int) engine MyISAM");
        ownRun("insert into plain values (1)");

        assertThatThrownBy(() -> replay("insert into plain values (2)")).hasMessageContaining("Use InnoDB");

        assertThat(rows("plain")).containsExactly("1");
    }
}
