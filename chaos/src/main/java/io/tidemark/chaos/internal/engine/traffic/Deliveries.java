package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateway;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** Which consumer has got the records of each partition last, and whether it seeks back. Thread-safe. */
public final class Deliveries {
    /** The offsets that the consumers of each instance fetch from. A fetch of a session names only those that have changed. */
    private final Map<Gateway, Map<List<String>, Long>> fetchOffsets = new WeakHashMap<>();

    private final Map<String, Last> byPartition = new HashMap<>();
    private boolean hasRepeated;

    /**
     * The last delivery from a partition.
     *
     * @param endOffset the offset after the last record that this consumer has got
     * @param rewoundOffset the offset to which it has last sought back
     * @param rewinds how often in a row it has sought back to that offset
     */
    public record Last(
            String partition, Gateway gateway, String clientId, long endOffset, long rewoundOffset, int rewinds) {}

    synchronized void onRequest(Exchange exchange) {
        Map<List<String>, Long> known = fetchOffsets.computeIfAbsent(exchange.gateway(), none -> new HashMap<>());
        Offsets.fetchedBy(exchange)
                .forEach((partition, offset) -> known.put(List.of(exchange.clientId(), partition), offset));
    }

    synchronized void onDelivery(Exchange exchange, Journal.Delivery delivery) {
        String partition = delivery.partition();
        Gateway gateway = exchange.gateway();
        String clientId = exchange.clientId();
        // A share consumer names no offset.
        long fromOffset =
                fetchOffsets.getOrDefault(gateway, Map.of()).getOrDefault(List.of(clientId, partition), Long.MAX_VALUE);
        long endOffset = delivery.lastOffset() + 1;
        Last before = byPartition.get(partition);
        hasRepeated |= before != null && Math.min(fromOffset, delivery.lastOffset()) < before.endOffset;
        Last now;
        if (before == null || before.gateway != gateway || !before.clientId.equals(clientId)) {
            now = new Last(partition, gateway, clientId, endOffset, -1, 0);
        } else if (fromOffset < before.endOffset) {
            int rewinds = fromOffset == before.rewoundOffset ? before.rewinds + 1 : 1;
            now = new Last(partition, gateway, clientId, endOffset, fromOffset, rewinds);
        } else {
            now = new Last(partition, gateway, clientId, endOffset, before.rewoundOffset, before.rewinds);
        }
        byPartition.put(partition, now);
    }

    /** Returns the highest offset from which a consumer of an instance has last fetched; -1 if none has. */
    public synchronized long position(Gateway gateway, String partition) {
        return fetchOffsets.getOrDefault(gateway, Map.of()).entrySet().stream()
                .filter(offset -> offset.getKey().get(1).equals(partition))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(-1);
    }

    /** Returns true if a record has been delivered more than once, to any consumers. */
    public synchronized boolean hasRepeated() {
        return hasRepeated;
    }

    public synchronized List<Last> last() {
        return List.copyOf(byPartition.values());
    }
}
