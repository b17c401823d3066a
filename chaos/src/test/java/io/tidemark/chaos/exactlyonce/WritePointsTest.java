package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.gateway.SentRequest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WritePointsTest {
    private final WritePoints points = new WritePoints();

    @Test
    void triesEachWriteBeforeItRepeatsOne() {
        assertThat(points.next(false)).isEmpty();
        Stream.of(ApiKey.FETCH, ApiKey.PRODUCE, ApiKey.PRODUCE, ApiKey.TXN_OFFSET_COMMIT, ApiKey.END_TXN)
                .forEach(api -> points.onRequest(new SentRequest(api, "billing")));

        assertThat(next(4, false))
                .containsExactly("after PRODUCE 1", "after TXN_OFFSET_COMMIT 1", "after END_TXN 1", "after PRODUCE 1");
    }

    @Test
    void killsAnApplicationWithASinkBeforeItsCommitToo() {
        points.onRequest(new SentRequest(ApiKey.OFFSET_COMMIT, "billing"));

        assertThat(next(2, true)).containsExactly("before OFFSET_COMMIT 1", "after OFFSET_COMMIT 1");
    }

    private Stream<String> next(int count, boolean hasSink) {
        return Stream.generate(() -> points.next(hasSink).orElseThrow().toString())
                .limit(count);
    }
}
