package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.RunningTests;
import io.tidemark.assertions.TopicAssert;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays each step of the application itself. A wait for {@code LONG} must end early, or the test times out. */
@Timeout(120)
class ProcessingProofIT {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Cluster cluster =
            Cluster.builder().topic("orders").topic("checked").topic("bills").start();
    private final Producer<String, String> producer = cluster.clients().producer(String.class, String.class);

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void needsInput() throws Exception {
        assertLacks(bills(), "nothing was written to orders");
        assertLacks(bills().whenProcessed("cheked"), "there is no topic cheked");
        assertThatThrownBy(() -> assertThat(cluster.topic("bills")).whenProcessed("a b"))
                .isInstanceOf(IllegalArgumentException.class);

        receive("orders", "billing").commitSync();
        try (AutoCloseable test = RunningTests.of(cluster).begin("later")) {
            bills().hasNoRecords();
            assertLacks(bills().sinceTestBegan(), "nothing was written to orders since the test began");
        }
    }

    @Test
    void consumerOfTheTestNeitherProvesNorDelays() {
        Consumer<String, String> own = receive("orders", Map.of("enable.auto.commit", "false"));
        assertThat(cluster.topic("orders"))
                .eventually(LONG)
                .records(String.class, String.class)
                .satisfy(all -> all.hasSize(1));
        own.commitSync();
        assertLacks(bills(), "no group of an application reads orders");

        receive("orders", "billing").commitSync();
        receive("bills", "mailing");
        bills().hasRecords(1).jsonValues().containsExactlyInAnyOrder("1");
        assertThatThrownBy(() -> bills().records(String.class, String.class).satisfy(all -> all.isEmpty()))
                .hasMessageContaining("a list of 1 record");
    }

    @Test
    void intermediateTopicMustBeFinished() throws Exception {
        Consumer<String, String> checking = receive("orders", "checking");
        checking.commitSync();
        write("checked");
        assertLacks(bills().whenProcessed("checked"), "no group of an application reads checked");

        receive("checked", "billing").close();
        assertLacks(bills(), "group billing has not finished 2 records of checked-0");

        try (AutoCloseable test = RunningTests.of(cluster).begin("for which that group is left over")) {
            bills().hasNoRecords();
        }
    }

    @ParameterizedTest
    @EnumSource(Relay.Commit.class)
    void chainIsAwaited(Relay.Commit commit) {
        try (Relay first = new Relay(cluster, "orders", "checked", commit, "classic", () -> {});
                Relay second = new Relay(cluster, "checked", "bills", commit, "consumer", () -> {})) {
            for (int count = 1; count <= 5; count++) {
                producer.send(new ProducerRecord<>("orders", "1"));
                bills().whenProcessed("checked").readCommitted().hasRecords(count);
            }
        }
    }

    @Test
    void skippedInputIsNotProcessed() {
        write("orders");
        Consumer<String, String> late = cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", "billing", "auto.offset.reset", "latest"));
        late.subscribe(List.of("orders"));
        while (late.assignment().isEmpty()) {
            late.poll(Duration.ofMillis(10));
        }
        late.position(new TopicPartition("orders", 0));
        late.commitSync();

        assertLacks(bills(), "group billing has never received the record at offset 0 of orders-0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sendMustHaveArrived(boolean hasMetrics) {
        receive("orders", "billing").commitSync();
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "client.id",
                "biller:" + hasMetrics,
                "linger.ms",
                600_000,
                "metric.reporters",
                hasMetrics ? "org.apache.kafka.common.metrics.JmxReporter" : "");
        try (var biller = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            biller.send(new ProducerRecord<>("bills", "1"));

            assertLacks(bills(), hasMetrics ? "producer biller:true holds records" : "Tidemark cannot see");
        }
        bills().hasRecords(1);
    }

    @Test
    void refusedSendHasNotArrived() {
        String small = cluster.createTopic(spec -> spec.config("max.message.bytes", "100"));
        receive("orders", "billing").commitSync();
        assertThat(producer.send(new ProducerRecord<>(small, "1".repeat(200)))).failsWithin(LONG);

        assertLacks(assertThat(cluster.topic(small)).whenProcessed("orders"), "refused them with MESSAGE_TOO_LARGE");
    }

    record Bill(String orderId) {}

    @Test
    void fieldThatCannotBeReadIsNamed() throws Exception {
        receive("orders", "billing").commitSync();
        producer.send(new ProducerRecord<>("bills", "{\"order_id\":\"a\"}")).get();

        assertThatThrownBy(() -> bills().records(String.class, Bill.class)
                        .satisfy(all -> all.extracting("value").doesNotContain(new Bill("a"))))
                .hasMessageContaining("the fields [$.order_id] have values");
    }

    private TopicAssert bills() {
        return assertThat(cluster.topic("bills")).eventually(LONG).whenProcessed("orders");
    }

    private void write(String topic) {
        assertThat(producer.send(new ProducerRecord<>(topic, "1"))).succeedsWithin(LONG);
    }

    private Consumer<String, String> receive(String topic, String group) {
        return receive(topic, Map.of("group.id", group, "enable.auto.commit", "false"));
    }

    private Consumer<String, String> receive(String topic, Map<String, String> config) {
        write(topic);
        Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, config);
        consumer.subscribe(List.of(topic));
        assertThat(consumer.poll(LONG)).isNotEmpty();
        return consumer;
    }

    private static void assertLacks(TopicAssert topic, String part) {
        assertThatThrownBy(topic.eventually(Duration.ofMillis(100))::hasNoRecords)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(part);
    }
}
