package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.CountedNodes.Cost;
import io.tidemark.internal.nodes.account.ClientProfile;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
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
    void aClaimOnOneOffsetReadsTheWholeGroupOnlyForItsFailure() throws Exception {
        commit(cluster.clients().admin(), "billing");
        GroupHandle billing = cluster.group("billing");

        Cost cost = nodes.costOf(() -> assertThat(billing).hasCommitted("orders", 3, 0));

        assertThat(cost.values()).isOne();
        assertThat(cost.requests()).isOne();
        assertThatThrownBy(() -> assertThat(billing).hasCommitted("orders", 3, 1))
                .hasMessageContainingAll("but it was:\n  0", billing.snapshot().toString());
        assertThatThrownBy(() -> assertThat(billing).hasCommitted("bills", 0, -1))
                .hasMessageContaining("but it was:\n  none");
        assertThatThrownBy(() -> assertThat(cluster.group("biling")).hasCommitted("orders", 3, 0))
                .hasMessageContaining("there is no such group");
    }

    @Test
    void aClaimOnOnePartitionOfAGroupReadsNoOther() throws Exception {
        commit(cluster.clients().admin(), "billing");
        write(MANY);
        GroupHandle billing = cluster.group("billing");

        Cost ofLag = nodes.costOf(() -> assertThat(billing).hasLag("orders", 3, 1));
        Cost ofNoCommit = nodes.costOf(() -> assertThat(billing).hasNotCommitted("bills", 0));

        assertThat(List.of(ofLag, ofNoCommit)).allSatisfy(cost -> {
            assertThat(cost.values()).isLessThan(MANY);
            assertThat(cost.replicas()).isLessThan(MANY);
        });
        assertThatThrownBy(() -> assertThat(billing).hasLag("orders", 3, 0)).hasMessageContaining("but it was:\n  1");
        assertThatThrownBy(() -> assertThat(billing).hasNotCommitted("orders", 3))
                .hasMessageContaining("but it was:\n  0");
        assertThatThrownBy(() -> assertThat(cluster.group("biling")).hasNotCommitted("bills", 0))
                .hasMessageContaining("there is no such group");
    }

    @Test
    void theBeanOfAPartitionReadsOnlyItsMetrics() throws Exception {
        MBeanServer beans = cluster.metrics().beans(1);
        ObjectName lag =
                new ObjectName("kafka.cluster:type=Partition,name=LastStableOffsetLag,topic=orders,partition=3");
        cluster.transactions().open("shop", cluster.partition("orders", 3), "order");

        Cost cost = nodes.costOf(() -> assertThatCode(
                        () -> assertThat(beans.getAttribute(lag, "Value")).isEqualTo(1L))
                .doesNotThrowAnyException());

        assertThat(cost.values()).isOne();
    }

    @Test
    void theMetricOfTheLagTakesOneView() throws Exception {
        commit(cluster.clients().admin(), "billing");
        assertThat(cluster).eventually().isQuiet();

        assertThat(nodes.costOf(() -> cluster.metrics().sum("kafka_consumergroup_lag"))
                        .snapshots())
                .isEqualTo(cluster.nodes().size());
    }

    @Test
    void aLookCopiesOnlyTheClientsThatHaveSentSomethingSinceTheLast() throws Exception {
        Admin admin = cluster.clients().admin(Map.of("client.id", "tool"));
        commit(admin, "billing");
        ClientProfile before = ClusterAccount.of(cluster).client("tool");
        commit(admin, "shipping");
        admin.close();
        await("the end of the client")
                .until(() -> !ClusterAccount.connected(cluster).contains("tool"));

        ClientProfile after = ClusterAccount.of(cluster).client("tool");

        assertThat(before.groupId()).isEqualTo("billing");
        assertThat(after.groupId()).isEqualTo("shipping");
        assertThat(ClusterAccount.of(cluster).client("tool")).isSameAs(after);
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

    /** Commits the start of all orders. */
    private static void commit(Admin admin, String groupId) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        for (int number = 0; number < MANY; number++) {
            starts.put(new TopicPartition("orders", number), new OffsetAndMetadata(0));
        }
        admin.alterConsumerGroupOffsets(groupId, starts).all().get();
    }

    private void write(int partitions) {
        try (var producer = cluster.clients().producer(String.class, String.class)) {
            for (int number = 0; number < partitions; number++) {
                var _ = producer.send(new ProducerRecord<>("orders", number, null, "order"));
            }
        }
    }
}
