package com.example.outbox;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Stores an order and its event in one database transaction. A relay then sends the event to Kafka, and deletes it from
 * the table {@code outbox}.
 */
@SpringBootApplication
@EnableScheduling
class OrderService {
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final KafkaTemplate<String, String> kafka;

    OrderService(JdbcTemplate jdbc, TransactionTemplate transactions, KafkaTemplate<String, String> kafka) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.kafka = kafka;
    }

    void place(String orderId) {
        transactions.executeWithoutResult(status -> {
            jdbc.update("insert into orders(order_id) values (?)", orderId);
            jdbc.update("insert into outbox(order_id) values (?)", orderId);
        });
    }

    /**
     * To see the test fail, swap the two lines in the loop. A crash between the delete and the send then loses the
     * event.
     */
    @Scheduled(fixedDelay = 100)
    void relay() throws Exception {
        for (String orderId : jdbc.queryForList("select order_id from outbox order by id", String.class)) {
            kafka.send("order-events", orderId, orderId + " was placed").get();
            jdbc.update("delete from outbox where order_id = ?", orderId);
        }
    }
}
