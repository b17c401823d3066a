package io.tidemark.chaos.internal.proxy;

import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** When an instance has got input, and which of its services have accepted a connection. It outlives its gateway. Thread-safe. */
public final class GatewayActivity {
    /** Deliveries that follow each other more closely count as one input. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final List<Instant> inputs = new ArrayList<>();
    private final Set<String> reached = new HashSet<>();
    private final Map<String, List<Instant>> unreached = new HashMap<>();
    private Instant lastDelivery = Instant.EPOCH;

    /** Notes that records are on their way to the instance. */
    public synchronized void onDelivery() {
        Instant now = SystemTime.now();
        if (lastDelivery.plus(PAUSE).isBefore(now)) {
            inputs.add(now);
        }
        lastDelivery = now;
    }

    synchronized void onReached(String service) {
        reached.add(service);
    }

    synchronized void onUnreached(String service) {
        unreached.computeIfAbsent(service, first -> new ArrayList<>()).add(SystemTime.now());
    }

    /** Returns the times of the deliveries that have followed a pause. */
    public synchronized List<Instant> inputs() {
        return List.copyOf(inputs);
    }

    public synchronized boolean hasReached(String service) {
        return reached.contains(service);
    }

    /** Returns the times at which connections to each service have failed. */
    public synchronized Map<String, List<Instant>> unreached() {
        Map<String, List<Instant>> copy = new HashMap<>();
        unreached.forEach((service, times) -> copy.put(service, List.copyOf(times)));
        return copy;
    }
}
