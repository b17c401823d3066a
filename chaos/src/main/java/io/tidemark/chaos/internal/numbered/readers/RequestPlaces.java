package io.tidemark.chaos.internal.numbered.readers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.OldRows;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.http.AnsweredRequest;
import io.tidemark.chaos.internal.engine.http.HttpRules;
import io.tidemark.chaos.internal.engine.http.RequestEffects;
import io.tidemark.chaos.internal.engine.http.RequestEffects.Result;
import io.tidemark.chaos.internal.engine.http.TraceHeaders;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.engine.traffic.ServiceTraffic;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.proxy.service.HttpCall;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.content.fields.Names;
import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.internal.support.text.Uuids;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the HTTP requests that have changed something. One that the service must treat as a repeat is no further effect. */
final class RequestPlaces {
    /** An id belongs to one input, whose request comes a few times at most. */
    private static final int USES_OF_A_TOKEN = 8;

    private static final String KEY = "idempotency-key";
    private static final Pattern UUID = Pattern.compile(Uuids.FORM);

    private final ServiceTraffic services;
    private final BulkItems bulk;
    private final Map<String, Requests> kinds = new HashMap<>();
    private final Map<String, Place> places = new TreeMap<>();
    private final Map<String, Newest> newest = new HashMap<>();

    private final RequestEffects earlier = new RequestEffects();
    private final long startMs = SystemTime.now().toEpochMilli();

    private int known;

    /** The answered requests of one kind. */
    private static final class Requests {
        final String name;
        final String service;
        final List<Effect> effects = new ArrayList<>();
        final Set<Effect> undone = new HashSet<>();
        final List<Effect> conflicts = new ArrayList<>();

        final Set<Integer> statuses = new HashSet<>();

        /** The fields of each PUT or DELETE that was an effect, by those of them that have no time. */
        final Map<Object, List<Map<String, List<String>>>> replacements = new HashMap<>();

        final Map<String, Integer> usesOfSegments = new HashMap<>();

        boolean arePatches;
        boolean hasSharedKey;
        boolean areAllSentOn = true;
        String gap = "";
        boolean hasItems;
        int count;

        Requests(String name, String service) {
            this.name = name;
            this.service = service;
        }

        Place place() {
            Set<Place.Trait> traits = EnumSet.noneOf(Place.Trait.class);
            if (statuses.equals(Set.of(HttpURLConnection.HTTP_OK))) {
                traits.add(Place.Trait.ANSWERED_WITH_200);
            } else if (arePatches
                    && Set.of(HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_NO_CONTENT)
                            .containsAll(statuses)) {
                traits.add(Place.Trait.PATCHED);
            }
            if (hasItems) {
                traits.add(Place.Trait.ITEMS);
            }
            List<Effect> lasting = effects.stream()
                    .filter(effect -> undone.isEmpty() || !undone.contains(effect))
                    .toList();
            return new Place(name, service, Place.Kind.REQUESTS, lasting, Set.of(), traits, OldRows.NONE);
        }
    }

    /** The last PUT or DELETE to a resource that was no repeat. */
    private record Newest(Requests kind, Effect effect, Set<Long> inputs) {}

    RequestPlaces(ServiceTraffic services, BulkItems bulk) {
        this.bulk = bulk;
        this.services = services;
    }

    List<Place> read() {
        Set<Requests> changed = new HashSet<>();
        for (ServiceTraffic.Call call : services.callsFrom(known)) {
            known++;
            Requests kind = kinds.computeIfAbsent(
                    call.service() + " " + call.name(), name -> new Requests(name, call.service()));
            HttpCall http = call.http();
            kind.areAllSentOn &= HttpRules.isSentOn(http.status());
            Map<String, List<String>> fields = fieldsOf(http);
            String body = new String(http.body(), UTF_8);
            boolean replaces = HttpRules.replaces(http.method()) && !bulk.addsDocuments(body);
            boolean isEffect = isEffect(kind, http, fields, replaces) && (!replaces || isNew(kind, fields));
            if (isEffect) {
                add(kind, http, fields, replaces ? List.of() : bulk.of(body));
                changed.add(kind);
            }
            if (replaces
                    && !HttpRules.isRefusal(http.status())
                    && (isEffect || http.idempotencyKey().isEmpty())) {
                changed.addAll(onReplace(kind, http, fields, bulk.inputsIn(http.target() + " " + body), isEffect));
            }
        }
        changed.forEach(kind -> places.put(kind.name, kind.place()));
        return services.isFull() ? List.of() : List.copyOf(places.values());
    }

    /**
     * Follows which PUT or DELETE is the last to its resource. If an input repeats an earlier one, its later one has no effect until
     * that is repeated too. Returns the kind of requests whose effects may have changed.
     */
    private List<Requests> onReplace(
            Requests kind, HttpCall http, Map<String, List<String>> fields, Set<Long> inputs, boolean isNew) {
        String resource = kind.service + " " + http.target();
        Newest before = isNew
                ? newest.put(resource, new Newest(kind, kind.effects.get(kind.effects.size() - 1), inputs))
                : newest.get(resource);
        if (before == null) {
            return List.of();
        }
        boolean isRepeated =
                before.kind().equals(kind) && areSame(before.effect().fields(), fields);
        if (isRepeated) {
            before.kind().undone.remove(before.effect());
        } else if (!isNew && inputs.size() == 1 && inputs.equals(before.inputs())) {
            before.kind().undone.add(before.effect());
        }
        return List.of(before.kind());
    }

    private static void add(Requests kind, HttpCall http, Map<String, List<String>> fields, List<JsonValue> items) {
        kind.count++;
        kind.statuses.add(http.status());
        kind.arePatches = http.method().equals("PATCH");
        if (http.isCut()) {
            kind.gap = "the proxy has kept only the beginning of a body, at most 64 KB";
        }
        noteTokens(kind, http);
        String where = "request " + kind.count + " of " + kind.name + ", answered with " + http.status();
        if (items.isEmpty()) {
            kind.effects.add(new Effect("", fields, where, idsOf(http)));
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

    private static Map<String, String> idsOf(HttpCall http) {
        return http.headers().stream()
                .map(header -> header.split(":", 2))
                .filter(header -> !TraceHeaders.contains(header[0]))
                .filter(header -> Names.isId(header[0])
                        || Names.isIdempotencyKey(header[0])
                        || UUID.matcher(header[1]).find())
                .collect(Collectors.toMap(
                        header -> header[0].toLowerCase(Locale.ROOT),
                        header -> header[1].strip(),
                        (one, again) -> one));
    }

    Map<String, List<Effect>> conflicts() {
        return kinds.values().stream()
                .filter(kind -> !kind.conflicts.isEmpty())
                .collect(Collectors.toMap(kind -> kind.name, kind -> List.copyOf(kind.conflicts)));
    }

    /** Returns a sentence for each reason why a request that the service has answered has no effect. */
    List<String> suspicions() {
        List<String> all = new ArrayList<>();
        for (Requests kind : new TreeMap<>(kinds).values()) {
            if (kind.hasSharedKey) {
                all.add("Different inputs have sent " + kind.name
                        + " with the same Idempotency-Key, so the service carries out"
                        + " only the first. Derive the key from the id of the input.");
            }
            if (!kind.conflicts.isEmpty()) {
                all.add("The service has answered " + kind.name + " with 409, which counts as a refusal.");
            }
            if (!kind.undone.isEmpty()) {
                all.add("A request " + kind.name
                        + " has lost its effect, because an earlier request to the same address was"
                        + " repeated after it. Repeat both requests, or neither.");
            }
        }
        return all;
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

    private boolean isEffect(Requests kind, HttpCall call, Map<String, List<String>> fields, boolean replaces) {
        AnsweredRequest request = new AnsweredRequest(
                kind.name,
                kind.service + " " + call.target(),
                call.method(),
                replaces,
                call.idempotencyKey(),
                call.status(),
                fields);
        Result result = earlier.add(request);
        if (call.status() == HttpURLConnection.HTTP_CONFLICT) {
            kind.conflicts.add(new Effect("", fields, ""));
        }
        if (result != Result.REPEATS_A_KEY && result != Result.SHARES_A_KEY) {
            return result == Result.EFFECT;
        }
        Set<Long> inputs = inputsIn(request);
        Set<Long> ofFirst = inputsIn(earlier.firstWithKeyOf(request));
        if (!inputs.isEmpty() && !ofFirst.isEmpty() && Collections.disjoint(inputs, ofFirst)) {
            kind.hasSharedKey = true;
            return false;
        }
        if (result == Result.SHARES_A_KEY) {
            kind.gap =
                    "requests with different paths or methods have the same Idempotency-Key, so the service may carry out only the first";
        }
        return result == Result.SHARES_A_KEY;
    }

    private Set<Long> inputsIn(AnsweredRequest request) {
        Map<String, List<String>> content = new HashMap<>(request.fields());
        content.keySet().removeIf(path -> path.startsWith(KEY));
        return bulk.inputsIn(content.toString());
    }

    /**
     * Notes a PUT or a DELETE, and returns false if an earlier one was the same. A batch that is delivered again repeats all its
     * requests to a resource, and {@link #onReplace} finds out whether it ends with the last.
     */
    private boolean isNew(Requests kind, Map<String, List<String>> fields) {
        Map<String, List<String>> timeless = new HashMap<>(fields);
        timeless.values().removeIf(values -> values.stream().anyMatch(times()::isTime));
        List<Map<String, List<String>>> alike = kind.replacements.computeIfAbsent(timeless, first -> new ArrayList<>());
        return alike.stream().noneMatch(other -> areSame(other, fields)) && alike.add(fields);
    }

    /** Returns true if two requests differ only in times that have followed the clock. */
    private boolean areSame(Map<String, List<String>> one, Map<String, List<String>> other) {
        return new Effect("", one, "").isSameAs(new Effect("", other, ""), times());
    }

    private Times times() {
        return new Times(startMs, SystemTime.now().toEpochMilli() - startMs);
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
                KEY,
                call.idempotencyKey().isEmpty() ? null : call.idempotencyKey().getBytes(UTF_8)));
        return fields;
    }
}
