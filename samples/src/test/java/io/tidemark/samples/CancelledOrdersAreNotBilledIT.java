package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/**
 * An application must not bill cancelled orders. A test that looks for a bill at once passes even if the application
 * writes one, because the bill comes later. A test that waits until the order is processed finds it.
 */
class CancelledOrdersAreNotBilledIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    void cancelledOrderIsNotBilled(Cluster cluster, Producer<String, String> producer) throws Exception {
        try (Billing billing = new Billing(cluster, order -> !order.equals("cancelled"), new CountDownLatch(0))) {

            producer.send(new ProducerRecord<>("orders", "order-3", "cancelled"))
                    .get();

            // docs: nothing was sent
            assertThat(cluster.topic("bills")).whenProcessed("orders").hasNoRecords();
            // docs: end
        }
    }

    @Test
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    void billThatComesLateIsFound(Cluster cluster, Producer<String, String> producer) throws Exception {
        Story story = new Story("The bill that came late");
        CountDownLatch taxService = new CountDownLatch(1);
        try (Billing billing = new Billing(cluster, order -> true, taxService)) {
            cluster.group("billing").awaitStable(1, PATIENCE);
            producer.send(new ProducerRecord<>("orders", "order-3", "cancelled"))
                    .get();
            assertThat(cluster.topic("bills")).hasNoRecords();
            story.tell("The application bills every order. A test that checks at once passes.");

            taxService.countDown();

            assertThatExceptionOfType(AssertionError.class)
                    .isThrownBy(() -> assertThat(cluster.topic("bills"))
                            .eventually(PATIENCE)
                            .whenProcessed("orders")
                            .hasNoRecords())
                    .withMessageContaining("order-3=bill");
            story.tell("A test that first waits until the order is processed finds the bill.")
                    .end();
        }
    }

    @Test
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    @WithoutHabits(Habit.REDELIVERY) // The list that stands for the database would store the order twice.
    void orderIsStoredWhenItIsProcessed(Cluster cluster, Producer<String, String> producer) throws Exception {
        Repository repository = new Repository();
        try (Billing billing = new Billing(cluster, repository.rows::add, new CountDownLatch(0))) {
            producer.send(new ProducerRecord<>("orders", "order-1", "book")).get();

            // docs: wait before a query
            assertThat(cluster.topic("orders")).isProcessed();
            assertThat(repository.findAll()).containsExactly("book");
            // docs: end
        }
    }

    /** Stands for the database of the application. */
    private static final class Repository {
        private final List<String> rows = new CopyOnWriteArrayList<>();

        List<String> findAll() {
            return List.copyOf(rows);
        }
    }

    /** An application that asks a tax service, writes a bill for some orders, and commits its offsets then. */
    private static final class Billing implements AutoCloseable {
        private final KafkaConsumer<String, String> orders;
        private final KafkaProducer<String, String> bills;
        private final Predicate<String> isBilled;
        private final CountDownLatch taxService;
        private final Thread thread = new Thread(this::run, "billing");
        private volatile boolean isClosed;

        Billing(Cluster cluster, Predicate<String> isBilled, CountDownLatch taxService) {
            this.isBilled = isBilled;
            this.taxService = taxService;
            this.orders = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers", cluster.bootstrapServers(),
                            "group.id", "billing",
                            "enable.auto.commit", "false",
                            "auto.offset.reset", "earliest"),
                    new StringDeserializer(),
                    new StringDeserializer());
            this.bills = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.bootstrapServers()),
                    new StringSerializer(),
                    new StringSerializer());
            thread.start();
        }

        private void run() {
            try (orders;
                    bills) {
                orders.subscribe(List.of("orders"));
                while (!isClosed) {
                    ConsumerRecords<String, String> polled = orders.poll(Duration.ofMillis(100));
                    for (ConsumerRecord<String, String> order : polled) {
                        taxService.await();
                        if (isBilled.test(order.value())) {
                            bills.send(new ProducerRecord<>("bills", order.key(), "bill"));
                        }
                    }
                    bills.flush();
                    if (!polled.isEmpty()) {
                        commit();
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void commit() {
            try {
                orders.commitSync();
            } catch (CommitFailedException | RebalanceInProgressException e) {
                // The group has rebalanced, and delivers the orders again.
            }
        }

        @Override
        public void close() throws InterruptedException {
            isClosed = true;
            taxService.countDown();
            thread.join();
        }
    }
}
