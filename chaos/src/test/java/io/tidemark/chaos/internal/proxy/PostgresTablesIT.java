package io.tidemark.chaos.internal.proxy;

import static io.tidemark.chaos.internal.proxy.DatabaseFaults.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@NeedsServers
class PostgresTablesIT extends DatabaseTables {
    @Override
    String url() {
        return Servers.variable("TIDEMARK_POSTGRES_URL");
    }

    @Override
    String counterType() {
        return "serial";
    }

    @Override
    String textType() {
        return "text";
    }

    @Override
    String bytesType() {
        return "bytea";
    }

    @Test
    void readsRareTypesAsText() throws SQLException {
        String id = UUID.randomUUID().toString();
        run(writer, "create type " + table + "_state as enum ('on')");

        assertThat(rowOf(
                        "a int[], b jsonb, c uuid, d " + table + "_state, e boolean, f oid",
                        "array[1, 2], '[3]', '" + id + "', 'on', true, 5"))
                .containsExactly("{1,2}", "[3]", id, "on", "true", "5");
        assertThat(ownGaps()).singleElement().asString().contains("large objects");
    }

    @Test
    void tableWithoutTheRightToReadIsAGap() throws SQLException {
        run(writer, "create table " + table + "_more(id int); create role " + table);
        run(writer, "grant select on " + table + "_more to " + table);
        run(connection, "set role " + table);

        assertOnlyTheSecondTableIsRead();
    }

    @Test
    void lockedTableIsAGap() throws SQLException {
        run(writer, "create table " + table + "_more(id int)");
        writer.setAutoCommit(false);
        run(writer, "lock table " + table);

        assertOnlyTheSecondTableIsRead();
    }
}
