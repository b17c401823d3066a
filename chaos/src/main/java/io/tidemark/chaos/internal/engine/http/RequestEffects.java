package io.tidemark.chaos.internal.engine.http;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the HTTP requests of one run in their order, and says of each whether it has had an effect. */
public final class RequestEffects {
    private final Map<String, List<AnsweredRequest>> byKey = new HashMap<>();
    private final Map<String, AnsweredRequest> lastOfResource = new HashMap<>();

    /** What a request has done. */
    public enum Result {
        EFFECT,
        ONLY_READS,
        REFUSED,
        REPEATS_A_KEY,
        /** An earlier request with its key had another id in its path, or another method. A service may carry out both, or one. */
        SHARES_A_KEY,
        REPEATS_A_PUT
    }

    public Result add(AnsweredRequest request) {
        if (HttpRules.onlyReads(request.method())) {
            return Result.ONLY_READS;
        }
        if (HttpRules.isRefusal(request.status())) {
            return Result.REFUSED;
        }
        List<AnsweredRequest> earlier = earlierWithKeyOf(request);
        if (earlier.stream()
                .anyMatch(one -> one.kind().equals(request.kind()) && one.path().equals(request.path()))) {
            return Result.REPEATS_A_KEY;
        }
        AnsweredRequest last = lastOfResource.put(request.resource(), request);
        if (!request.idempotencyKey().isEmpty()) {
            byKey.computeIfAbsent(request.idempotencyKey(), first -> new ArrayList<>())
                    .add(request);
            return earlier.isEmpty() ? Result.EFFECT : Result.SHARES_A_KEY;
        }
        return last != null && repeats(request, last) ? Result.REPEATS_A_PUT : Result.EFFECT;
    }

    /** Returns the first request with the key of one that repeats or shares it. */
    public AnsweredRequest firstWithKeyOf(AnsweredRequest repeat) {
        return earlierWithKeyOf(repeat).getFirst();
    }

    /** A service may keep its keys for each path or for each kind of request, so either counts. */
    private List<AnsweredRequest> earlierWithKeyOf(AnsweredRequest request) {
        return byKey.getOrDefault(request.idempotencyKey(), List.of()).stream()
                .filter(one -> one.kind().equals(request.kind()) || one.path().equals(request.path()))
                .toList();
    }

    private static boolean repeats(AnsweredRequest request, AnsweredRequest last) {
        return request.replaces()
                && last.method().equals(request.method())
                && last.fields().equals(request.fields());
    }
}
