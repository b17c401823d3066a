package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import io.tidemark.chaos.internal.engine.effects.Place;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(strings = {"mariadb", "mysql"})
@NeedsServers
class MariaDbWritesIT extends DatabaseWrites {
    private final String driver;

    MariaDbWritesIT(String driver) {
        this.driver = driver;
    }

    @Override
    String create() throws SQLException {
        String server = Servers.variable("TIDEMARK_MARIADB_URL");
        try (Connection connection = DriverManager.getConnection(server)) {
            run(connection, "create database " + database);
        }
        return server.replace("jdbc:mariadb", "jdbc:" + driver).replace("/ledger?", "/" + database + "?");
    }

    @Override
    String numbers(int count) {
        return "(select seq as n from seq_1_to_" + count + ") numbers";
    }

    @Override
    void createTrigger() throws SQLException {
        prepare("create trigger copying after insert on payment for each row insert into copied values (1)");
    }

    @Override
    void createFunction() throws SQLException {
        prepare("create function pay() returns int begin insert into payment values (1); return 1; end");
    }

    @Test
    void columnsOfAnyCharacterSetAreRead() throws SQLException {
        prepare("create table note(a text charset latin1, b text charset ascii, c text collate utf8mb4_bin, d blob)");
        send("insert into note values ('ä', repeat('x', 5000), 'ü', 'z')");

        Place note = instance.place("note");
        assertThat(note.effects().get(0).fields().toString()).contains("a=[ä]", "b=[xxx", "c=[ü]", "d=[z]");
    }

    @Test
    void tableOfAnotherDatabaseIsRead() throws SQLException {
        prepare("create table " + otherSchema + ".bill(id int)");
        send("insert into " + otherSchema + ".bill values (1)");

        assertThat(instance.place("bill").effects()).hasSize(1);
    }
}
