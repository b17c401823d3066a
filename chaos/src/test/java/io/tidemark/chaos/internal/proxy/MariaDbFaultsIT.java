package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

@ParameterizedClass
@CsvSource({
    "mariadb, useServerPrepStmts=false",
    "mariadb, useServerPrepStmts=true",
    "mariadb, useServerPrepStmts=true&useBulkStmtsForInserts=false&deprecateEof=false",
    "mysql, rewriteBatchedStatements=true",
    "mysql, useServerPrepStmts=true&useCursorFetch=true&defaultFetchSize=100"
})
@NeedsServers
class MariaDbFaultsIT extends DatabaseFaults {
    private final String url;

    MariaDbFaultsIT(String driver, String options) {
        url = Servers.variable("TIDEMARK_MARIADB_URL").replace("jdbc:mariadb", "jdbc:" + driver)
                + "&allowMultiQueries=true&allowLoadLocalInfile=true&" + options;
    }

    @Override
    String url() {
        return url;
    }

    @Override
    String textType() {
        return "longtext";
    }

    @Test
    void findsTheLastResultAfterAFile(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("rows"), "1\tnote\n");
        run(connection, "load data local infile '" + file + "' into table " + table);
        proxy.loseAnswers("select");

        assertThatThrownBy(() -> run(connection, "select 1; do sleep(0.1); insert into " + table + "(id) values (2)"))
                .isInstanceOf(SQLException.class);
        assertThat(ids(direct)).containsExactly(1, 2);
    }

    @Test
    void switchingAutoCommitOnIsACommitOnlyAfterAChange() throws SQLException {
        connection.setAutoCommit(false);
        book(connection, 1);
        connection.setAutoCommit(true);
        connection.setAutoCommit(false);
        book(connection, 2);
        connection.commit();
        ids(connection);
        connection.setAutoCommit(true);

        assertThat(proxy.names())
                .containsExactly(insert, "COMMIT", insert, "COMMIT", "select id from " + table + " order by id");
    }

    @Test
    void failedSwitchToAutoCommitHasRolledBack() throws SQLException {
        connection.setAutoCommit(false);
        book(connection, 1);
        proxy.fail("COMMIT");
        assertFails(() -> connection.setAutoCommit(true));
        connection.setAutoCommit(true);
        book(connection, 2);

        assertThat(ids(direct)).containsExactly(2);
    }
}
