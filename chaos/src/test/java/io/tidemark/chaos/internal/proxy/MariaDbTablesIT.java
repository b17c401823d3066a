package io.tidemark.chaos.internal.proxy;

import static io.tidemark.chaos.internal.proxy.DatabaseFaults.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(strings = {"mariadb", "mysql"})
@NeedsServers
class MariaDbTablesIT extends DatabaseTables {
    private final String driver;

    MariaDbTablesIT(String driver) {
        this.driver = driver;
    }

    @Override
    String url() {
        return Servers.variable("TIDEMARK_MARIADB_URL").replace("jdbc:mariadb", "jdbc:" + driver);
    }

    @Override
    String counterType() {
        return "int auto_increment";
    }

    @Override
    String textType() {
        return "longtext";
    }

    @Override
    String bytesType() {
        return "longblob";
    }

    @Test
    void readsRareTypesAsText() throws SQLException {
        String id = UUID.randomUUID().toString();

        assertThat(rowOf(
                        "a set('x', 'y'), b json, c uuid, d enum('on'), e bit, f boolean, g decimal(4, 2)",
                        "'x,y', '[3]', '" + id + "', 'on', 1, true, 1.5"))
                .containsExactly("x,y", "[3]", id, "on", "1", "1", "1.50");
    }

    @Test
    void lockedTableIsAGap() throws SQLException {
        run(writer, "create table " + table + "_more(id int)");
        run(writer, "lock tables " + table + " write");

        assertOnlyTheSecondTableIsRead();
        run(writer, "unlock tables");
    }
}
