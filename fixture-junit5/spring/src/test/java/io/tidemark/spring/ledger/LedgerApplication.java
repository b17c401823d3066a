package io.tidemark.spring.ledger;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.transaction.support.TransactionOperations;

/** Marks an order as seen and books it. With {@code ledger.atomic=false} it forgets the transaction around both. */
@EnableAutoConfiguration
class LedgerApplication {
    private final JdbcTemplate database;
    private final TransactionOperations transactions;

    LedgerApplication(
            JdbcTemplate database,
            TransactionOperations transactions,
            @Value("${ledger.atomic:true}") boolean isAtomic) {
        this.database = database;
        this.transactions = isAtomic ? transactions : TransactionOperations.withoutTransaction();
    }

    /** Spring's default would skip an order after ten failures. */
    @Bean
    static CommonErrorHandler stopAtAnError() {
        return new CommonContainerStoppingErrorHandler();
    }

    @KafkaListener(topics = "orders", groupId = "ledger")
    void book(String order) {
        transactions.executeWithoutResult(transaction -> {
            if (database.queryForList("select id from seen where id = ?", order).isEmpty()) {
                database.update("insert into seen values (?)", order);
                database.update("insert into ledger(entry) values (?)", order);
            }
        });
    }
}
