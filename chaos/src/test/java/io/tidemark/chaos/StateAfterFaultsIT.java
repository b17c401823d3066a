package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After a truncation or a change of configs, the cluster has Apache Kafka's state, and the assertions tell what clients get. */
class StateAfterFaultsIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Cluster cluster = Cluster.builder()
            .brokers(2)
            .config("replica.lag.time.max.ms", "500")
            .config("transaction.state.log.min.isr", "1")
            .config("share.coordinator.state.topic.min.isr", "1")
            .config("auto.create.topics.enable", "FALSE")
            .config("group.consumer.session.timeout.ms", "046000")
            .topic("orders", topic -> topic.replicas(0, 1, 2))
            .start();
    private final Chaos chaos = Chaos.on(cluster);
    private final PartitionHandle orders = cluster.partition("orders", 0);
    private final Admin admin = cluster.clients().admin();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void groupWhoseCommitIsOfALostEpochHasLag() throws Exception {
        send("book");
        stallFollower();
        send("pen");
        commit("billing", new OffsetAndMetadata(2, Optional.of(0), ""));
        commit("audit", new OffsetAndMetadata(1, Optional.of(0), ""));
        electFollower();
        assertThat(cluster.group("billing")).eventually().hasNoLag();

        send("ink");

        assertThat(cluster.group("billing").lag()).containsEntry("orders-0", 0L);
        assertThat(cluster.group("billing")).hasLag(1).hasLag("orders", 0, 1);
        assertThat(cluster.group("audit")).hasLag(1);
        assertThatThrownBy(() -> assertThat(cluster.group("billing")).hasNoLag())
                .hasMessageContaining("a truncation has removed");
        assertThat(cluster.unfinishedWork()).anyMatch(work -> work.contains("group billing"));

        commit("billing", new OffsetAndMetadata(2, Optional.of(orders.leaderEpoch()), ""));
        assertThat(cluster.group("billing")).hasNoLag();
    }

    @Test
    void commitBeyondTheLogEndWithoutALeaderEpochHasTheLagThatTheNextConsumerReads() throws Exception {
        send("book");
        stallFollower();
        try (Consumer<String, String> fromEnd = consumer("audit", "latest")) {
            fromEnd.assign(List.of(ORDERS));
            assertThat(fromEnd.position(ORDERS)).isEqualTo(1);
            send("pen");
            assertThat(fromEnd.poll(Duration.ofSeconds(30))).hasSize(1);
            fromEnd.commitSync(Map.of(ORDERS, new OffsetAndMetadata(2)));
        }
        commit("billing", new OffsetAndMetadata(2));

        electFollower();

        assertThat(cluster.group("audit")).eventually().hasNoLag();
        assertThat(cluster.group("billing")).eventually().hasLag(1);
        assertThat(cluster.group("billing").lag()).containsEntry("orders-0", 0L);
        assertThat(cluster.unfinishedWork())
                .anyMatch(work -> work.contains("group billing"))
                .noneMatch(work -> work.contains("group audit"));
        try (Consumer<String, String> next = consumer("billing", "earliest")) {
            next.subscribe(List.of("orders"));
            assertThat(next.poll(Duration.ofSeconds(30)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("book");
            assertThat(cluster.group("billing"))
                    .as("with a member that has read all, and has not committed")
                    .hasLag(1);
            send("ink");
            assertThat(next.poll(Duration.ofSeconds(30))).hasSize(1);
            assertThat(cluster.group("billing"))
                    .as("with the commit in range again")
                    .hasLag(2);
            next.commitSync();
            assertThat(cluster.group("billing")).hasNoLag();
        }
    }

    @Test
    void memberThatWasAheadOfTheNewLeaderHasLagUntilItCommitsAgain() throws Exception {
        send("book");
        stallFollower();
        send("pen");
        try (Consumer<String, String> member = consumer("billing", "earliest")) {
            member.subscribe(List.of("orders"));
            assertThat(member.poll(Duration.ofSeconds(30))).hasSize(2);
            member.commitSync(Map.of(ORDERS, new OffsetAndMetadata(2)));
            electFollower();
            send("ink");

            assertThat(cluster.group("billing")).hasLag(1);
            assertThat(cluster.unfinishedWork()).anyMatch(work -> work.startsWith("group billing has not finished 1"));
            assertThat(member.poll(Duration.ofSeconds(30)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("ink");
            assertThat(cluster.group("billing")).hasLag(1);

            member.commitSync(Map.of(ORDERS, new OffsetAndMetadata(2)));
            assertThat(cluster.group("billing")).hasNoLag();
        }
    }

    @Test
    void offsetsWhoseMarkerIsLostKeepTheClusterFromBeingQuiet() {
        chaos.openTransaction("shop", orders, "book")
                .sendOffset("billing", orders, 1)
                .commit();
        assertThat(cluster.transaction("shop")).eventually().hasState("CompleteCommit");
        PartitionHandle offsets = cluster.groups().coordinatorPartition("billing");
        long marker = offsets.markersOn(offsets.leader()).get(0).offset();

        chaos.pause(2)
                .losePower(1, offsets, marker)
                .losePower(2, offsets, marker)
                .restart(1)
                .restart(2);

        await("the open offsets")
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(cluster.unfinishedWork())
                        .contains(offsets + " has records of an open transaction, from offset 0"));
    }

    @Test
    void transactionWhoseMarkerIsLostHangs() {
        OpenTransaction shop = chaos.openTransaction("shop", orders, "book");
        assertThat(cluster.transaction("shop")).isNotHanging();
        stallFollower();
        shop.commit();
        assertThat(cluster.transaction("shop"))
                .eventually()
                .hasState("CompleteCommit")
                .isNotHanging();

        electFollower();

        assertThat(cluster.transaction("shop")).eventually().isHanging();
        assertThatThrownBy(() -> assertThat(cluster.transaction("shop")).isNotHanging())
                .hasMessageContaining("without a marker in [orders-0]");
    }

    @Test
    void recordWaitsForTheNextWriteAfterMinIsrWasLowered() throws Exception {
        set(ConfigResource.Type.TOPIC, "orders", "min.insync.replicas", "2");
        chaos.stop(2);
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class, Map.of("acks", "1"));
        producer.send(new ProducerRecord<>("orders", "book")).get();

        set(ConfigResource.Type.TOPIC, "orders", "min.insync.replicas", "1");

        assertThat(orders).hasHighWatermark(0);
        assertThat(orders.committedRecords()).isEmpty();
        producer.send(new ProducerRecord<>("orders", "pen")).get();
        assertThat(orders).hasHighWatermark(2);
    }

    @Test
    void lagOfAShareGroupBeyondTheLogEndIsUnknown() throws Exception {
        stallFollower();
        send("book");
        finishOne();

        electFollower();

        assertThat(sharedOffsets().lag()).isEmpty();
    }

    @Test
    void storedStartOffsetOfAShareGroupStaysAtAnAbortedRecord() throws Exception {
        set(ConfigResource.Type.GROUP, "workers", "share.isolation.level", "read_committed");
        OpenTransaction shop = chaos.openTransaction("shop", orders, "cancelled");
        send("book");
        shop.abort();

        finishOne();

        assertThat(sharedOffsets().startOffset()).isZero();
    }

    @Test
    void configsAreDescribedAsTheyWereParsed() throws Exception {
        assertThat(described(ConfigResource.Type.BROKER, "1", "auto.create.topics.enable"))
                .isEqualTo("false");
        assertThat(described(ConfigResource.Type.GROUP, "billing", "consumer.session.timeout.ms"))
                .isEqualTo("46000");
    }

    @Test
    void powerLossTakesOnlyRecordsThatWereNotForced() throws Exception {
        send("book");
        chaos.stop(2).restart(2);
        send("pen");
        assertThat(orders).eventually().hasLogEndOffset(2, 2);

        assertThatThrownBy(() -> chaos.losePower(2, orders, 0)).hasMessageContaining("below offset 1");
        assertThatThrownBy(() -> chaos.losePower(1001, orders, 0)).hasMessageContaining("has no replica");
        chaos.losePower(2, orders, 1);

        assertThat(orders.recordsOn(2)).hasSize(1);
        chaos.restart(2);
        assertThat(orders).eventually().hasIsr(1, 2);
        chaos.losePower(2).restart(2);
        assertThat(orders).eventually().hasIsr(1, 2).hasIdenticalReplicas();
    }

    private void stallFollower() {
        chaos.replicationOf(2).topic("orders").stall();
    }

    private void electFollower() {
        chaos.kill(1).leadership().electUnclean("orders", 0);
    }

    private void send(String value) throws Exception {
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    private void commit(String groupId, OffsetAndMetadata offset) {
        try (Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("group.id", groupId))) {
            consumer.commitSync(Map.of(ORDERS, offset));
        }
    }

    private Consumer<String, String> consumer(String groupId, String reset) {
        return cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of("group.id", groupId, "auto.offset.reset", reset, "enable.auto.commit", "false"));
    }

    private void finishOne() {
        try (ShareConsumer<String, String> worker =
                cluster.clients().shareConsumer(String.class, String.class, Map.of("group.id", "workers"))) {
            worker.subscribe(List.of("orders"));
            await("a record")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !worker.poll(Duration.ofMillis(100)).isEmpty());
            worker.commitSync();
        }
    }

    private SharePartitionOffsetInfo sharedOffsets() throws Exception {
        return Objects.requireNonNull(admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("workers")
                .get()
                .get(ORDERS));
    }

    private void set(ConfigResource.Type type, String resource, String name, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, resource), List.of(change)))
                .all()
                .get();
        cluster.awaitMetadata(Duration.ofSeconds(30));
    }

    private String described(ConfigResource.Type type, String resource, String name) throws Exception {
        ConfigResource described = new ConfigResource(type, resource);
        return Objects.requireNonNull(
                        admin.describeConfigs(List.of(described)).all().get().get(described))
                .get(name)
                .value();
    }
}
