package io.tidemark.dropin;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Replay;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.runner.JUnitCore;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** A test with embedded Kafka is replayed. One with Spring Boot is in {@code samples/compatibility/drop-in/verdict}. */
@Timeout(600)
class ReplayedEmbeddedKafkaIT {
    @EmbeddedKafka(
            partitions = 1,
            topics = {"orders", "bills"})
    static class Billing {
        private TestedApplication application;

        @BeforeEach
        void start(EmbeddedKafkaBroker broker) {
            application = TestedApplication.on(DropIn.clusterOf(broker)).start(Billing::billing);
        }

        @AfterEach
        void stop() {
            application.close();
        }

        @Test
        @Replay
        void bills(EmbeddedKafkaBroker broker) throws Exception {
            try (Producer<String, String> orders = producer(broker.getBrokersAsString())) {
                orders.send(new ProducerRecord<>("orders", "order-1")).get();
            }

            assertThat(application.cluster().topic("bills")).eventually().hasValues("order-1 is billed");
        }

        private static Producer<String, String> producer(String servers) {
            return new KafkaProducer<>(
                    Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
        }

        private static AutoCloseable billing(String servers) {
            AtomicBoolean isClosed = new AtomicBoolean();
            Thread thread = new Thread(() -> bill(servers, isClosed));
            thread.start();
            return () -> {
                isClosed.set(true);
                thread.join();
            };
        }

        /** An error stops it, so it needs a restart. */
        private static void bill(String servers, AtomicBoolean isClosed) {
            Map<String, Object> reading = Map.of(
                    "bootstrap.servers",
                    servers,
                    "group.id",
                    "billing",
                    "auto.offset.reset",
                    "earliest",
                    "heartbeat.interval.ms",
                    200,
                    "enable.auto.commit",
                    false);
            try (var orders = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
                    Producer<String, String> bills = producer(servers)) {
                orders.subscribe(List.of("orders"));
                while (!isClosed.get()) {
                    for (ConsumerRecord<String, String> order : orders.poll(Duration.ofMillis(100))) {
                        bills.send(new ProducerRecord<>("bills", order.value() + " is billed"))
                                .get();
                    }
                    orders.commitSync();
                }
            } catch (ExecutionException | InterruptedException e) {
                throw new IllegalStateException("Billing has stopped", e);
            }
        }
    }

    private static Stream<Throwable> failuresOf(Class<?> test) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(test))
                .execute()
                .allEvents()
                .failed()
                .stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream());
    }

    @Test
    @Tag("long")
    void theAnnotationFindsARepeatedRecord() {
        assertThat(failuresOf(Billing.class))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContainingAll(
                                "Billing.bills: 1 record to orders, ", "at least once: an equal record is repeated")
                        .hasMessageNotContainingAny("NOT SEEN", "not replayed"));
    }

    /** It has no application, which the replay notices only if it has recorded the order. */
    @KafkaCluster(topics = @Topic(name = "orders"))
    @Replay
    static class WithItsOwnCluster {
        @Test
        void orders(Producer<String, String> producer) throws Exception {
            producer.send(new ProducerRecord<>("orders", "order-1")).get();
        }
    }

    @Test
    void theDeclaredClusterIsRecordedBesideABrokerThatWasLeftRunning() {
        EmbeddedKafkaBroker singleton = new EmbeddedKafkaKraftBroker(1, 1);
        singleton.afterPropertiesSet();
        try {
            assertThat(failuresOf(WithItsOwnCluster.class))
                    .singleElement()
                    .asString()
                    .contains("no application of it can be started again");
        } finally {
            singleton.destroy();
        }
    }

    public static class OfJUnit4 {
        @org.junit.Test
        @Replay
        public void passes() {}
    }

    @Test
    void theAnnotationFailsATestOfJUnit4() {
        assertThat(JUnitCore.runClasses(OfJUnit4.class).getFailures())
                .singleElement()
                .asString()
                .contains("@Replay works only in a test of JUnit Jupiter");
    }
}
