package io.tidemark.chaos.generated;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The books of the HTTP service. Thread-safe. */
final class Charges {
    private final Set<String> keys = new HashSet<>();
    private final List<Map<String, String>> made = new ArrayList<>();

    /** Handles a request, and returns the status of its answer. */
    synchronized int handle(Application application, String path, Map<String, String> body, String header) {
        if (path.equals(Naming.QUOTES)) {
            return 200;
        }
        String key = body.getOrDefault("idempotency_key", header);
        if (key.isEmpty() || keys.add(key)) {
            made.add(body);
        }
        return application.around().status();
    }

    synchronized List<Map<String, String>> made() {
        return List.copyOf(made);
    }
}
