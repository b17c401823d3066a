package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.assertions.TopicAssert;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** "No bill" passes only for an application that has finished the order. The property {@code proof.runs} repeats each case. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NothingWasSentIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(100);

    enum Situation {
        RIGHT,
        CRASHED,
        NOT_JOINED,
        STILL_WORKING,
        LINGERING
    }

    /** Applies the level of application.properties, which no context reads here. */
    @BeforeAll
    void quietenClients() {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel("org.apache.kafka", LogLevel.ERROR);
    }

    int defaultRuns() {
        return 1;
    }

    Stream<Arguments> cases() {
        return IntStream.range(0, Integer.getInteger("proof.runs", defaultRuns()))
                .boxed()
                .flatMap(run -> Stream.of(ProofApplication.values()))
                .flatMap(library -> Stream.of(Situation.values()).map(situation -> Arguments.of(library, situation)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void passesOnlyWithProof(ProofApplication library, Situation situation, @TempDir Path folder) throws Exception {
        CompletableFuture<Void> received = new CompletableFuture<>();
        CompletableFuture<Void> mayFinish = new CompletableFuture<>();
        Predicate<String> isBilled = order -> {
            received.complete(null);
            if (situation == Situation.CRASHED) {
                throw new IllegalStateException("The test makes the application crash");
            }
            if (situation == Situation.STILL_WORKING) {
                mayFinish.join();
            }
            return situation != Situation.RIGHT;
        };
        try (Cluster cluster = Cluster.builder().topic("orders").topic("bills").start()) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    cluster.bootstrapServers(),
                    "group.id",
                    "billing",
                    "auto.offset.reset",
                    "earliest",
                    "enable.auto.commit",
                    "false",
                    "retry.backoff.ms",
                    10,
                    "linger.ms",
                    situation == Situation.LINGERING ? 100 : 0);
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "order-1", "cancelled"))
                    .get();
            TopicAssert bills = assertThat(cluster.topic("bills")).whenProcessed("orders");
            if (situation == Situation.NOT_JOINED) {
                assertFails(bills.eventually(SHORT), "no group of an application reads orders");
            }
            try (AutoCloseable application = library.start(config, folder, isBilled);
                    AutoCloseable work = () -> mayFinish.complete(null)) {
                switch (situation) {
                    case RIGHT -> {
                        bills.eventually(LONG).hasNoRecords();
                        assertThat(received).isDone();
                    }
                    case NOT_JOINED, LINGERING -> assertFails(bills.eventually(LONG), "=cancelled");
                    case CRASHED, STILL_WORKING -> {
                        received.get();
                        assertFails(bills.eventually(SHORT), "group billing has not finished 1 record of");
                    }
                }
            }
        }
    }

    private static void assertFails(TopicAssert bills, String reason) {
        assertThatThrownBy(bills::hasNoRecords)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(reason);
    }
}
