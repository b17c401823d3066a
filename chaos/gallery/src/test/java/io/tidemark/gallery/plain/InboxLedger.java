package io.tidemark.gallery.plain;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Stores orders in an inbox table, from which a job books them every two seconds.
 *
 * <p>The mistake: it commits the offsets inside the database transaction, and so before the orders are stored.
 */
public final class InboxLedger extends Service {
    public InboxLedger(Environment environment) {
        super(environment);
        start(this::consume);
        start(this::book);
    }

    private void consume() throws SQLException {
        try (var consumer = environment.consumer();
                Sql sql = new Sql(environment.jdbcUrl())) {
            consumer.subscribe(List.of("orders"));
            while (isRunning()) {
                var orders = consumer.poll(POLL);
                if (orders.isEmpty()) {
                    continue;
                }
                for (var order : orders) {
                    sql.insertIfAbsent("insert into inbox(id) values (?)", order.value());
                }
                if (environment.hasMistake()) {
                    consumer.commitSync();
                    sql.commit();
                } else {
                    sql.commit();
                    consumer.commitSync();
                }
            }
        }
    }

    private void book() throws SQLException {
        try (Sql sql = new Sql(environment.jdbcUrl())) {
            do {
                for (String order : sql.query("select id from inbox where not done order by seq")) {
                    // The job of another instance may have been quicker.
                    if (sql.update("update inbox set done = true where id = ? and not done", order) == 1) {
                        sql.update("insert into ledger(id) values (?)", order);
                    }
                }
                sql.commit();
            } while (isRunningAfter(Duration.ofSeconds(2)));
        }
    }
}
