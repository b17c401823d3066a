package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.CountedNodes.Cost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One look at a cluster takes a few snapshots and requests, however many partitions, groups and transactions it has. */
@Timeout(120)
class LookCostIT {
    /** Above the limits for snapshots and requests, so that one for each element exceeds them. */
    private static final int MANY = 20;

    private static final int FEW = 15;

    private final CountedNodes nodes = new CountedNodes();
    private final Cluster cluster = Cluster.builder()
            .topic("orders", topic -> topic.partitions(MANY))
            .topic("bills")
            .start(nodes);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aGetterOfAPartitionCopiesOnlyItsReplica() {
        PartitionHandle orders = cluster.partition("orders", 3);

        assertThat(nodes.costOf(orders::highWatermark).replicas()).isOne();
        assertThat(nodes.costOf(orders::leader).replicas()).isOne();
        assertThat(nodes.costOf(cluster.topic("orders")::exists).replicas()).isOne();
        assertThat(nodes.costOf(cluster::topics).replicas()).isZero();
    }

    @Test
    void theLagAndTheProofReadOnlyTheLogsThatOffsetsDoNotDecide() {
        write(MANY);
        try (var consumer = cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", "billing", "auto.offset.reset", "earliest"))) {
            consumer.assign(IntStream.range(0, MANY)
                    .mapToObj(number -> new TopicPartition("orders", number))
                    .toList());
            AtomicInteger count = new AtomicInteger();
            await("all orders")
                    .atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() ->
                            count.addAndGet(consumer.poll(Duration.ofMillis(50)).count()) == MANY);
            consumer.commitSync();
        }
        GroupHandle billing = cluster.group("billing");
        assertThat(cluster).eventually().isQuiet();

        assertThat(cheap(() -> assertThat(billing).hasNoLag()).logs()).isZero();
        assertThat(cheap(() -> assertThat(billing.lag()).hasSize(MANY)).logs()).isZero();
        // The proof reads the first record, to know that there was input.
        assertThat(cheap(() -> assertThat(cluster.topic("bills"))
                                .whenProcessed("orders")
                                .byGroups("billing")
                                .exists())
                        .logs())
                .isLessThanOrEqualTo(2);
        write(1);
        assertThat(cheap(() -> assertThat(billing).hasLag(1)).logs()).isOne();
    }

    @Test
    void eachCoordinatorIsAskedOnceForAllItsGroups() throws Exception {
        write(1);
        // The commits are older than the leader, so their leader epochs matter.
        cluster.broker(1).stop();
        cluster.broker(1).restart();
        Admin admin = cluster.clients().admin();
        for (int i = 0; i < MANY; i++) {
            admin.alterConsumerGroupOffsets(
                            "group-" + i, Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }

        cheap(() -> assertThat(cluster.metrics().sum("kafka_consumergroup_lag")).isEqualTo(MANY));
        cheap(() -> assertThat(cluster.unfinishedWork()).hasSize(MANY));
    }

    @Test
    void theDeliveriesOfAShareGroupTakeOneView() {
        write(MANY);
        try (ShareConsumer<String, String> worker =
                cluster.clients().shareConsumer(String.class, String.class, Map.of("group.id", "workers"))) {
            worker.subscribe(List.of("orders"));
            AtomicInteger count = new AtomicInteger();
            await("all orders")
                    .atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() ->
                            count.addAndGet(worker.poll(Duration.ofMillis(50)).count()) == MANY);
            worker.commitSync();
        }
        GroupHandle workers = cluster.group("workers");
        assertThat(workers).eventually().hasNoLag();

        assertThat(cheap(() -> assertThat(workers).hasNoLag()).logs()).isZero();
    }

    @Test
    void eachLeaderAndCoordinatorIsAskedOnceForAllTransactions() {
        PartitionHandle bills = cluster.partition("bills", 0);
        OpenTransaction wide = cluster.transactions().open("wide", bills, "bill");
        for (int i = 0; i < MANY; i++) {
            wide.write(cluster.partition("orders", i), "order");
            cluster.transactions().open("narrow-" + i, bills, "bill");
        }

        cheap(() -> assertThat(cluster.transaction("narrow-0")).isNotHanging());
        assertThat(nodes.costOf(() ->
                                assertThat(bills.orphanTransactionsIfKnown()).contains(List.of()))
                        .requests())
                .isLessThanOrEqualTo(FEW);
        assertThat(nodes.costOf(cluster.partition("orders", 3)::lastStableOffset)
                        .replicas())
                .isLessThan(MANY);
    }

    private Cost cheap(Runnable look) {
        Cost cost = nodes.costOf(look);
        assertThat(cost.snapshots()).as("snapshots of %s", cost).isLessThanOrEqualTo(FEW);
        assertThat(cost.requests()).as("requests of %s", cost).isLessThanOrEqualTo(FEW);
        return cost;
    }

    private void write(int partitions) {
        try (var producer = cluster.clients().producer(String.class, String.class)) {
            for (int number = 0; number < partitions; number++) {
                var unused = producer.send(new ProducerRecord<>("orders", number, null, "order"));
            }
        }
    }
}
