package io.tidemark.chaos.judge.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.gateway.service.HttpCall;
import io.tidemark.chaos.judge.effects.Effect;
import io.tidemark.chaos.judge.effects.OldRows;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.effects.Write;
import io.tidemark.chaos.judge.observe.Services;
import io.tidemark.effects.Fields;
import io.tidemark.json.JsonValue;
import io.tidemark.secrets.KnownSecrets;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Collects the HTTP requests that have changed something. One that the service must treat as a repeat is no further effect. */
final class RequestPlaces {
    private static final Set<String> IDEMPOTENT = Set.of("PUT", "DELETE");

    /** These send the client to the result of its request. Other redirections tell it to send the request elsewhere. */
    private static final Set<Integer> TO_THE_RESULT =
            Set.of(HttpURLConnection.HTTP_MOVED_TEMP, HttpURLConnection.HTTP_SEE_OTHER);

    /** An id belongs to one input, whose request comes a few times at most. */
    private static final int USES_OF_A_TOKEN = 8;

    private final Services services;
    private final Map<String, Requests> kinds = new HashMap<>();
    private final Map<String, Place> places = new TreeMap<>();
    private int known;
    private Optional<BulkItems> bulk = Optional.empty();

    /** The answered requests of one kind. */
    private static final class Requests {
        final List<Effect> effects = new ArrayList<>();
        final Set<String> idempotencyKeys = new HashSet<>();
        final Repeats repeats = new Repeats();
        final Map<String, Integer> usesOfSegments = new HashMap<>();
        boolean areAll200 = true;
        boolean areAllSentOn = true;
        String gap = "";
        boolean hasItems;
        int count;
    }

    RequestPlaces(Services services) {
        this.services = services;
    }

    void splitBy(BulkItems items) {
        bulk = Optional.of(items);
    }

    List<Place> read() {
        Map<String, String> grown = new HashMap<>();
        for (Services.Call call : services.callsFrom(known)) {
            known++;
            String name = call.service() + " " + call.name();
            Requests kind = kinds.computeIfAbsent(name, first -> new Requests());
            HttpCall http = call.http();
            kind.areAllSentOn &= isSentOn(http);
            Map<String, List<String>> fields = fieldsOf(http);
            if (isEffect(kind, http, fields)) {
                kind.repeats.add(fields);
                kind.areAll200 &= http.status() == HttpURLConnection.HTTP_OK;
                add(kind, name, http, fields);
                grown.put(name, call.service());
                if (http.isCut()) {
                    kind.gap = "the proxy has kept only the beginning of a body, at most 64 KB";
                }
            }
        }
        kinds.forEach((name, kind) -> {
            String service = grown.get(name);
            if (service != null) {
                Set<Place.Trait> traits = EnumSet.noneOf(Place.Trait.class);
                if (kind.areAll200) {
                    traits.add(Place.Trait.ANSWERED_WITH_200);
                }
                if (kind.hasItems) {
                    traits.add(Place.Trait.ITEMS);
                }
                List<Effect> effects = List.copyOf(kind.effects);
                places.put(
                        name, new Place(name, service, Place.Kind.REQUESTS, effects, Set.of(), traits, OldRows.NONE));
            }
        });
        return services.isFull() ? List.of() : List.copyOf(places.values());
    }

    private void add(Requests kind, String name, HttpCall http, Map<String, List<String>> fields) {
        kind.count++;
        noteTokens(kind, http);
        String where = "request " + kind.count + " of " + name + ", answered with " + http.status();
        List<JsonValue> items = bulk.filter(any -> !IDEMPOTENT.contains(http.method()))
                .map(all -> all.of(new String(http.body(), UTF_8)))
                .orElse(List.of());
        if (items.isEmpty()) {
            kind.effects.add(new Effect("", fields, where));
        }
        kind.hasItems |= items.size() > 1;
        for (int index = 0; index < items.size(); index++) {
            HttpCall alone = new HttpCall(
                    http.method(),
                    http.target(),
                    http.idempotencyKey(),
                    items.get(index).toString().getBytes(UTF_8),
                    false,
                    http.status());
            kind.effects.add(new Effect("", fieldsOf(alone), "item " + (index + 1) + " of " + where));
        }
    }

    /** Whoever knows the path of a webhook may call it. It has a random segment that the requests for many inputs share. */
    private static void noteTokens(Requests kind, HttpCall http) {
        for (String segment :
                Set.copyOf(List.of(http.target().split("\\?", 2)[0].split("/")))) {
            if (kind.usesOfSegments.merge(segment, 1, Integer::sum) == USES_OF_A_TOKEN) {
                KnownSecrets.noteIfRandom(segment);
            }
        }
    }

    private static boolean isSentOn(HttpCall call) {
        return call.status() / 100 == 3 && !TO_THE_RESULT.contains(call.status());
    }

    /** A conflict says that an earlier request has taken effect, whose answer the gateway may not have seen. */
    private static boolean isEffect(Requests kind, HttpCall call, Map<String, List<String>> fields) {
        boolean isConflict = call.status() == HttpURLConnection.HTTP_CONFLICT;
        if (isSentOn(call) || (call.status() >= HttpURLConnection.HTTP_BAD_REQUEST && !isConflict)) {
            return false;
        }
        boolean hasKey = !call.idempotencyKey().isEmpty();
        if (hasKey && !kind.idempotencyKeys.add(call.idempotencyKey())) {
            return false;
        }
        if (isConflict) {
            return !kind.repeats.hasSimilar(fields);
        }
        if (hasKey || IDEMPOTENT.contains(call.method())) {
            return hasKey || !kind.repeats.hasEqual(fields);
        }
        if (TO_THE_RESULT.contains(call.status()) && kind.repeats.hasSimilar(fields)) {
            kind.gap = "the service has answered a repeated request with " + call.status()
                    + ", which does not say whether it has done the work again";
            return false;
        }
        return true;
    }

    /** Says where a kind of request goes, as far as the last reading knows. */
    Write describe(Services.Sent sent) {
        String name = sent.kind().service() + " " + sent.kind().statement();
        Requests kind = kinds.get(name);
        String unread = services.isFull()
                ? "together the HTTP requests have more than 32 MB, which is more than the test keeps"
                : kind == null ? "" : kind.gap;
        return new Write(
                sent.kind().statement(),
                sent.kind().service(),
                Set.of(name),
                Set.of(),
                unread,
                Writes.factsOf(sent, kind != null && kind.areAllSentOn));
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
