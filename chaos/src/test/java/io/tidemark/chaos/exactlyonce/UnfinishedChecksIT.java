package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.RunningTests;
import io.tidemark.chaos.Chaos;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A check or a fault that a test has begun to build, and has never run, fails that test. */
class UnfinishedChecksIT {
    private final Cluster cluster = Cluster.builder().start();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void failsWithoutTheFinalCall() {
        AutoCloseable test = RunningTests.of(cluster).begin("UnfinishedChecksIT.failsWithoutTheFinalCall");
        ExactlyOnce.on(cluster).from("orders");
        KillTest.on(cluster).client("billing");
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.replicationOf(1).topic("orders");
        }

        assertThatThrownBy(test::close).hasMessageContainingAll("ExactlyOnce at ", "KillTest at ", "RequestRule at ");
    }

    @Test
    void passesIfTheCheckHasThrown() {
        AutoCloseable test = RunningTests.of(cluster).begin("UnfinishedChecksIT.passesIfTheCheckHasThrown");
        ExactlyOnce invalid = ExactlyOnce.on(cluster);
        assertThatThrownBy(() -> invalid.keys(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(ExactlyOnce.on(cluster)::verify).hasMessageContaining("Missing setting");
        KillTest failing = KillTest.on(cluster);
        assertThatThrownBy(() -> failing.verdict(application -> {
                    throw new IllegalStateException("of the body");
                }))
                .hasStackTraceContaining("of the body");

        assertThatCode(test::close).doesNotThrowAnyException();
    }
}
