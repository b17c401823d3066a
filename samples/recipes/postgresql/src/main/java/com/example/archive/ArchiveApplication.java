package com.example.archive;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** A listener that stores each order once, even if Kafka delivers it twice. */
@SpringBootApplication
class ArchiveApplication {
    private final JdbcTemplate jdbc;

    ArchiveApplication(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
        jdbc.execute("create table if not exists archive(order_id text primary key)");
    }

    @KafkaListener(topics = "orders", groupId = "archive")
    void store(String orderId) {
        jdbc.update("insert into archive values (?) on conflict do nothing", orderId);
    }

    /** Tries a record again until the database accepts it. */
    @Bean
    static DefaultErrorHandler errorHandler() {
        return new DefaultErrorHandler(new FixedBackOff(1_000, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
