package io.tidemark.chaos.judge.observe;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.gateway.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * A request of the application, which can be recognized in another run.
 *
 * @param number counts only the requests of this kind, from 1, so that those of a background poller do not change it
 * @param name for example {@code PRODUCE 1} or {@code the 2nd request to ledger-db (COMMIT)}
 */
public record Request(Kind kind, int number, String name) {
    /**
     * @param apiKey null for another service than Kafka
     * @param statement what tells the requests of one service or API apart; may be empty
     */
    public record Kind(@Nullable ApiKey apiKey, String service, String statement, boolean isChange) {
        static Kind of(Exchange exchange, String statement) {
            return new Kind(exchange.apiKey(), exchange.service(), statement, exchange.isChange());
        }
    }
}
