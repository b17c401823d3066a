package io.tidemark.chaos.replay.comparison;

import io.tidemark.chaos.judge.exact.Outcome.Request;
import io.tidemark.chaos.judge.exact.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides by the rules of HTTP which requests of one run have had an effect, and notes each rule that it has relied on. */
public final class HttpRules {
    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> IDEMPOTENT = Set.of("PUT", "DELETE");

    /** These lead to the result of a request. Other redirections tell the client to send it elsewhere. */
    private static final Set<Integer> TO_THE_RESULT = Set.of(302, 303);

    private final List<Entry> effects = new ArrayList<>();
    private final Set<String> reliedOn = new TreeSet<>();
    private final Map<Target, Integer> refused = new TreeMap<>();
    private final Set<Target> withSharedKey = new TreeSet<>();
    private final Map<List<String>, Request> firstOfKey = new HashMap<>();
    private final Map<String, Request> lastOfResource = new HashMap<>();

    public HttpRules(List<Request> requests) {
        requests.forEach(this::add);
    }

    private void add(Request request) {
        if (SAFE.contains(request.method())) {
            reliedOn.add(request.name() + " only reads");
        } else if (request.status() / 100 != 2 && !TO_THE_RESULT.contains(request.status())) {
            refused.put(request.target(), request.status());
        } else if (!repeatsKey(request) && !repeatsLast(request)) {
            // A POST to a collection creates a resource of its own.
            boolean hasResource =
                    !request.method().equals("POST") || request.name().contains("?");
            effects.add(new Entry(
                    request.target(),
                    request.fields(),
                    hasResource ? resourceOf(request) : "",
                    IDEMPOTENT.contains(request.method()),
                    false));
        }
    }

    private boolean repeatsKey(Request request) {
        Request first = request.idempotencyKey().isEmpty()
                ? null
                : firstOfKey.putIfAbsent(List.of(resourceOf(request), request.idempotencyKey()), request);
        if (first != null) {
            reliedOn.add(request.name() + " counts once for each Idempotency-Key");
            if (!first.fields().equals(request.fields())) {
                withSharedKey.add(request.target());
            }
        }
        return first != null;
    }

    private boolean repeatsLast(Request request) {
        Request last = lastOfResource.put(resourceOf(request), request);
        boolean repeats = last != null
                && IDEMPOTENT.contains(request.method())
                && last.method().equals(request.method())
                && last.fields().equals(request.fields());
        if (repeats) {
            reliedOn.add(request.name() + " changes nothing if it is equal to the last request to its resource");
        }
        return repeats;
    }

    private static String resourceOf(Request request) {
        return request.service() + " " + request.path();
    }

    List<Entry> effects() {
        return effects;
    }

    public Set<String> reliedOn() {
        return reliedOn;
    }

    /** Returns the last status of each kind of request that the service has not carried out. */
    public Map<Target, Integer> refused() {
        return refused;
    }

    /** Returns the kinds of which two different requests have had the same Idempotency-Key. */
    public Set<Target> withSharedKey() {
        return withSharedKey;
    }
}
