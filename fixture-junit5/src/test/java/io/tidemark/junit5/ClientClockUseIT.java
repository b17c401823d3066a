package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.clients.ClientConfig;
import java.time.Duration;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ClientClockUseIT {
    @Test
    @KafkaCluster
    void clientsOfOtherTestsKeepTheSystemsTime(Cluster cluster) {
        assertThatThrownBy(() -> cluster.clock().withClients()).hasMessageContaining("@io.tidemark.junit5.ClientClock");
    }

    @Test
    void methodsRunOnceAndTheirFailureIsReported() {
        InnerRun run = InnerRun.of(Failing.class);

        run.failedAt("fails", "the test fails");
        assertThat(run.told()).containsExactly("before", "test");
    }

    @Tag("slow")
    @ClientClock
    @ClusterMatrix(clients = {"2.8.2", "3.9.2"})
    @KafkaCluster(topics = @Topic(name = "orders"))
    void olderClientsFollowTheClock(
            Cluster cluster,
            @ClientConfig({"linger.ms=600000", "delivery.timeout.ms=3600000"}) Producer<String, String> producer) {
        Future<RecordMetadata> sent = producer.send(new ProducerRecord<>("orders", "order-1"));

        cluster.clock().withClients().advance(Duration.ofMinutes(10));

        assertThat(sent).succeedsWithin(Duration.ofMinutes(1));
    }

    @ClientClock
    static class Failing {
        @BeforeEach
        void before(TestReporter reporter) {
            reporter.publishEntry("before");
        }

        @Test
        void fails(TestReporter reporter) {
            reporter.publishEntry("test");
            throw new AssertionError("the test fails");
        }
    }
}
