package io.tidemark.gallery.manual;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;

/** Books each order that the ledger does not have yet. The unique id protects against a second instance. */
@SpringBootApplication
class LedgerApplication {
    private final JdbcTemplate jdbc;

    LedgerApplication(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @KafkaListener(topics = "orders", groupId = "billing")
    void book(String order) {
        jdbc.update("merge into ledger(id) key(id) values (?)", order);
    }
}
