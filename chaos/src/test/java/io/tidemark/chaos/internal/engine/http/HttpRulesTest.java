package io.tidemark.chaos.internal.engine.http;

import static io.tidemark.chaos.internal.engine.http.HttpRules.OF_NUMBERED_INPUT;
import static io.tidemark.chaos.internal.engine.http.HttpRules.OF_REPLAY;
import static io.tidemark.chaos.internal.engine.http.RequestEffects.Result.EFFECT;
import static io.tidemark.chaos.internal.engine.http.RequestEffects.Result.KNOWN_CONFLICT;
import static io.tidemark.chaos.internal.engine.http.RequestEffects.Result.ONLY_READS;
import static io.tidemark.chaos.internal.engine.http.RequestEffects.Result.REFUSED;
import static io.tidemark.chaos.internal.engine.http.RequestEffects.Result.REPEATS_A_KEY;
import static io.tidemark.chaos.internal.engine.http.RequestEffects.Result.REPEATS_A_PUT;
import static io.tidemark.chaos.internal.engine.http.RequestEffects.Result.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.http.RequestEffects.Result;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Shows each point in which the rules of a replay differ from those of numbered input. */
class HttpRulesTest {
    @Test
    void conflictIsARefusalInAReplayAndProvesOneEffectOfNumberedInput() {
        AnsweredRequest conflict = request("POST /orders", "", 409, "a");

        assertThat(results(OF_REPLAY, conflict, conflict)).containsExactly(REFUSED, REFUSED);
        assertThat(results(OF_NUMBERED_INPUT, conflict, conflict)).containsExactly(EFFECT, KNOWN_CONFLICT);
    }

    @Test
    void keyCountsOnceForAResourceInAReplayAndForAKindOfRequestOfNumberedInput() {
        AnsweredRequest[] requests = {
            request("POST /orders/1", "k", 200, "a"),
            request("POST /orders/2", "k", 200, "a"),
            request("PATCH /orders/1", "k", 200, "a")
        };

        assertThat(results(OF_REPLAY, requests)).containsExactly(EFFECT, EFFECT, REPEATS_A_KEY);
        assertThat(results(OF_NUMBERED_INPUT, requests)).containsExactly(EFFECT, REPEATS_A_KEY, EFFECT);
    }

    @Test
    void putRepeatsOnlyTheLastRequestInAReplayAndAnyEarlierOneOfNumberedInput() {
        AnsweredRequest pending = request("PUT /orders/1", "", 200, "PENDING");
        AnsweredRequest[] requests = {pending, pending, request("PUT /orders/1", "", 200, "PAID"), pending};

        assertThat(results(OF_REPLAY, requests)).containsExactly(EFFECT, REPEATS_A_PUT, EFFECT, EFFECT);
        assertThat(results(OF_NUMBERED_INPUT, requests)).containsExactly(EFFECT, REPEATS_A_PUT, EFFECT, REPEATS_A_PUT);
    }

    @Test
    void putWithAnotherTimeIsARepeatOnlyOfNumberedInput() {
        AnsweredRequest[] requests = {
            request("PUT /orders/1", "", 200, "2025-03-04T10:00:00Z"),
            request("PUT /orders/1", "", 200, "2025-03-04T10:00:01Z")
        };

        assertThat(results(OF_REPLAY, requests)).containsExactly(EFFECT, EFFECT);
        assertThat(results(OF_NUMBERED_INPUT, requests)).containsExactly(EFFECT, REPEATS_A_PUT);
    }

    @Test
    void equalPutWithAnotherKeyIsARepeatOnlyInAReplay() {
        AnsweredRequest[] requests = {request("PUT /orders/1", "k", 200, "a"), request("PUT /orders/1", "l", 200, "a")};

        assertThat(results(OF_REPLAY, requests)).containsExactly(EFFECT, REPEATS_A_PUT);
        assertThat(results(OF_NUMBERED_INPUT, requests)).containsExactly(EFFECT, EFFECT);
    }

    @Test
    void repeatedRedirectIsAnEffectInAReplayAndUnknownOfNumberedInput() {
        AnsweredRequest redirected = request("POST /orders", "", 303, "a");

        assertThat(results(OF_REPLAY, redirected, redirected)).containsExactly(EFFECT, EFFECT);
        assertThat(results(OF_NUMBERED_INPUT, redirected, redirected)).containsExactly(EFFECT, UNKNOWN);
    }

    @Test
    void upgradeIsARefusalInAReplayAndAnEffectOfNumberedInput() {
        AnsweredRequest upgraded = request("POST /orders", "", 101, "a");

        assertThat(results(OF_REPLAY, upgraded)).containsExactly(REFUSED);
        assertThat(results(OF_NUMBERED_INPUT, upgraded)).containsExactly(EFFECT);
    }

    @Test
    void bothAgreeOnReadsRefusalsAndRepeatedPosts() {
        for (HttpRules rules : List.of(OF_REPLAY, OF_NUMBERED_INPUT)) {
            assertThat(results(
                            rules,
                            request("GET /orders", "", 200, ""),
                            request("POST /orders", "k", 307, "a"),
                            request("POST /orders", "k", 503, "a"),
                            request("POST /orders", "k", 201, "a"),
                            request("POST /orders", "k", 201, "a"),
                            request("POST /orders", "", 201, "a")))
                    .as("%s", rules)
                    .containsExactly(ONLY_READS, REFUSED, REFUSED, EFFECT, REPEATS_A_KEY, EFFECT);
        }
    }

    private static List<Result> results(HttpRules rules, AnsweredRequest... requests) {
        RequestEffects<AnsweredRequest> effects = new RequestEffects<>(rules);
        return Stream.of(requests).map(request -> effects.add(request, request)).toList();
    }

    private static AnsweredRequest request(String line, String key, int status, String body) {
        String method = line.substring(0, line.indexOf(' '));
        String path = line.substring(line.indexOf(' ') + 1);
        return new AnsweredRequest(
                "shop " + line.replaceAll("[0-9]+", "?"),
                "shop " + path,
                method,
                HttpRules.replaces(method),
                key,
                status,
                Map.of("path", List.of(path), "body", List.of(body)));
    }
}
