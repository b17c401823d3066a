package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.RunningTests;
import io.tidemark.TopicHandle;
import io.tidemark.state.TimelineEvent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The lint compiles this class with Error Prone, which shows that an unused wait fails no such build. */
class UnusedWaitsIT {
    private static final Duration SHORT = Duration.ofMillis(1);

    private final Cluster cluster = Cluster.builder().topic("bills").start();
    private final TopicHandle bills = cluster.topic("bills");

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void waitWithoutAnAssertionFailsTheTestWithItsLine() {
        int line = new Throwable().getStackTrace()[0].getLineNumber();
        AutoCloseable test = RunningTests.of(cluster).begin("forgets");
        assertThat(bills).eventually();
        assertThat(bills).eventually().exists().throughout(SHORT);
        assertThat(bills).eventually().whenProcessed("orders");
        assertThat(bills).whenProcessed("orders").byGroups("billing");
        assertThat(bills).eventually().readCommitted().jsonValues();
        assertThat(bills).eventually().asString().isEqualTo("bills");

        assertThatThrownBy(test::close).isInstanceOf(AssertionError.class).hasMessageContaining("checked anything");
        assertThat(warnings())
                .map(place -> place.replaceFirst(" at .*UnusedWaitsIT.java:(\\d+).", " $1"))
                .containsExactly(
                        "eventually() " + (line + 2),
                        "throughout(...) " + (line + 3),
                        "whenProcessed(...) " + (line + 4),
                        "whenProcessed(...) " + (line + 5),
                        "eventually() " + (line + 6),
                        "eventually() " + (line + 7));
    }

    @Test
    void waitThatIsUsedLaterOrFailsIsNoMistake() throws Exception {
        try (AutoCloseable test = RunningTests.of(cluster).begin("uses")) {
            TopicAssert kept = assertThat(bills).eventually();
            assertThat(bills).throughout(SHORT).jsonValues().doesNotContain("{}");
            assertThat(bills)
                    .throughout(SHORT)
                    .matches(TopicHandle::exists)
                    .eventually()
                    .exists();
            assertThatThrownBy(assertThat(bills).eventually(SHORT).whenProcessed("orders")::exists)
                    .isInstanceOf(AssertionError.class);
            kept.readCommitted().hasPartitions(1);
        }

        assertThat(warnings()).isEmpty();
    }

    @Test
    void waitOutsideOfATestFailsTheCloseOfTheCluster() throws Exception {
        assertThat(cluster).eventually();
        RunningTests.of(cluster).begin("other").close();
        assertThat(warnings()).isEmpty();

        assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class).hasMessageContaining("eventually() at");
        assertThat(cluster.isClosed()).isTrue();
    }

    private List<String> warnings() {
        return cluster.timeline().stream()
                .filter(event -> event.kind() == TimelineEvent.Kind.WARNING)
                .map(TimelineEvent::subject)
                .toList();
    }
}
