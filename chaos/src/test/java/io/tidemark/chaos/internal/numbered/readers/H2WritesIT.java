package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import org.h2.api.Trigger;
import org.h2.tools.Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

public class H2WritesIT extends DatabaseWrites {
    @AutoClose("stop")
    private final Server server;

    /** H2 has its triggers and functions in Java. */
    public static final class Routines implements Trigger {
        public static int pay(Connection connection) throws SQLException {
            run(connection, "insert into payment values (1)");
            return 1;
        }

        @Override
        public void fire(Connection connection, Object[] before, Object[] after) throws SQLException {
            run(connection, "insert into copied values (1)");
        }
    }

    H2WritesIT() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    }

    @Override
    String create() {
        return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:" + database;
    }

    @Override
    String numbers(int count) {
        return "(select x as n from system_range(1, " + count + "))";
    }

    @Override
    void createTrigger() throws SQLException {
        prepare("create trigger copying after insert on payment for each row call '" + Routines.class.getName() + "'");
    }

    @Override
    void createFunction() throws SQLException {
        prepare("create alias pay for '" + Routines.class.getName() + ".pay'");
    }

    @Test
    void valueThatIsCutMakesTheWriteUnread() throws SQLException {
        prepare("create table letter(body clob)");
        send("insert into letter values (repeat('x', 1100000))");

        assertThat(instance.write("insert").unread()).contains("letter.body");
    }

    @Test
    void quotedNamesMayDifferOnlyInCase() throws SQLException {
        prepare("create table \"payment\"(id int)");
        send("insert into \"payment\" values (1)");

        assertThat(instance.write("insert").places()).containsExactly("public.payment");
    }
}
