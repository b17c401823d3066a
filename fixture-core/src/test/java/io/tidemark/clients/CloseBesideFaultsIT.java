package io.tidemark.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients are closed while a broker does not respond. Their own timeouts are longer than that of the test. */
@Timeout(60)
class CloseBesideFaultsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final String id = UUID.randomUUID().toString();
    private final Map<String, String> patient = Map.of("client.id", id, "request.timeout.ms", "600000");

    @Test
    void aProducerThatStillConnectsIsClosedAndItsThreadsEndWithTheCluster() {
        try (Cluster cluster = Cluster.builder().start()) {
            Clients clients = Clients.of(cluster);
            RequestFault silence = cluster.requests().on("API_VERSIONS").hold();
            clients.producer(String.class, String.class, patient);
            silence.awaitTriggered(PATIENCE);

            clients.close();
        }
        assertThat(threads()).isEmpty();
    }

    @Test
    void aResetEndsTheThreadsOfSuchAProducer() {
        try (Cluster cluster = Cluster.builder().start()) {
            RequestFault silence = cluster.requests().on("API_VERSIONS").hold();
            cluster.clients().producer(String.class, String.class, patient);
            silence.awaitTriggered(PATIENCE);

            cluster.reset();

            assertThat(threads()).isEmpty();
        }
    }

    @Test
    void theCallbackOfAnUnansweredSendRunsBeforeCloseReturns() {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            RequestFault silence = cluster.requests().on("PRODUCE").hold();
            CompletableFuture<Exception> error = new CompletableFuture<>();
            var _ = cluster.clients()
                    .producer(String.class, String.class, patient)
                    .send(new ProducerRecord<>("orders", "order-1"), (written, cause) -> error.complete(cause));
            silence.awaitTriggered(PATIENCE);

            cluster.clients().close();

            assertThat(error.getNow(null)).hasMessageContaining("closed forcefully");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aMemberOfAGroupIsClosedBesideAPausedBroker(String protocol) {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            Consumer<String, String> member = cluster.clients()
                    .consumer(
                            String.class,
                            String.class,
                            Map.of(
                                    "client.id",
                                    id,
                                    "group.id",
                                    id,
                                    "group.protocol",
                                    protocol,
                                    "request.timeout.ms",
                                    "600000"));
            member.subscribe(List.of("orders"));
            while (member.assignment().isEmpty()) {
                assertThat(member.poll(Duration.ofMillis(10))).isEmpty();
            }
            cluster.broker(1).pause();

            cluster.clients().close();

            assertThat(threads()).isEmpty();
        }
    }

    @Test
    void anAdminWithAnOpenCallIsClosedBesideAPausedBroker() {
        try (Cluster cluster = Cluster.builder().start()) {
            cluster.broker(1).pause();
            var topics = cluster.clients().admin(patient).listTopics().names();

            cluster.clients().close();

            assertThat(topics.isCompletedExceptionally()).isTrue();
            assertThat(threads()).isEmpty();
        }
    }

    private List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.contains(id))
                .toList();
    }
}
