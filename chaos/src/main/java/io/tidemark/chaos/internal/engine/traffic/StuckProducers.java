package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitResponse;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateway;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Counts the producers that keep adding the same offsets to a transaction, although the broker accepts them. A race in
 * kafka-clients 4.4.0 causes that after an abort. Thread-safe.
 */
public final class StuckProducers {
    private static final int REPEATS_OF_A_LOOP = 10;

    private final Map<Gateway, Map<String, Repeats>> byClient = new WeakHashMap<>();
    private int count;

    private record Repeats(Map<String, Long> offsets, int times, boolean isAccepted) {}

    synchronized void on(Exchange exchange) {
        Map<String, Repeats> clients = byClient.computeIfAbsent(exchange.gateway(), none -> new HashMap<>());
        if (exchange.isAnswered()) {
            if (exchange.answer() instanceof TxnOffsetCommitResponse answer
                    && Offsets.errorIn(answer).isPresent()) {
                clients.remove(exchange.clientId());
            } else if (exchange.answer() instanceof TxnOffsetCommitResponse) {
                clients.computeIfPresent(
                        exchange.clientId(), (_, sent) -> new Repeats(sent.offsets(), sent.times(), true));
            }
        } else if (exchange.request() instanceof EndTxnRequest) {
            clients.remove(exchange.clientId());
        } else if (exchange.request() instanceof TxnOffsetCommitRequest) {
            Map<String, Long> offsets = Offsets.committedBy(exchange);
            Repeats before = clients.get(exchange.clientId());
            // A request that a fault has refused has no answer here.
            int times =
                    before != null && before.isAccepted() && before.offsets().equals(offsets) ? before.times() + 1 : 1;
            clients.put(exchange.clientId(), new Repeats(offsets, times, false));
            count += times == REPEATS_OF_A_LOOP ? 1 : 0;
        }
    }

    /** Returns how often a producer has got stuck so far. */
    public synchronized int count() {
        return count;
    }
}
