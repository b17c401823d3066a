package io.tidemark.gallery.plain;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Stores each order together with its bill in an outbox table, from which a relay publishes the bills at least once.
 *
 * <p>The mistake: the relay deletes a bill when {@code send} returns, and not when Kafka has acknowledged it.
 */
public final class OutboxBilling extends Service {
    public OutboxBilling(Environment environment) {
        super(environment);
        start(this::consume);
        start(this::relay);
    }

    private void consume() throws SQLException {
        try (var consumer = environment.consumer();
                Sql sql = new Sql(environment.jdbcUrl())) {
            consumer.subscribe(List.of("orders"));
            while (isRunning()) {
                var orders = consumer.poll(POLL);
                for (var order : orders) {
                    if (sql.insertIfAbsent("insert into seen(id) values (?)", order.value())) {
                        sql.update("insert into outbox(id) values (?)", order.value());
                    }
                }
                if (!orders.isEmpty()) {
                    sql.commit();
                    consumer.commitSync();
                }
            }
        }
    }

    private void relay() throws Exception {
        try (var producer = environment.producer(Map.of());
                Sql sql = new Sql(environment.jdbcUrl(), true)) {
            do {
                for (String bill : sql.query("select id from outbox order by seq")) {
                    Future<?> sent = producer.send(new ProducerRecord<>("bills", bill, bill));
                    if (!environment.hasMistake()) {
                        sent.get();
                    }
                    sql.update("delete from outbox where id = ?", bill);
                }
            } while (isRunningAfter(Duration.ofMillis(200)));
        }
    }
}
