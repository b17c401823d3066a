package io.tidemark.chaos.internal.engine.http;

import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Follows the HTTP requests of one run in their order, and says of each whether it has had an effect.
 *
 * @param <T> what the caller wants to know of the first request with an {@code Idempotency-Key}, when that key comes again
 */
public final class RequestEffects<T> {
    private final HttpRules rules;
    private final Map<List<String>, T> firstOfKey = new HashMap<>();
    private final Map<String, AnsweredRequest> lastOfResource = new HashMap<>();
    private final Map<String, Repeats> effectsOfKind = new HashMap<>();

    /** What a request has done. */
    public enum Result {
        EFFECT,
        ONLY_READS,
        REFUSED,
        REPEATS_A_KEY,
        REPEATS_A_PUT,
        /** Its status 409 proves an effect that an earlier request has already shown. */
        KNOWN_CONFLICT,
        /** See {@link HttpRules.RepeatedRedirect#IS_UNKNOWN}. */
        UNKNOWN
    }

    public RequestEffects(HttpRules rules) {
        this.rules = rules;
    }

    /** @param about what {@link #firstWithKeyOf} returns, if this is the first request with its key */
    public Result add(AnsweredRequest request, T about) {
        if (HttpRules.onlyReads(request.method())) {
            return Result.ONLY_READS;
        }
        if (rules.isRefusal(request.status())) {
            return Result.REFUSED;
        }
        if (request.hasKey() && firstOfKey.putIfAbsent(scopedKeyOf(request), about) != null) {
            return Result.REPEATS_A_KEY;
        }
        Repeats earlier = effectsOfKind.computeIfAbsent(request.kind(), first -> new Repeats());
        Result result = byContent(request, earlier);
        if (result == Result.EFFECT && rules.needsEarlierRequests()) {
            earlier.add(request.fields());
        }
        return result;
    }

    /** Returns what was said about the first request with the key of one that {@linkplain Result#REPEATS_A_KEY repeats it}. */
    public T firstWithKeyOf(AnsweredRequest repeat) {
        return Objects.requireNonNull(firstOfKey.get(scopedKeyOf(repeat)));
    }

    public static boolean differOnlyInTimes(Map<String, List<String>> fields, Map<String, List<String>> others) {
        return Repeats.withoutTimes(fields).equals(Repeats.withoutTimes(others));
    }

    private List<String> scopedKeyOf(AnsweredRequest request) {
        String scope =
                switch (rules.keyScope()) {
                    case RESOURCE -> request.resource().split("\\?", 2)[0];
                    case KIND_OF_REQUEST -> request.kind();
                };
        return List.of(scope, request.idempotencyKey());
    }

    private Result byContent(AnsweredRequest request, Repeats earlier) {
        if (request.status() == HttpURLConnection.HTTP_CONFLICT) {
            return earlier.hasSimilar(request.fields()) ? Result.KNOWN_CONFLICT : Result.EFFECT;
        }
        if (repeatsPut(request, earlier)) {
            return Result.REPEATS_A_PUT;
        }
        boolean isUnknown = rules.repeatedRedirect() == HttpRules.RepeatedRedirect.IS_UNKNOWN
                && HttpRules.leadsToTheResult(request.status())
                && !request.hasKey()
                && !request.replaces()
                && earlier.hasSimilar(request.fields());
        return isUnknown ? Result.UNKNOWN : Result.EFFECT;
    }

    private boolean repeatsPut(AnsweredRequest request, Repeats earlier) {
        return switch (rules.repeatedPut()) {
            case EQUALS_THE_LAST_TO_ITS_RESOURCE -> repeatsLast(request);
            case EQUALS_ANY_EARLIER_ONE ->
                request.replaces() && !request.hasKey() && earlier.hasEqual(request.fields());
        };
    }

    private boolean repeatsLast(AnsweredRequest request) {
        AnsweredRequest last = lastOfResource.put(request.resource(), request);
        return last != null
                && request.replaces()
                && last.method().equals(request.method())
                && last.fields().equals(request.fields());
    }
}
