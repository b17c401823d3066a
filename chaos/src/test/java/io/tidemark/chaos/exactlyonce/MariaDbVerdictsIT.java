package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import java.sql.Connection;
import java.sql.DriverManager;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a verdict without a description on MariaDB. */
@Timeout(300)
@NeedsServers
class MariaDbVerdictsIT extends Bookshop {
    @ParameterizedTest
    @CsvSource({"true, HOLDS", "false, BROKEN"})
    void comparesABalance(boolean checksForRepeats, Conclusion expected) throws Exception {
        String real = Servers.variable("TIDEMARK_MARIADB_URL");
        try (Connection own = DriverManager.getConnection(real)) {
            run(own, "create or replace table paid(id varchar(20) primary key)");
            run(own, "create or replace table account(balance decimal(12, 2)) as select 0 as balance");
            test.onlyTrial("a kill before OFFSET_COMMIT")
                    .pipeline(
                            1,
                            instance -> handling((order, _, producer) -> {
                                        try (Connection database =
                                                DriverManager.getConnection(instance.jdbcUrl("maria", real))) {
                                            boolean isNew = run(
                                                            database, "select id from paid where id = ?", order.value())
                                                    .isEmpty();
                                            run(database, "insert ignore into paid values (?)", order.value());
                                            if (isNew || !checksForRepeats) {
                                                run(database, "update account set balance = balance + 9.99");
                                            }
                                        }
                                    })
                                    .create(instance));

            ExactlyOnceVerdict verdict = test.verdict();
            run(own, "drop table paid, account");

            assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(expected);
            assertThat(verdict.report()).contains("account: the sum of balance");
        }
    }
}
