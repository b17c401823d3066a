package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import io.tidemark.chaos.internal.numbered.twins.Write;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import org.junit.jupiter.api.Test;

@NeedsServers
class PostgresWritesIT extends DatabaseWrites {
    @Override
    String create() throws SQLException {
        String server = Servers.variable("TIDEMARK_POSTGRES_URL");
        try (Connection connection = DriverManager.getConnection(server)) {
            run(connection, "create database " + database);
        }
        return server.replace("/postgres?", "/" + database + "?");
    }

    @Override
    String numbers(int count) {
        return "generate_series(1, " + count + ") n";
    }

    @Override
    void createTrigger() throws SQLException {
        prepare(
                "create function copying() returns trigger language plpgsql"
                        + " as 'begin insert into copied values (1); return new; end'",
                "create trigger copying after insert on payment for each row execute function copying()");
    }

    @Override
    void createFunction() throws SQLException {
        prepare("create function pay() returns int language sql as 'insert into payment values (1) returning 1'");
    }

    @Test
    void partitionedTableIsOneTable() throws SQLException {
        prepare(
                "create table bill(id int) partition by list(id)",
                "create table bill_a partition of bill for values in (1)",
                "create table bill_b partition of bill default");
        send("insert into bill values (1), (2)", "insert into bill_b values (3)");

        assertThat(instance.places.readFresh()).containsOnlyKeys("bill");
        assertThat(instance.place("bill").effects()).hasSize(3);

        assertThat(instance.places.writes()).extracting(Write::places).containsOnly(Set.of("bill"));
    }

    @Test
    void viewLeadsToItsTable() throws SQLException {
        prepare("create view paid as select * from payment");

        assertThat(twice("insert into paid values (1)"))
                .returns(Set.of("payment"), Write::places)
                .returns("", Write::unread);
    }

    @Test
    void searchPathOfTheApplicationDecidesBetweenNamesakes() throws SQLException {
        prepare("create table " + otherSchema + ".payment(id int)");
        send("set search_path = " + otherSchema);

        assertThat(twice("insert into payment values (1)").places()).containsExactly(otherSchema + ".payment");
    }

    @Test
    void timeWithAZoneHasAWholeOffset() throws SQLException {
        prepare("create table due(at timetz)");
        send("insert into due values ('03:04:05+06')");

        assertThat(instance.place("due").effects().get(0).fields()).hasToString("{at=[03:04:05+06:00]}");
    }

    @Test
    void largeObjectsAndNotificationsAreUnread() throws SQLException {
        prepare("create table letter(body oid)");
        send("insert into letter values (5)", "select pg_notify('paid', 'x')");

        assertThat(instance.write("insert").unread()).contains("letter.body");
        assertThat(instance.write("select").unread()).contains("no table");
    }

    @Test
    void encryptedRequestsLeadToTheTablesThatChange() throws SQLException {
        String secure = Servers.variable("TIDEMARK_POSTGRES_TLS_URL")
                .replace("/postgres?", "/" + database + "?")
                .replace("verify-full", "require");
        application.close();
        application = DriverManager.getConnection(instance.proxied("db", secure));
        instance.places.readFresh();
        send("insert into payment values (1)");

        assertThat(instance.write("requests to db"))
                .returns(Set.of("payment"), Write::places)
                .returns("", Write::unread);
    }

    @Test
    void tablePastTheLimitIsUnread() throws SQLException {
        prepare("insert into payment select n from " + numbers(HeldTable.MOST_ROWS));
        send("insert into payment values (1)");

        assertThat(instance.write("insert").unread()).contains("payment", "1000000 rows");
        assertThat(instance.places.readFresh()).isEmpty();
    }
}
