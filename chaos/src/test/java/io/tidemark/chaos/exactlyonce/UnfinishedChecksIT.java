package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.RunningTests;
import io.tidemark.chaos.Chaos;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A check or a fault that a test has begun to build, and has never run or never looked at, fails that test. */
class UnfinishedChecksIT {
    private final Cluster cluster =
            Cluster.builder().config("group.min.session.timeout.ms", "500").start();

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
    void failsIfAVerdictIsNeverLookedAt() throws Exception {
        AutoCloseable test = RunningTests.of(cluster).begin("UnfinishedChecksIT.failsIfAVerdictIsNeverLookedAt");
        // The reset of the second run must not withdraw the first verdict.
        killTest(cluster);
        assertThat(killTest(cluster).findings()).isEmpty();

        assertThatThrownBy(test::close)
                .message()
                .hasLineCount(2)
                .contains("verdict() at ", "UnfinishedChecksIT.killTest(", "its result was never looked at");
    }

    @Test
    void closeFailsForAVerdictThatIsNeverLookedAt() throws Exception {
        cluster.createTopic("orders", topic -> {});
        cluster.createTopic("bills", topic -> {});
        ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .records(4)
                .kills(0)
                .pipeline(1, instance -> new Application(instance, RightPipelines.plainTransactionalLoop()))
                .verdict();

        assertThatThrownBy(cluster::close).hasMessageContaining("its result was never looked at");
    }

    @Test
    void methodMayCloseItsClusterBeforeItReturnsTheVerdict() throws Exception {
        assertThat(killTestAndClose().findings()).isEmpty();
    }

    @Test
    void methodMayCloseItsClusterBeforeItReturnsARecordWithTheVerdict() throws Exception {
        assertThat(outcomeAfterClose().verdict().findings()).isEmpty();
    }

    private record Outcome(KillVerdict verdict) {}

    private Outcome outcomeAfterClose() throws Exception {
        try (cluster) {
            return new Outcome(killTest(cluster));
        }
    }

    private KillVerdict killTestAndClose() throws Exception {
        try (cluster) {
            return killTest(cluster);
        }
    }

    /** Plays only the run without a kill. */
    private static KillVerdict killTest(Cluster cluster) throws Exception {
        return KillTest.on(cluster).timeLimit(Duration.ZERO).verdict(application -> {
            cluster.createTopic("orders", topic -> {});
            application.start(servers -> {
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
                producer.send(new ProducerRecord<>("orders", "order-0"));
                producer.flush();
                return producer;
            });
        });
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
