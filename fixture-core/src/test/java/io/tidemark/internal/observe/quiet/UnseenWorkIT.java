package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.internal.observe.quiet.PlayedShop.LONG;
import static io.tidemark.internal.observe.quiet.PlayedShop.reasons;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code whenProcessed} sees work that the lag of a group does not show. */
@Timeout(120)
class UnseenWorkIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void producerCommitsForAConsumerThatNeverNamesItsGroup() {
        try (PlayedShop shop = new PlayedShop()) {
            Consumer<String, String> billing = shop.consumer("billing");
            billing.assign(List.of(ORDERS));
            billing.seek(ORDERS, 0);
            Producer<String, String> output = transactional(shop, "billing");
            for (int offset = 1; offset <= 2; offset++) {
                shop.write("orders");
                assertThat(billing.poll(LONG)).hasSize(1);
                assertThat(reasons(shop.bills())).contains(offset == 1 ? Kind.NO_READER : Kind.UNFINISHED);

                output.beginTransaction();
                output.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(offset)), billing.groupMetadata());
                output.commitTransaction();
                PlayedShop.pollUntil(
                        billing, "the proof", () -> reasons(shop.bills()).isEmpty());
            }
        }
    }

    @Test
    void recordOfADeletedTopicIsAwaited() throws Exception {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("audit");
            Consumer<String, String> billing = shop.consumer("billing");
            billing.subscribe(List.of("orders", "audit"));
            assertThat(billing.poll(LONG)).hasSize(1);
            billing.commitSync();
            shop.write("orders");
            assertThat(billing.poll(LONG)).hasSize(1);
            shop.cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
            shop.cluster.createTopic("orders", topic -> {});

            assertThat(reasons(shop.bills().whenProcessed("audit"))).containsExactly(Kind.UNFINISHED);

            billing.close();
            assertThatThrownBy(shop.bills().eventually(PlayedShop.SHORT)::exists)
                    .hasMessageContaining("the records that were written to orders are no longer there");
            shop.bills().whenProcessed("audit").hasNoRecords();
        }
    }

    @Test
    void transactionOfAnotherMemberSaysNothingAboutARecordOfADeletedTopic() throws Exception {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            shop.receive("orders", "billing", "client.id=removed-with-deleted-topic");
            shop.cluster.groups().expireMember("billing", "removed-with-deleted-topic");
            Consumer<String, String> other = shop.receive("orders", "billing");
            Producer<String, String> output = transactional(shop, "billing");
            output.beginTransaction();
            output.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(1)), other.groupMetadata());
            output.commitTransaction();
            shop.cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
            shop.cluster.createTopic("orders", topic -> {});
            shop.write("audit");
            shop.receive("audit", "auditing").commitSync();

            assertThat(reasons(shop.bills().whenProcessed("audit"))).containsExactly(Kind.UNFINISHED);
        }
    }

    @Test
    void intermediateTopicCountsAfterInputThatTheFixtureHasWritten() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.cluster
                    .transactions()
                    .open("web", shop.cluster.partition("orders", 0), "1")
                    .commit();
            Consumer<String, String> checking = shop.receive("orders", "checking");
            shop.write("audit");
            Consumer<String, String> billing = shop.receive("audit", "billing");
            shop.write("orders");
            assertThat(checking.poll(LONG)).hasSize(1);
            checking.commitSync();

            assertThat(reasons(shop.bills())).containsExactly(Kind.UNFINISHED);

            billing.commitSync();
            shop.bills().hasNoRecords();
        }
    }

    @Test
    void abortedRecordIsWorkForAShareGroup() {
        try (PlayedShop shop = new PlayedShop(withShareGroups());
                ShareConsumer<String, String> worker = worker(shop)) {
            abortOrder(shop);
            assertThat(worker.poll(LONG)).hasSize(1);
            assertThat(reasons(shop.bills())).containsExactly(Kind.UNFINISHED);

            worker.commitSync();
            shop.bills().hasNoRecords();
        }
    }

    @Test
    void abortedRecordIsNoWorkForAShareGroupWithReadCommitted() throws Exception {
        try (PlayedShop shop = new PlayedShop(withShareGroups())) {
            var isolation = new ConfigEntry("share.isolation.level", "read_committed");
            shop.cluster
                    .clients()
                    .admin()
                    .incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                            List.of(new AlterConfigOp(isolation, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            abortOrder(shop);
            try (ShareConsumer<String, String> worker = worker(shop)) {
                await("the proof").atMost(LONG).pollInSameThread().until(() -> {
                    assertThat(worker.poll(Duration.ofMillis(10))).isEmpty();
                    return reasons(shop.bills()).isEmpty();
                });
            }
        }
    }

    @Test
    void startOffsetInATruncatedLogProvesNothing() {
        try (PlayedShop shop = new PlayedShop(Cluster.builder()
                        .brokers(3)
                        .config("tidemark.share.auto.offset.reset", "earliest")
                        .topic("orders", topic -> topic.replicas(0, 1, 2))
                        .topic("bills"));
                ShareConsumer<String, String> worker = worker(shop)) {
            shop.cluster.broker(2).stop();
            shop.write("orders");
            assertThat(worker.poll(LONG)).hasSize(1);
            worker.commitSync();
            shop.bills().hasNoRecords();
            shop.cluster.broker(1).stop();
            shop.cluster.broker(2).restart();
            shop.cluster.leadership().electUnclean("orders", 0);
            shop.cluster.broker(1).restart();
            shop.cluster.awaitHealthy(LONG);
            shop.write("orders");

            assertThat(reasons(shop.bills())).containsExactly(Kind.NOT_RECEIVED);
        }
    }

    @Test
    void startOffsetInADeletedTopicProvesNothing() throws Exception {
        try (PlayedShop shop = new PlayedShop(withShareGroups());
                ShareConsumer<String, String> worker = worker(shop)) {
            shop.write("orders");
            assertThat(worker.poll(LONG)).hasSize(1);
            worker.commitSync();
            shop.bills().hasNoRecords();
            shop.cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
            shop.cluster.createTopic("orders", topic -> {});
            shop.write("orders");

            assertThat(shop.cluster.group("workers").sharePartitions().values())
                    .noneMatch(state -> state.startOffset() > 0);
            assertThat(reasons(shop.bills())).isNotEmpty();
        }
    }

    @Test
    void shareGroupThatHasStoppedDuringTheTestCounts() {
        try (PlayedShop shop = new PlayedShop(withShareGroups())) {
            shop.write("orders");
            try (ShareConsumer<String, String> worker = worker(shop)) {
                assertThat(worker.poll(LONG)).hasSize(1);
            }
            assertThat(shop.cluster.group("workers")).eventually(LONG).hasMembers(0);
            shop.receive("orders", "billing").commitSync();

            assertThat(reasons(shop.bills())).containsExactly(Kind.UNFINISHED);
        }
    }

    @Test
    void pausedLeaderOfAShareGroupIsNamed() {
        Cluster.Builder builder = Cluster.builder()
                .brokers(2)
                .config("tidemark.share.auto.offset.reset", "earliest")
                .config("broker.session.timeout.ms", "600000")
                .config("offsets.topic.num.partitions", "1")
                .topic("bills");
        try (PlayedShop shop = new PlayedShop(builder)) {
            shop.write("bills");
            shop.receive("bills", "reader").close();
            int other =
                    3 - shop.cluster.groups().coordinatorPartition("workers").leader();
            shop.cluster.createTopic("orders", topic -> topic.replicas(0, other));
            shop.write("orders");
            try (ShareConsumer<String, String> worker = worker(shop)) {
                assertThat(worker.poll(LONG)).hasSize(1);
                worker.commitSync();

                shop.cluster.broker(other).pause();
                assertThat(reasons(shop.bills())).containsOnly(Kind.NO_LEADER);
                shop.cluster.broker(other).resume();
            }
        }
    }

    private static Cluster.Builder withShareGroups() {
        return Cluster.builder()
                .config("tidemark.share.auto.offset.reset", "earliest")
                .topic("orders")
                .topic("bills");
    }

    private static ShareConsumer<String, String> worker(PlayedShop shop) {
        Map<String, Object> config = new HashMap<>(shop.cluster.clientConfig());
        config.putAll(Map.of("group.id", "workers", "fetch.max.wait.ms", "50"));
        ShareConsumer<String, String> worker =
                new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of("orders"));
        return worker;
    }

    private static void abortOrder(PlayedShop shop) {
        Producer<String, String> web = transactional(shop, "web");
        web.beginTransaction();
        assertThat(web.send(new ProducerRecord<>("orders", "1"))).succeedsWithin(LONG);
        web.abortTransaction();
        shop.cluster.topic("orders").awaitSettled(LONG);
    }

    private static Producer<String, String> transactional(PlayedShop shop, String id) {
        Producer<String, String> producer =
                shop.cluster.clients().producer(String.class, String.class, Map.of("transactional.id", id));
        producer.initTransactions();
        return producer;
    }
}
