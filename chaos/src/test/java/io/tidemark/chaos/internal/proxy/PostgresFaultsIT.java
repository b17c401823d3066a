package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

@NeedsServers
class PostgresFaultsIT extends DatabaseFaults {
    @Override
    String url() {
        return Servers.variable("TIDEMARK_POSTGRES_URL");
    }

    @Override
    boolean errorAbortsTransaction() {
        return true;
    }

    @Test
    void failsSimpleQueries() throws SQLException {
        try (Connection simple = proxy.connect(url() + "&preferQueryMode=simple")) {
            proxy.fail("begin");
            assertFails(() -> run(simple, "begin; insert into " + table + " values (1)"));
            assertThatThrownBy(() -> book(simple, 2)).hasMessageContaining("transaction is aborted");
            run(simple, "rollback; begin");
            book(simple, 3);
            proxy.fail("COMMIT");
            assertFails(() -> run(simple, "end"));
            book(simple, 4);
        }
        assertThat(ids(direct)).containsExactly(4);
    }

    @Test
    void copyIsAnsweredAfterItsRows() throws SQLException {
        CopyManager copies = connection.unwrap(PGConnection.class).getCopyAPI();
        String copy = "copy " + table + "(id) from stdin";
        proxy.fail("copy");
        assertFails(() -> copies.copyIn(copy, new StringReader("1\n")));
        proxy.loseAnswers("copy");
        assertThatThrownBy(() -> copies.copyIn(copy, new StringReader("2\n"))).isInstanceOf(SQLException.class);

        assertThat(ids(direct)).containsExactly(2);
    }

    @Test
    void verifiesTheHostNameAndBreaksAnEncryptedConnection() throws SQLException {
        try (Connection encrypted = proxy.connect(Servers.variable("TIDEMARK_POSTGRES_TLS_URL"))) {
            proxy.requests().clear();
            book(encrypted, 1);
            proxy.fail("");
            assertThatThrownBy(() -> book(encrypted, 2)).hasCauseInstanceOf(IOException.class);
        }
        assertThat(proxy.names()).containsExactly("", "");
        assertThat(ids(direct)).containsExactly(1);
    }
}
