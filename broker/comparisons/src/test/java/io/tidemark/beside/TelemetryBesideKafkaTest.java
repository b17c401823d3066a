package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.ClientCondition;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.message.GetTelemetrySubscriptionsResponse;
import io.tidemark.broker.protocol.message.PushTelemetryRequest;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import io.tidemark.broker.telemetry.ClientTelemetry;
import io.tidemark.broker.types.Uuid;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.ClientMetricsManager;
import org.apache.kafka.server.metrics.ClientTelemetryExporterPlugin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the same random telemetry requests to Tidemark and to Apache Kafka, and compares the answers (KIP-714). */
class TelemetryBesideKafkaTest {
    private static final int MOST_BYTES = 50;
    private static final int STEPS = 2_000;
    private static final String SUBSCRIPTION = "orders";

    private static final List<Map<String, String>> SUBSCRIPTIONS = List.of(
            Map.of("metrics", "a.,b.", "interval.ms", "100"),
            Map.of("metrics", "*", "interval.ms", "1000", "match", "client_id=orders-.*,client_source_port=9.*"),
            Map.of("metrics", "a.", "match", "client_software_name=other"),
            Map.of("interval.ms", "200"),
            Map.of());

    private final ManualTime time = new ManualTime();
    private final ClientMetricsManager kafka =
            new ClientMetricsManager(new ClientTelemetryExporterPlugin(), MOST_BYTES, time, new Metrics());
    private final ClientTelemetry ours = new ClientTelemetry(MOST_BYTES);
    private MetadataImage image = MetadataImage.EMPTY;
    private int idByKafka;
    private int idByOurs;

    private static final class ManualTime implements Time {
        private long nowMs = 1_000_000;

        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return nowMs * 1_000_000;
        }

        @Override
        public void sleep(long ms) {
            nowMs += ms;
        }
    }

    @AfterEach
    void close() throws Exception {
        kafka.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void answersAreEqual(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Uuid client = new Uuid(seed, 77);
        Set<Short> errors = new HashSet<>();
        for (int step = 0; step < STEPS; step++) {
            time.sleep(random.nextInt(3) == 0 ? random.nextInt(1_500) : random.nextInt(40));
            switch (random.nextInt(12)) {
                case 0 -> {
                    subscribe(SUBSCRIPTIONS.get(random.nextInt(SUBSCRIPTIONS.size())));
                    // Tidemark does not notice a change that is reverted before the next request.
                    compareGet(client, "seed " + seed + ", step " + step);
                }
                case 1, 2, 3, 4 -> compareGet(client, "seed " + seed + ", step " + step);
                default -> errors.add(comparePush(client, random, "seed " + seed + ", step " + step));
            }
        }
        assertThat(errors).as("error codes of the pushes").contains((short) 0).hasSizeGreaterThan(1);
    }

    private void subscribe(Map<String, String> configs) {
        MetadataDelta delta = new MetadataDelta(image);
        for (String name : List.of("metrics", "interval.ms", "match")) {
            delta.replay(
                    image.lastOffset() + 1,
                    1,
                    new ConfigRecord()
                            .setResourceType(ConfigResource.CLIENT_METRICS)
                            .setResourceName(SUBSCRIPTION)
                            .setName(name)
                            .setValue(configs.get(name)));
        }
        MetadataImage changed = delta.apply();
        if (!changed.configs().equals(image.configs())) {
            Properties properties = new Properties();
            properties.putAll(configs);
            kafka.updateSubscription(SUBSCRIPTION, properties);
        }
        image = changed;
    }

    private void compareGet(Uuid client, String description) throws Exception {
        GetTelemetrySubscriptionsResponseData byKafka = kafka.processGetTelemetrySubscriptionRequest(
                        new GetTelemetrySubscriptionsRequest(
                                new GetTelemetrySubscriptionsRequestData().setClientInstanceId(kafkaId(client)),
                                (short) 0),
                        context(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS))
                .data();
        GetTelemetrySubscriptionsResponse byOurs = ours.subscribe(client, properties(client), image, time.nowMs);

        assertThat(byOurs.errorCode()).as(description).isEqualTo(byKafka.errorCode());
        assertThat(new TreeSet<>(byOurs.requestedMetrics()))
                .as(description)
                .isEqualTo(new TreeSet<>(byKafka.requestedMetrics()));
        assertThat(byOurs.pushIntervalMs()).as(description).isEqualTo(byKafka.pushIntervalMs());
        assertThat(byOurs.telemetryMaxBytes()).as(description).isEqualTo(byKafka.telemetryMaxBytes());
        assertThat(byOurs.acceptedCompressionTypes()).as(description).isEqualTo(byKafka.acceptedCompressionTypes());
        assertThat(byOurs.deltaTemporality()).as(description).isEqualTo(byKafka.deltaTemporality());
        if (byKafka.errorCode() == 0) {
            idByKafka = byKafka.subscriptionId();
            idByOurs = byOurs.subscriptionId();
        }
    }

    private short comparePush(Uuid client, SplittableRandom random, String description) throws Exception {
        boolean isLast = random.nextInt(10) == 0;
        boolean hasOtherId = random.nextInt(10) == 0;
        byte compressionType = (byte) (random.nextInt(10) == 0 ? random.nextInt(-1, 7) : 0);
        // Only empty metrics are valid in every format.
        boolean isEmpty = compressionType != 0 || random.nextInt(10) > 0;
        byte[] metrics = new byte[isEmpty ? 0 : MOST_BYTES + random.nextInt(2)];
        Uuid sender = random.nextInt(20) == 0 ? new Uuid(0, random.nextInt(3)) : client;
        short byKafka = kafka.processPushTelemetryRequest(
                        new org.apache.kafka.common.requests.PushTelemetryRequest(
                                new PushTelemetryRequestData()
                                        .setClientInstanceId(kafkaId(sender))
                                        .setSubscriptionId(hasOtherId ? idByKafka + 1 : idByKafka)
                                        .setTerminating(isLast)
                                        .setCompressionType(compressionType)
                                        .setMetrics(java.nio.ByteBuffer.wrap(metrics)),
                                (short) 0),
                        context(ApiKeys.PUSH_TELEMETRY))
                .data()
                .errorCode();
        short byOurs = ours.push(
                        new PushTelemetryRequest()
                                .setClientInstanceId(sender)
                                .setSubscriptionId(hasOtherId ? idByOurs + 1 : idByOurs)
                                .setTerminating(isLast)
                                .setCompressionType(compressionType)
                                .setMetrics(metrics),
                        properties(sender),
                        image,
                        time.nowMs)
                .code();

        assertThat(byOurs).as(description).isEqualTo(byKafka);
        return byOurs;
    }

    private static org.apache.kafka.common.Uuid kafkaId(Uuid id) {
        return new org.apache.kafka.common.Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }

    private static Map<String, String> properties(Uuid client) {
        return Map.of(
                ClientCondition.INSTANCE_ID, client.toString(),
                ClientCondition.CLIENT_ID, "orders-app",
                ClientCondition.SOFTWARE_NAME, "apache-kafka-java",
                ClientCondition.SOFTWARE_VERSION, "4.4.0",
                ClientCondition.SOURCE_ADDRESS, "127.0.0.1",
                ClientCondition.SOURCE_PORT, "9092");
    }

    private static RequestContext context(ApiKeys apiKey) throws Exception {
        return new RequestContext(
                new RequestHeader(apiKey, (short) 0, "orders-app", 1),
                "connection",
                InetAddress.getByName("127.0.0.1"),
                Optional.of(9092),
                KafkaPrincipal.ANONYMOUS,
                new ListenerName("PLAINTEXT"),
                SecurityProtocol.PLAINTEXT,
                new ClientInformation("apache-kafka-java", "4.4.0"),
                false);
    }
}
