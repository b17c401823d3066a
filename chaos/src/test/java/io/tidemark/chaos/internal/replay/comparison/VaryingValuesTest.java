package io.tidemark.chaos.internal.replay.comparison;

import static io.tidemark.chaos.internal.replay.comparison.Runs.findings;
import static io.tidemark.chaos.internal.replay.comparison.Runs.records;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VaryingValuesTest {
    @ParameterizedTest
    @ValueSource(strings = {"INV-%06d", "INV-2026-%d", "%06d"})
    void serialNumberIsAnId(String form) {
        IntFunction<Outcome> runs = run -> records("a=" + form.formatted(run), "b=Pay " + form.formatted(run));

        assertThat(findings(runs, runs.apply(9))).isEmpty();
        assertThat(findings(runs, records("a=" + form.formatted(8), "b=Pay " + form.formatted(9))))
                .containsExactly("CHANGED: b is not the generated value that is in topic shop");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "traceparent",
                "tracestate.vendor",
                "X-B3-SpanId",
                "kafka_dlt-exception-stacktrace",
                "__connect.errors.exception.message"
            })
    void repeatWithAnotherDiagnosticHeaderIsEqual(String header) {
        String record = "n=a;header." + header + "=";

        assertThat(findings(run -> records(record + run), records(record + 7, record + 8)))
                .containsExactly("AT_LEAST_ONCE: an equal record is repeated");
    }

    @Test
    void fieldThatVariesIsNotSeenAndTheRestIsCompared() {
        IntFunction<Outcome> runs = run -> records("total=30;tries=" + run);

        assertThat(findings(runs, runs.apply(7)))
                .singleElement()
                .asString()
                .startsWith("NOT_SEEN")
                .contains(
                        "tries is 0 instead of 1",
                        "-Dtidemark.replay.ignoring=shop.tries",
                        "@Replay(ignoring = \"shop.tries\")");
        assertThat(findings(runs, runs.apply(7), "shop.tries")).isEmpty();
        assertThat(findings(runs, records("total=60;tries=7"))).contains("CHANGED: total is 60 instead of 30");
        assertThat(findings(runs, records())).contains("LOST: the record [total=30] is missing");
        assertThat(findings(runs, records("total=30;tries=7", "total=30;tries=8")))
                .contains("AT_LEAST_ONCE: an equal record is repeated");
    }

    @Test
    void furtherAttemptInARetryTopicIsNoHarm() {
        String due = "header.retry_topic-backoff-timestamp=";

        assertThat(findings(run -> records(due + run + ";n=a"), records(due + "7;n=a", due + "8;n=b")))
                .singleElement()
                .asString()
                .startsWith("NOT_SEEN");
    }

    @Test
    void placeWhoseCountVariesIsNotCompared() {
        assertThat(findings(run -> run == 0 ? records("n=a", "n=b") : records("n=c"), records()))
                .singleElement()
                .asString()
                .startsWith("NOT_SEEN")
                .contains("ignoring=shop or");
    }
}
