package io.tidemark.chaos.internal.killtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.engine.traffic.Request;
import io.tidemark.chaos.internal.engine.traffic.Request.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which kills {@link KillPoint} chooses, and their order. */
class KillPointTest {
    @Test
    void killsOnceBetweenTwoChanges() {
        assertThat(points(false, ApiKey.PRODUCE, ApiKey.OFFSET_COMMIT))
                .containsExactly("before PRODUCE 1", "after PRODUCE 1", "after OFFSET_COMMIT 1");
    }

    @Test
    void killsProcessAtBothEndsOfEachGap() {
        assertThat(points(true, ApiKey.PRODUCE, ApiKey.OFFSET_COMMIT))
                .containsExactly(
                        "before PRODUCE 1", "after PRODUCE 1", "before OFFSET_COMMIT 1", "after OFFSET_COMMIT 1");
    }

    @Test
    void triesEachKindOfGapBeforeRepetitions() {
        assertThat(points(
                        false,
                        ApiKey.PRODUCE,
                        ApiKey.PRODUCE,
                        ApiKey.PRODUCE,
                        ApiKey.OFFSET_COMMIT,
                        ApiKey.PRODUCE,
                        ApiKey.OFFSET_COMMIT))
                .containsExactly(
                        "before PRODUCE 1",
                        "after PRODUCE 1",
                        "after PRODUCE 3",
                        "after OFFSET_COMMIT 1",
                        "after OFFSET_COMMIT 2",
                        "after PRODUCE 2",
                        "after PRODUCE 4");
    }

    @Test
    void hasNoPointWithoutChanges() {
        assertThat(points(true)).isEmpty();
    }

    @Test
    void triesOnlyTheFirstRoundsOfAPoller() {
        List<Kind> sent = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            sent.add(new Kind(null, "db", "select", false));
            sent.add(new Kind(null, "db", "update", true));
        }
        sent.add(new Kind(null, "db", "insert", true));

        assertThat(points(false, sent))
                .containsExactly(
                        "before update 1",
                        "after update 1",
                        "after update 100",
                        "after insert 1",
                        "after select 1",
                        "after update 2",
                        "after update 3");
    }

    private static List<String> points(boolean isProcess, ApiKey... sent) {
        return points(
                isProcess,
                Stream.of(sent).map(api -> new Kind(api, "", "", true)).toList());
    }

    private static List<String> points(boolean isProcess, List<Kind> sent) {
        List<Request> requests = new ArrayList<>();
        for (Kind kind : sent) {
            int number = 1
                    + (int) requests.stream()
                            .map(Request::kind)
                            .filter(kind::equals)
                            .count();
            requests.add(new Request(
                    kind, number, (kind.apiKey() == null ? kind.statement() : kind.apiKey()) + " " + number));
        }
        return KillPoint.of(requests, isProcess).stream()
                .map(KillPoint::toString)
                .toList();
    }
}
