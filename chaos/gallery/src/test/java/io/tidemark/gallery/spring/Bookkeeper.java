package io.tidemark.gallery.spring;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Books each message once, however often it is delivered. */
@Import(Ledger.class)
class Bookkeeper {
    private final Ledger ledger;

    Bookkeeper(Ledger ledger) {
        this.ledger = ledger;
    }

    void bookOnce(String messageId, String order) {
        try {
            ledger.book(messageId, order);
        } catch (DuplicateKeyException redelivery) {
            // It was booked before.
        }
    }

    /** Spring's default would skip a record after ten attempts. */
    @Bean
    static DefaultErrorHandler errorHandler() {
        return new DefaultErrorHandler(new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
