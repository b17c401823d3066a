package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.settings.BackendType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Test;

/** An operator restarts the nodes one after the other, while a shop writes orders and its billing reads them. */
class UpgradeLosesNothingIT {
    /** The jars of Apache Kafka are of one release, so this test always runs on Tidemark's nodes. */
    @Test
    @KafkaCluster(
            backend = BackendType.IN_JVM,
            brokers = 3,
            config = "tidemark.kafka.release=3.9",
            topics = @Topic(name = "orders", partitions = 3, config = "min.insync.replicas=2"))
    void fromOneReleaseToTheNext(
            Cluster cluster,
            Admin admin,
            Producer<String, String> producer,
            @ClientConfig("group.id=billing") Consumer<String, String> consumer)
            throws Exception {
        Shop shop = new Shop(producer, consumer);
        try (shop) {
            shop.awaitMoreOrders();

            Map<String, FeatureUpdate> features = Map.of(
                    "metadata.version", new FeatureUpdate((short) 33, UpgradeType.UPGRADE), // that of 4.4
                    "transaction.version", new FeatureUpdate((short) 2, UpgradeType.UPGRADE));
            UpdateFeaturesOptions options = new UpdateFeaturesOptions();

            cluster.broker(1).restartWith(Map.of("tidemark.kafka.release", "4.4"));
            assertThatThrownBy(
                            () -> admin.updateFeatures(features, options).all().get())
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class); // the others are still of 3.9

            cluster.rollingRestart(Map.of("tidemark.kafka.release", "4.4"), Duration.ofSeconds(2));
            admin.updateFeatures(features, options).all().get();

            shop.awaitMoreOrders();
        }

        assertThat(shop.billed).containsExactlyInAnyOrderElementsOf(shop.acknowledged());
        assertThat(cluster.topic("orders")).hasNoDuplicateValues();
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders", config = "min.insync.replicas=2"))
    void withALowerLimitOnRecords(
            Cluster cluster,
            Producer<String, String> producer,
            @ClientConfig("group.id=billing") Consumer<String, String> consumer)
            throws Exception {
        Shop shop = new Shop(producer, consumer);
        try (shop) {
            shop.awaitMoreOrders();
            cluster.rollingRestart(Map.of("message.max.bytes", "50000"));
            shop.awaitMoreOrders();
        }

        assertThat(shop.billed).containsExactlyInAnyOrderElementsOf(shop.acknowledged());
        assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "x".repeat(60_000)))
                        .get())
                .hasCauseInstanceOf(RecordTooLargeException.class);
    }

    /** Writes orders and bills them until it is closed. An error of either client fails the test. */
    private static final class Shop implements AutoCloseable {
        private static final Duration PATIENCE = Duration.ofSeconds(60);

        final Set<String> billed = ConcurrentHashMap.newKeySet();
        private final AtomicInteger orders = new AtomicInteger();
        private final CompletableFuture<Void> work = new CompletableFuture<>();
        private volatile boolean isOpen = true;

        Shop(Producer<String, String> producer, Consumer<String, String> consumer) {
            new Thread(() -> run(producer, consumer), "shop").start();
        }

        private void run(Producer<String, String> producer, Consumer<String, String> consumer) {
            try {
                consumer.subscribe(List.of("orders"));
                while (isOpen) {
                    String order = "order-" + orders.get();
                    producer.send(new ProducerRecord<>("orders", order, order)).get();
                    orders.incrementAndGet();
                    bill(consumer);
                }
                await("the last bills").atMost(PATIENCE).pollInSameThread().until(() -> {
                    bill(consumer);
                    return billed.size() >= orders.get();
                });
                work.complete(null);
            } catch (Exception e) {
                work.completeExceptionally(e);
            }
        }

        private void bill(Consumer<String, String> consumer) {
            consumer.poll(Duration.ofMillis(20)).forEach(order -> billed.add(order.value()));
        }

        void awaitMoreOrders() {
            int before = orders.get();
            await("a bill for a new order")
                    .atMost(PATIENCE)
                    .until(() -> work.isDone() || billed.contains("order-" + (before + 1)));
        }

        List<String> acknowledged() {
            return IntStream.range(0, orders.get())
                    .mapToObj(number -> "order-" + number)
                    .toList();
        }

        @Override
        public void close() {
            isOpen = false;
            work.join();
        }
    }
}
