package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.Period;
import java.util.List;
import java.util.UUID;
import org.h2.tools.Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class H2FaultsIT extends DatabaseFaults {
    @AutoClose("stop")
    private final Server server;

    H2FaultsIT() throws SQLException {
        System.setProperty("h2.bindAddress", Gateway.HOST);
        server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    }

    @Override
    String url() {
        return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:" + table;
    }

    @Test
    void failsAStatementWithAnyValue() throws SQLException {
        OffsetDateTime time = OffsetDateTime.parse("2020-01-02T03:04:05+06:00");
        Object[] values = {
            null,
            true,
            (byte) 1,
            (short) 1,
            1L,
            1f,
            1d,
            'c',
            BigDecimal.TEN,
            new byte[3],
            new UUID(1, 2),
            time,
            time.toLocalDate(),
            time.toLocalTime(),
            time.toLocalDateTime(),
            time.toOffsetTime(),
            Duration.ofMillis(-5),
            Period.ofYears(-1),
            new Integer[] {1, null},
            new ByteArrayInputStream(new byte[70_000])
        };
        proxy.fail("insert");
        try (PreparedStatement named = connection.prepareStatement(insert, new String[] {"id"});
                PreparedStatement numbered = connection.prepareStatement(insert, new int[] {1})) {
            for (PreparedStatement book : List.of(named, numbered)) {
                for (Object value : values) {
                    book.setInt(1, 1);
                    book.setObject(2, value);
                    assertThatThrownBy(book::executeUpdate).isInstanceOf(SQLTransientException.class);
                    assertThat(ids(connection)).isEmpty();
                }
            }
        }
    }
}
