package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests client quotas with Kafka's own clients. A rate covers 10 to 11 s, so the limit allows up to 1,100,000 bytes at
 * once. All records together are larger.
 */
@Timeout(120)
class QuotaIT {
    private static final ClientQuotaEntity ANONYMOUS =
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ANONYMOUS"));
    private static final double LIMIT = 100_000;
    private static final String RECORD = "x".repeat(115_000);
    private static final int RECORDS = 10;

    @TempDir
    Path folder;

    private SecuredNode node;
    private Admin admin;

    @BeforeEach
    void startNode() throws Exception {
        node = SecuredNode.start(folder, "PLAINTEXT", Map.of());
        admin = node.admin();
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get(90, SECONDS);
    }

    @AfterEach
    void stopNode() throws Exception {
        admin.close(Duration.ZERO);
        node.close();
    }

    @Test
    void aProducerAboveItsQuotaIsDelayedUntilTheQuotaIsRemoved() throws Exception {
        set("producer_byte_rate", LIMIT);
        try (KafkaProducer<String, String> producer = node.producer(Map.of())) {
            produce(producer);
            assertThat(metric(producer.metrics(), "produce-throttle-time-max")).isBetween(1.0, 2000.0);
        }

        set("producer_byte_rate", null);
        try (KafkaProducer<String, String> producer = node.producer(Map.of())) {
            produce(producer);
            produce(producer);
            assertThat(metric(producer.metrics(), "produce-throttle-time-max")).isZero();
        }
    }

    @Test
    void aProducerAboveItsQuotaDelaysNoOtherRequestOfItsUser() throws Exception {
        set("producer_byte_rate", 1.0);
        try (KafkaProducer<String, String> producer = node.producer(Map.of());
                RawClient client = new RawClient(node.port())) {
            producer.send(new ProducerRecord<>("orders", RECORD)).get(30, SECONDS);
            assertThat(metric(producer.metrics(), "produce-throttle-time-max")).isPositive();

            client.send(RawClient.wire(ApiKey.METADATA, 9, new MetadataRequest()));
            assertThat(((MetadataResponse) client.read(ApiKey.METADATA, 9)).throttleTimeMs())
                    .isZero();
        }
    }

    @Test
    void aConsumerAboveItsQuotaIsDelayedAndMissesNothing() throws Exception {
        try (KafkaProducer<String, String> producer = node.producer(Map.of())) {
            produce(producer);
        }
        set("consumer_byte_rate", LIMIT);

        try (KafkaConsumer<String, String> consumer = node.consumer(Map.of())) {
            consumer.subscribe(List.of("orders"));
            List<Long> offsets = new ArrayList<>();
            await("a delay").atMost(Duration.ofSeconds(30)).until(() -> {
                poll(consumer, offsets);
                return metric(consumer.metrics(), "fetch-throttle-time-max") > 0;
            });
            assertThat(offsets).hasSizeLessThan(RECORDS);

            set("consumer_byte_rate", null);
            await("all records").atMost(Duration.ofSeconds(30)).until(() -> {
                poll(consumer, offsets);
                return offsets.size() >= RECORDS;
            });
            assertThat(offsets).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
        }
    }

    @Test
    void requestsThatTakeTooMuchTimeAreDelayedByOneWindowAtMost() throws Exception {
        set("request_percentage", 0.000_001);
        try (RawClient client = new RawClient(node.port())) {
            // Before the delay begins, because this thread may receive the response late.
            long startNanos = System.nanoTime();
            client.send(RawClient.wire(ApiKey.METADATA, 9, new MetadataRequest()));
            assertThat(((MetadataResponse) client.read(ApiKey.METADATA, 9)).throttleTimeMs())
                    .isEqualTo(1000);
            client.send(RawClient.wire(ApiKey.METADATA, 9, new MetadataRequest()));
            client.read(ApiKey.METADATA, 9);
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(500));
        }
    }

    @Test
    void refusesUnknownQuotasAndInvalidLimits() {
        assertThatThrownBy(() -> set("mutation_rate", 1.0))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("There is no quota [mutation_rate] for user");
        assertThatThrownBy(() -> set("producer_byte_rate", 0.5))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("expected a whole number above 0");
    }

    private static void poll(KafkaConsumer<String, String> consumer, List<Long> offsets) {
        consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
    }

    private static void produce(KafkaProducer<String, String> producer) throws Exception {
        for (int i = 0; i < RECORDS; i++) {
            producer.send(new ProducerRecord<>("orders", RECORD)).get(30, SECONDS);
        }
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .max()
                .orElseThrow();
    }

    /** Sets or removes a quota and waits until the broker has the change. */
    private void set(String key, Double value) throws Exception {
        admin.alterClientQuotas(List.of(
                        new ClientQuotaAlteration(ANONYMOUS, List.of(new ClientQuotaAlteration.Op(key, value)))))
                .all()
                .get(30, SECONDS);
        Map<ClientQuotaEntity, Map<String, Double>> expected =
                value == null ? Map.of() : Map.of(ANONYMOUS, Map.of(key, value));
        await("the broker has the quota")
                .atMost(Duration.ofSeconds(30))
                .until(() -> admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get(30, SECONDS)
                        .equals(expected));
    }
}
