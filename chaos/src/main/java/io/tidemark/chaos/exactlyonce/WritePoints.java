package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.gateway.KillPoint;
import io.tidemark.chaos.gateway.SentRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the writes at which {@link ExactlyOnce} kills an application. It learns them from the application's requests, and
 * tries each point of {@link KillPoints} once before it repeats one. Thread-safe.
 */
final class WritePoints {
    /** The first request to each API. An application repeats them for each batch that it processes. */
    private final Map<ApiKey, SentRequest> writes = new LinkedHashMap<>();

    private final Map<KillPoint, Integer> tries = new HashMap<>();

    synchronized void onRequest(SentRequest request) {
        if (request.isWrite()) {
            writes.putIfAbsent(request.apiKey(), request);
        }
    }

    /**
     * Returns the next point; empty if the application has not written yet.
     *
     * @param hasSink true if the application also writes to another system, so that kills before a request matter too
     */
    synchronized Optional<KillPoint> next(boolean hasSink) {
        Optional<KillPoint> next = KillPoints.of(List.copyOf(writes.values()), hasSink).stream()
                .filter(point -> hasSink || point.isAfterwards())
                .min(Comparator.comparingInt(point -> tries.getOrDefault(point, 0)));
        next.ifPresent(point -> tries.merge(point, 1, Integer::sum));
        return next;
    }
}
