package io.tidemark.gallery.spring;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.kafka.annotation.KafkaListener;

/**
 * Books the orders of a poll in one database transaction.
 *
 * <p>The mistake: it drops a batch that has a known order. But a batch that is delivered again may also have new ones.
 */
@EnableAutoConfiguration
@Import(Bookkeeper.class)
public class BatchApplication {
    private final Ledger ledger;
    private final Bookkeeper bookkeeper;
    private final boolean hasMistake;

    BatchApplication(Ledger ledger, Bookkeeper bookkeeper, @Value("${billing.mistake:false}") boolean hasMistake) {
        this.ledger = ledger;
        this.bookkeeper = bookkeeper;
        this.hasMistake = hasMistake;
    }

    @KafkaListener(topics = "orders", batch = "true")
    void book(List<String> orders) {
        try {
            ledger.bookAll(orders);
        } catch (DuplicateKeyException redelivery) {
            if (!hasMistake) {
                orders.forEach(order -> bookkeeper.bookOnce(order, order));
            }
        }
    }
}
