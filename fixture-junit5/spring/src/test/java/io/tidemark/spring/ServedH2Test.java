package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.tidemark.chaos.internal.engine.instances.H2Server;
import io.tidemark.chaos.internal.engine.run.RunScope;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class ServedH2Test {
    @Test
    void poolEvictsABrokenConnection() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            Connection connection;
            try (RunScope scope = new RunScope(null, true)) {
                pool.setMaximumPoolSize(1);
                pool.setJdbcUrl(H2Server.serve(scope, "jdbc:h2:mem:evicted"));
                connection = pool.getConnection();
            }

            assertThatThrownBy(() -> connection.createStatement().execute("select 1"))
                    .isInstanceOf(SQLException.class);

            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        }
    }
}
