package io.tidemark.gallery.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows without {@code ExactlyOnce} that Parallel Consumer 0.5.3.3 repeats records that are in flight at a rebalance. */
@Tag("long")
class ParallelConsumerRebalanceIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int ORDERS = 200;

    private Cluster cluster;
    private RequestFault writes;
    private ParallelBilling first;

    @BeforeEach
    void startAnInstanceAndHoldItsWrites() throws Exception {
        cluster = Cluster.builder()
                .brokers(1)
                .startTimeout(Duration.ofMinutes(3))
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills", topic -> topic.partitions(2))
                .start();
        var shop = cluster.clients().producer(String.class, String.class);
        for (int order = 0; order < ORDERS; order++) {
            shop.send(new ProducerRecord<>("orders", "customer-" + order, Integer.toString(order)));
        }
        shop.flush();
        writes = cluster.requests().on("PRODUCE").topic("bills").hold();
        first = new ParallelBilling(cluster.bootstrapServers(), 0);
        writes.awaitTriggered(PATIENCE);
    }

    @AfterEach
    void stop() {
        try {
            first.close();
        } finally {
            cluster.close();
        }
    }

    @Test
    void repeatsRecordsIfASecondInstanceJoins() throws Exception {
        assertRepeats(servers -> new ParallelBilling(servers, 1));
    }

    @Test
    void repeatsRecordsWithOneInstanceIfAnIdleMemberJoins() throws Exception {
        assertRepeats(ParallelConsumerRebalanceIT::bystander);
    }

    @Test
    void billsEachOrderOnceWithoutARebalance() {
        releaseWritesAfterTwoHeartbeats();

        assertThat(awaitBills()).hasSize(ORDERS);
    }

    private void assertRepeats(Function<String, AutoCloseable> newMember) throws Exception {
        GroupHandle group = cluster.group("billing");
        AutoCloseable member = newMember.apply(cluster.bootstrapServers());
        try (member) {
            await("the new member")
                    .atMost(PATIENCE)
                    .until(() -> group.snapshot().members().size() == 2);
            releaseWritesAfterTwoHeartbeats();
            group.awaitStable(2, PATIENCE);

            assertThat(awaitBills()).hasSizeGreaterThan(ORDERS);
        }
    }

    /** The first heartbeat tells the instance of a rebalance. By the second, it is giving up its partitions. */
    private void releaseWritesAfterTwoHeartbeats() {
        try (RequestFault heartbeats = cluster.requests().on("HEARTBEAT").delay(Duration.ofMillis(1))) {
            heartbeats.awaitTriggered(2, PATIENCE);
        }
        writes.heal();
    }

    private List<String> awaitBills() {
        return await("a committed bill for each order")
                .dontCatchUncaughtExceptions()
                .atMost(PATIENCE)
                .until(this::bills, bills -> Set.copyOf(bills).size() == ORDERS);
    }

    private List<String> bills() {
        return cluster.topic("bills").readCommittedRecords().stream()
                .map(bill -> bill.valueText())
                .toList();
    }

    /** Starts a member of the group that subscribes to another topic, and neither writes nor commits. */
    private static AutoCloseable bystander(String servers) {
        AtomicBoolean isClosed = new AtomicBoolean();
        Thread thread = new Thread(() -> {
            try (var consumer = new KafkaConsumer<String, String>(ClientConfigs.consumer(servers))) {
                consumer.subscribe(List.of("bills"));
                while (!isClosed.get()) {
                    consumer.poll(Duration.ofMillis(100));
                }
            }
        });
        thread.start();
        return () -> {
            isClosed.set(true);
            thread.join();
        };
    }
}
