package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.evidence.Evidence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.messaging.handler.annotation.SendTo;

/** The findings about applications with Spring and with Kafka Streams, which log with Logback. */
@Tag("slow")
class FindingsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Cluster cluster = Cluster.builder()
            .topic("orders", topic -> topic.partitions(2))
            .topic("counts")
            .topic("refunds")
            .start();

    @TempDir
    private Path state;

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Spring Boot configures Logback anew while the cluster runs. */
    @Test
    void listenerHasNoFindingUntilItThrows() throws Exception {
        try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.kafka.consumer.bootstrap-servers=" + cluster.bootstrapServers(),
                        "--spring.kafka.consumer.fetch-max-wait=20ms")) {
            send("30");
            await().atMost(PATIENCE).until(() -> shop.getBean(Shop.class).amount == 30);
            assertNothingIsBlamed();

            send("thirty");

            awaitFirstFinding(
                    "The application has failed at the record alice=thirty, offset 1 of orders-",
                    "NumberFormatException: For input string: \"thirty\", in FindingsIT$Shop.onOrder(FindingsIT.java:");
        }
    }

    @Test
    void aProvokedErrorHidesNeitherAWrongTopicNorALaterError() throws Exception {
        try (var _ = new SpringApplicationBuilder(Dividing.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.kafka.consumer.bootstrap-servers=" + cluster.bootstrapServers(),
                        "--spring.kafka.producer.bootstrap-servers=" + cluster.bootstrapServers(),
                        "--spring.kafka.consumer.fetch-max-wait=20ms")) {
            send("poison");
            send("5");
            assertThat(cluster.topic("totals")).eventually(PATIENCE).hasValues("20");
            assertThat(cluster.group("billing")).eventually(PATIENCE).hasNoLag();

            assertThat(findingsOf(missing("20")))
                    .satisfiesExactly(
                            first -> assertThat(first).contains("written only to totals"),
                            second -> assertThat(second).contains("alice=poison", "It has gone on since"));
            assertThat(findingsOf(missing("20", "30")))
                    .as("a result for each input")
                    .first()
                    .asString()
                    .contains("alice=poison");

            send("0");
            assertThat(cluster.group("billing")).eventually(PATIENCE).hasNoLag();
            assertThat(findingsOf(missing("20"))).first().asString().contains("alice=0", "ArithmeticException");
        }
    }

    @EnableAutoConfiguration
    static class Dividing {
        @KafkaListener(topics = "orders", groupId = "billing")
        @SendTo("totals")
        String onOrder(String order) {
            return Integer.toString(100 / Integer.parseInt(order));
        }
    }

    private Throwable missing(String... counts) {
        return catchThrowable(() -> assertThat(cluster.topic("counts")).hasValues(counts));
    }

    private List<String> findingsOf(Throwable failure) {
        return Evidence.of(cluster, "test", failure).findings().lines().toList();
    }

    @EnableAutoConfiguration
    static class Shop {
        volatile int amount;

        @KafkaListener(topics = "orders", groupId = "billing")
        void onOrder(String order) {
            amount = Integer.parseInt(order);
        }

        @KafkaListener(topics = "refunds", groupId = "refunding")
        void onRefund(String refund) {}
    }

    @Test
    void streamsWithAStoreHasNoFindingUntilItsThreadDies() throws Exception {
        try (KafkaStreams _ = streams(100, orders -> counted(orders.peek((key, order) -> Integer.parseInt(order))))) {
            send("30");
            assertThat(cluster.topic("counts")).eventually(PATIENCE).hasValues("1");
            assertNothingIsBlamed();

            send("thirty");

            awaitFirstFinding(
                    "at the record alice=thirty, offset 1 of orders-", "NumberFormatException", "-StreamThread-1]");
        }
    }

    @Test
    void streamsHoldsACountBackUntilItsCommit() throws Exception {
        Throwable failure;
        try (KafkaStreams streams = streams(600_000, FindingsIT::counted)) {
            await().atMost(PATIENCE).until(() -> streams.state() == KafkaStreams.State.RUNNING);
            send("30");

            awaitFirstFinding("The Streams application counting was sent alice=30", "statestore.cache.max.bytes=0");
            failure = new ConditionTimeoutException("not fulfilled", missing("1"));
        }

        // The close has flushed the cache, if Streams had come as far as the record.
        assertThat(findingsOf(failure)).singleElement().asString().contains("statestore.cache.max.bytes=0");
    }

    @Test
    void stateFromAnotherClusterIsNamedButNotTheOwnAfterARestart() throws Exception {
        for (int count = 1; count <= 2; count++) {
            countOnDisk(cluster, count);
        }
        assertThat(findingsOf(missing("1", "3")))
                .noneMatch(line -> line.contains("state.dir") || line.contains("cache"));

        try (Cluster next = Cluster.builder()
                .topic("orders", topic -> topic.partitions(2))
                .topic("counts")
                .start()) {
            countOnDisk(next, 1);
            Throwable failure =
                    catchThrowable(() -> assertThat(next.topic("counts")).hasValues("1"));

            assertThat(Evidence.of(next, "test", failure).findings())
                    .startsWith("  The Streams application counting began with state in its state.dir")
                    .doesNotContain("cache");
        }
    }

    private void countOnDisk(Cluster on, int outputs) throws Exception {
        Map<String, String> settings =
                Map.of("bootstrap.servers", on.bootstrapServers(), "default.dsl.store", "rocksDB");
        try (KafkaStreams _ = streams(100, FindingsIT::counted, settings)) {
            on.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "alice", "30"))
                    .get();
            assertThat(on.topic("counts")).eventually(PATIENCE).hasRecords(outputs);
        }
        on.groups().expireDisconnectedMembers();
    }

    @Test
    void aWarningOfAFrameworkExplainsOnlyAnApplicationThatHasNotTriedToConnect() throws Exception {
        assertThat(cluster.bootstrapServers()).isNotEmpty();
        send("30");
        LoggerFactory.getLogger("org.hibernate.Dialect").warn("The dialect is deprecated");
        assertThat(findingsOf(missing("30"))).singleElement().asString().contains("bootstrap.servers");

        LoggerFactory.getLogger("org.springframework.cloud.function.Registry").warn("No function is defined.");
        assertThat(findingsOf(missing("1")))
                .containsExactly(
                        "  No consumer has asked for the records in orders, and the application has warned: No function is defined");

        // The context of an earlier test may have silenced Kafka's clients.
        String client = "org.apache.kafka.clients.NetworkClient";
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        logging.setLogLevel(client, LogLevel.WARN);
        LoggerFactory.getLogger(client).warn("[Consumer clientId=billing-1] No connection");
        logging.setLogLevel(client, null);
        assertThat(findingsOf(missing("30"))).singleElement().asString().contains("bootstrap.servers");
    }

    private static KStream<String, String> counted(KStream<String, String> orders) {
        return orders.groupByKey().count().toStream().mapValues(count -> count.toString());
    }

    private KafkaStreams streams(int commitIntervalMs, UnaryOperator<KStream<String, String>> topology) {
        return streams(commitIntervalMs, topology, Map.of());
    }

    private KafkaStreams streams(
            int commitIntervalMs, UnaryOperator<KStream<String, String>> topology, Map<String, String> overrides) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.apply(builder.stream("orders")).to("counts");
        Properties settings = new Properties();
        settings.put("application.id", "counting");
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        settings.put("state.dir", state.toString());
        settings.put("default.dsl.store", "in_memory");
        settings.put("commit.interval.ms", commitIntervalMs);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.putAll(overrides);
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }

    private void send(String amount) throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("orders", "alice", amount))
                .get();
    }

    private void assertNothingIsBlamed() {
        assertThat(Stream.of(
                        new AssertionError("expected: <70> but was: <60>"),
                        new AssertionError("expected: <60> but was: <70>"),
                        new AssertionError("expected: <Paid> but was: <New>"),
                        new ConditionTimeoutException("not fulfilled within 6 seconds"),
                        new NullPointerException()))
                .allSatisfy(failure -> assertThat(
                                Evidence.of(cluster, "test", failure).findings())
                        .isEmpty());
    }

    private void awaitFirstFinding(String... parts) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(Evidence.of(cluster, "test", new AssertionError("nothing in counts"))
                                .findings()
                                .lines()
                                .findFirst()
                                .orElse(""))
                        .contains(parts));
    }
}
