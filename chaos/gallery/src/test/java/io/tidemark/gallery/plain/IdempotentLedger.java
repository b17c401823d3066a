package io.tidemark.gallery.plain;

import java.sql.SQLException;
import java.util.List;

/**
 * Marks each order as seen, and books it if it is new.
 *
 * <p>The mistake: the connection is left in auto-commit mode, so an order can be seen and never booked.
 */
public final class IdempotentLedger extends Service {
    public IdempotentLedger(Environment environment) {
        super(environment);
        start(this::consume);
    }

    private void consume() throws SQLException {
        boolean autoCommit = environment.hasMistake();
        try (var consumer = environment.consumer();
                Sql sql = new Sql(environment.jdbcUrl(), autoCommit)) {
            consumer.subscribe(List.of("orders"));
            while (isRunning()) {
                var orders = consumer.poll(POLL);
                for (var order : orders) {
                    bookOnce(sql, order.value());
                }
                if (!orders.isEmpty()) {
                    consumer.commitSync();
                }
            }
        }
    }

    static void bookOnce(Sql sql, String order) throws SQLException {
        if (sql.insertIfAbsent("insert into seen(id) values (?)", order)) {
            sql.update("insert into ledger(id) values (?)", order);
        }
        sql.commit();
    }
}
