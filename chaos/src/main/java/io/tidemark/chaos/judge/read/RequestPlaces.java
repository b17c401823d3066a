package io.tidemark.chaos.judge.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.gateway.service.HttpCall;
import io.tidemark.chaos.judge.effects.Effect;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.observe.Services;
import io.tidemark.effects.Fields;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the HTTP requests that have changed something. One that the service must treat as a repeat is no further effect. */
final class RequestPlaces {
    private static final Set<String> IDEMPOTENT = Set.of("PUT", "DELETE");

    private final Map<String, Place> places = new TreeMap<>();
    private final Set<Object> seen = new HashSet<>();
    private int known;

    List<Place> read(Services services) {
        Map<String, List<Effect>> added = new HashMap<>();
        for (Services.Call call : services.callsFrom(known)) {
            known++;
            String name = call.service() + " " + call.name();
            if (isEffect(name, call.http())) {
                Place place = places.computeIfAbsent(
                        name, first -> new Place(name, call.service(), Place.Kind.REQUESTS, List.of(), Set.of()));
                List<Effect> effects = added.computeIfAbsent(name, first -> new ArrayList<>(place.effects()));
                effects.add(new Effect(
                        "",
                        fieldsOf(call.http()),
                        "request " + (effects.size() + 1) + " of " + name + ", answered with "
                                + call.http().status()));
            }
        }
        added.forEach((name, effects) -> places.computeIfPresent(
                name, (same, old) -> new Place(name, old.service(), old.kind(), List.copyOf(effects), Set.of())));
        return List.copyOf(places.values());
    }

    /** A conflict says that an earlier request has taken effect, whose answer the gateway may not have seen. */
    private boolean isEffect(String name, HttpCall call) {
        boolean isConflict = call.status() == HttpURLConnection.HTTP_CONFLICT;
        if (call.status() >= HttpURLConnection.HTTP_BAD_REQUEST && !isConflict) {
            return false;
        }
        if (!call.idempotencyKey().isEmpty()) {
            return seen.add(List.of(name, call.idempotencyKey()));
        }
        Map<String, List<String>> timeless = fieldsOf(call);
        timeless.values().removeIf(values -> values.stream().anyMatch(Fields::isTime));
        return seen.add(List.of(name, timeless)) || !(isConflict || IDEMPOTENT.contains(call.method()));
    }

    static Map<String, List<String>> fieldsOf(HttpCall call) {
        String[] target = call.target().split("\\?", 2);
        Map<String, List<String>> fields = new TreeMap<>(Fields.of("path", target[0].getBytes(UTF_8)));
        fields.putAll(Fields.of("query", target.length > 1 ? target[1].getBytes(UTF_8) : null));
        fields.putAll(Fields.of("body", call.body().length > 0 ? call.body() : null));
        fields.putAll(Fields.of(
                "idempotency-key",
                call.idempotencyKey().isEmpty() ? null : call.idempotencyKey().getBytes(UTF_8)));
        return fields;
    }
}
