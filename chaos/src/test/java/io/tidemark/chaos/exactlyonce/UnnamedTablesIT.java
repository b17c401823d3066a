package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tables that change although no statement of the application names them. */
@Tag("slow")
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
public class UnnamedTablesIT extends Bookshop {
    private static final String KILL = "a kill before OFFSET_COMMIT";

    /** H2 has its functions in Java. */
    public static boolean charge(Connection connection, String statement, String id) throws SQLException {
        run(connection, statement, id);
        return true;
    }

    private void chargeInAConstraint(String statement) throws SQLException {
        run(direct, "create table charge(id varchar)");
        run(direct, "create alias charge for '" + UnnamedTablesIT.class.getName() + ".charge'");
        run(direct, "create table request(id varchar check charge('" + statement + "', id))");
        test.onlyTrial(KILL).stopAtFirstFinding().pipeline(1, handling((order, database, producer) -> {
            database.setAutoCommit(false);
            run(database, "insert into request values (?)", order.value());
            run(database, "delete from request");
            database.commit();
        }));
    }

    @Test
    void repeatIsFoundIfTheOnlyEffectIsInSuchATable() throws Exception {
        chargeInAConstraint("insert into charge values (?)");

        assertThatThrownBy(test::verify).hasMessageContainingAll("BROKEN:", "left 2 rows in charge");
    }

    @Test
    void idempotentWriteToSuchATableHolds() throws Exception {
        chargeInAConstraint("merge into charge key(id) values (?)");
        test.allowing("writes to request that leave nothing to compare");

        assertThat(test.verify().report()).contains("charge: 12 rows for 12 inputs");
    }

    @Test
    void tablesOfOthersAreListedAsNotChecked() throws Exception {
        run(direct, "create table seeded(id int); create table shared(id int, token uuid)");
        run(direct, "insert into shared values (1, null)");
        AtomicInteger seeds = new AtomicInteger();
        test.onlyTrial(KILL)
                .beforeEachInput(number -> run(direct, "insert into seeded values (" + seeds.incrementAndGet() + ")"))
                .pipeline(1, handling((order, database, producer) -> {
                    run(direct, "update shared set token = random_uuid()");
                    run(database, BOOK, order.value());
                }));

        assertThat(test.verify().report().lines().dropWhile(line -> !line.equals("  not checked:")))
                .anyMatch(line -> line.contains("seeded") && line.contains("no statement names"))
                .anyMatch(line -> line.contains("shared") && line.contains("no statement names"));
    }
}
