package io.tidemark.gallery.spring;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Books each order that is new, and skips it after {@code billing.retries} pauses of two seconds. */
@EnableAutoConfiguration
@Import(Ledger.class)
public class BoundedRetryApplication {
    private final Bookkeeper bookkeeper;

    BoundedRetryApplication(Ledger ledger) {
        bookkeeper = new Bookkeeper(ledger);
    }

    @KafkaListener(topics = "orders", autoStartup = "#{!${billing.batches}}")
    void book(String order) {
        bookkeeper.bookOnce(order, order);
    }

    @KafkaListener(topics = "orders", batch = "true", autoStartup = "${billing.batches}")
    void bookAll(List<String> orders) {
        orders.forEach(this::book);
    }

    @Bean
    static DefaultErrorHandler errorHandler(@Value("${billing.retries}") int retries) {
        return new DefaultErrorHandler(new FixedBackOff(2_000, retries));
    }
}
