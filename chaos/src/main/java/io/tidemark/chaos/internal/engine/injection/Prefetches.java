package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateways;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the fetches that a consumer sends ahead while it works on a poll. If they are let through when more input is there, their
 * answers arrive before its next poll, which then has records of all brokers. Used on the loop of the gateways.
 */
final class Prefetches {
    private static final int MOST_FETCHES = 6;

    /** The application may need another poll before it comes to the step of the fault. */
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(3);

    private final Gateways gateways;
    private final List<Exchange> held = new ArrayList<>();
    private int left;

    Prefetches(Gateways gateways) {
        this.gateways = gateways;
    }

    void begin() {
        left = MOST_FETCHES;
    }

    void hold(Exchange exchange) {
        if (left > 0 && exchange.apiKey() == ApiKey.FETCH && !exchange.isAnswered()) {
            left--;
            exchange.hold();
            held.add(exchange);
            gateways.schedule(LONGEST_HOLD, () -> {
                if (held.contains(exchange)) {
                    release();
                }
            });
        }
    }

    void release() {
        left = 0;
        List<Exchange> all = List.copyOf(held);
        held.clear();
        all.forEach(exchange -> exchange.gateway().resume(exchange));
    }
}
