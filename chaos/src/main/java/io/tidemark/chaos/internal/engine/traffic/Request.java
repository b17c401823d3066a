package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import org.jspecify.annotations.Nullable;

/**
 * A request of the application, which can be recognized in another run.
 *
 * @param number counts only the requests of this kind, from 1, so that those of a background poller do not change it; 0 if
 *     the test has no faults for its client
 * @param name for example {@code PRODUCE 1} or {@code the 2nd request to ledger-db (COMMIT)}
 */
public record Request(Kind kind, int number, String name) {
    /**
     * @param apiKey null for another service than Kafka
     * @param statement what tells the requests of one service or API apart; may be empty
     */
    public record Kind(@Nullable ApiKey apiKey, String service, String statement, boolean isChange) {}

    /** Returns true if it is the same request as one of another run. */
    public boolean repeats(Request earlier) {
        return kind.equals(earlier.kind) && number == earlier.number;
    }
}
