package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tiered storage with a healthy store (KIP-405). */
class TieredStorageIT extends TieredOrders {
    @Test
    void recordsThatAreOnlyRemoteHaveTheSameOffsetsAndTimestamps() throws Exception {
        start(3);
        tiers.awaitCopied(write(10));
        write(2);
        assertThat(tiers).hasRemote(9).hasLocal(9).hasOnlyLocal(10);
        assertThatThrownBy(() -> assertThat(tiers).hasOnlyRemote(0))
                .hasMessageContaining("remote, local on the brokers [1, 2, 3]");

        tiers.evictLocal();

        assertThat(tiers).hasOnlyRemote(0).hasOnlyRemote(9).hasOnlyLocal(10);
        assertThat(orders.segments(2)).hasBaseOffsets(10);
        assertAllAreRead();
        assertThat(read(consumerAt(7), 5)).isEqualTo(written.subList(7, 12));
        assertThat(orders.committedRecords()).hasSize(12);
        assertThat(cluster.describe()).contains("orders-0 on broker 1: starts at 0, copied below 10, local from 10");
    }

    @Test
    void oneFetchReadsTheRemoteRecordsOfAllItsPartitions() throws Exception {
        use(builder(1)
                .topic("orders", topic -> topic.partitions(3).config("remote.storage.enable", "true"))
                .start());
        FetchRequest.FetchTopic topic = new FetchRequest.FetchTopic().setTopic("orders");
        for (int partition = 0; partition < 3; partition++) {
            producer.send(new ProducerRecord<>("orders", partition, null, "order"))
                    .get();
            cluster.partition("orders", partition).tiers().awaitTiered(0);
            topic.partitions()
                    .add(new FetchRequest.FetchPartition()
                            .setPartition(partition)
                            .setPartitionMaxBytes(1000));
        }
        FetchRequest request =
                new FetchRequest().setMaxWaitMs(20_000).setMinBytes(1).setTopics(List.of(topic));

        // The reads of the store end in another order each time.
        for (int i = 0; i < 20; i++) {
            FetchResponse response = cluster.broker(1).send(request, 12).as(FetchResponse.class);

            assertThat(response.responses().get(0).partitions())
                    .hasSize(3)
                    .allMatch(read -> read.records() != null && read.records().sizeInBytes() > 0);
        }
    }

    @Test
    void listsTheOffsetsOfBothTiers() throws Exception {
        start(1);
        assertThat(offsets(OffsetSpec.latestTiered(), OffsetSpec.earliestPendingUpload()))
                .containsExactly(-1L, 0L);
        write(5);
        cluster.clock().advance(Duration.ofMinutes(1));
        OffsetSpec ofSixth = OffsetSpec.forTimestamp(cluster.clock().now().toEpochMilli());
        tiers.awaitTiered(write(3));
        tiers.awaitCopied(write(2));
        cluster.clock().advance(Duration.ofMinutes(1));
        OffsetSpec ofLast = OffsetSpec.forTimestamp(cluster.clock().now().toEpochMilli());
        write(1);

        assertThat(offsets(
                        OffsetSpec.earliest(),
                        OffsetSpec.earliestLocal(),
                        OffsetSpec.latestTiered(),
                        OffsetSpec.earliestPendingUpload(),
                        ofSixth,
                        ofLast))
                .containsExactly(0L, 8L, 9L, 10L, 5L, 10L);
    }

    /** KAFKA-20732. */
    @Test
    void sizeRetentionAfterALeaderChangeCountsEachRecordOnce() throws Exception {
        start(2);
        for (int i = 0; i < 3; i++) {
            tiers.awaitCopied(write(2));
        }
        long segmentBytes = orders.segments(1).snapshot().get(0).sizeInBytes();

        cluster.leadership().elect("orders", 0, 2);
        alter("retention.bytes", Long.toString(2 * segmentBytes));

        assertThat(orders).eventually().hasLogStartOffset(2);
        tiers.awaitCopied(write(1));
        assertThat(read(consumerAt(2), 5)).isEqualTo(written.subList(2, 7));
    }

    /** KAFKA-15351. */
    @Test
    void logStartOffsetStaysInRemoteStorageOverRestarts() throws Exception {
        start(1);
        tiers.awaitTiered(write(3));
        for (Runnable end : List.<Runnable>of(
                () -> cluster.broker(1).losePower(1), cluster.broker(1)::kill, cluster.broker(1)::stop)) {
            end.run();
            cluster.broker(1).restart();

            assertThat(orders).eventually().hasLogStartOffset(0);
            assertAllAreRead();
        }
    }

    @Test
    void abortedTransactionsStayHiddenWhereverTheirMarkersAre() throws Exception {
        start(1, "segment.ms", "600000");
        Producer<String, String> aborting =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "aborting"));
        aborting.initTransactions();
        aborting.beginTransaction();
        aborting.send(new ProducerRecord<>("orders", "aborted")).get();
        write(1);
        // The next record starts a segment, which gets the marker.
        producer.send(new ProducerRecord<>("orders", 0, System.currentTimeMillis() + 900_000, null, "next"))
                .get();
        assertThat(tiers).hasOnlyLocal(0);
        aborting.abortTransaction();

        for (long offset : new long[] {1, 3}) {
            tiers.awaitTiered(offset);
            assertThat(read(consumerAt(0), 2)).hasSize(2).first().isEqualTo(written.get(0));
        }
    }

    @Test
    void followerRebuildsItsEpochsAndProducersFromRemoteStorage() throws Exception {
        start(3);
        tiers.awaitCopied(write(1));
        cluster.broker(3).stop();
        cluster.leadership().elect("orders", 0, 2);
        tiers.awaitTiered(write(4));
        var producers = orders.producers();

        cluster.broker(3).restart();

        assertThat(orders).eventually().hasIsr(1, 2, 3);
        assertThat(orders.segments(3)).hasBaseOffsets(5);
        cluster.leadership().elect("orders", 0, 3);
        assertThat(orders.producers()).isNotEmpty().isEqualTo(producers);
        write(1);
        assertAllAreRead();
    }

    @Test
    void followerCatchesUpWithAnUncleanLeaderThatEndsWithinARemoteSegment() throws Exception {
        use(builder(3)
                .config("replica.lag.time.max.ms", "1000")
                .topic(
                        "orders",
                        topic -> topic.replicas(0, 1, 2, 3)
                                .config("remote.storage.enable", "true")
                                .config("min.insync.replicas", "1"))
                .start());
        // Only the replicas of the topic fall behind, so the remote metadata stays available.
        Chaos chaos = Chaos.on(cluster);
        chaos.replicationOf(3).partition("orders", 0).stall();
        write(2);
        assertThat(orders).eventually().hasLogEndOffset(2, 2);
        chaos.replicationOf(2).partition("orders", 0).stall();
        tiers.awaitCopied(write(2));
        cluster.broker(1).stop();
        cluster.leadership().electUnclean("orders", 0);
        assertThat(orders).hasLeader(2).hasLogEndOffset(2, 2);
        tiers.awaitTiered(1);

        chaos.heal();

        assertThat(orders).eventually().hasIsr(2, 3);
        assertThat(orders.segments(3)).hasBaseOffsets(2);
        assertThat(read(consumerAt(0), 2)).isEqualTo(written.subList(0, 2));
    }

    @Test
    void recordsAreCopiedEvictedAndDeletedAsTheyAge() throws Exception {
        start(1, "local.retention.ms", "86400000", "remote.copy.lag.ms", "36000000", "segment.ms", "600000");
        write(2);
        cluster.clock().advance(Duration.ofHours(1));
        write(1);
        tiers.evictLocal();
        assertThat(tiers).hasOnlyLocal(0);

        cluster.clock().advance(Duration.ofHours(12));
        assertThat(tiers).eventually().hasRemote(0).hasLocal(0);
        cluster.clock().advance(Duration.ofDays(1));
        assertThat(tiers).eventually().hasOnlyRemote(0).hasOnlyRemote(2);
        cluster.clock().advance(Duration.ofDays(7));

        assertThat(orders).eventually().hasLogStartOffset(3);
        until("the remote segments are deleted", () -> remoteSegmentCount() == 0);
    }

    @Test
    void remoteSegmentsGoWithDeletedRecordsAndWithTiering() throws Exception {
        start(1);
        tiers.awaitTiered(write(2));
        tiers.awaitTiered(write(2));
        write(1);

        cluster.clients()
                .admin()
                .deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(3)))
                .all()
                .get();
        until("the first segment is deleted", () -> remoteSegmentCount() == 1);
        alter("remote.log.copy.disable", "true");
        assertThat(read(consumerAt(3), 2)).isEqualTo(written.subList(3, 5));
        assertThatThrownBy(() -> alter("remote.storage.enable", "false"))
                .hasMessageContaining("remote.log.delete.on.disable=true");
        assertThatThrownBy(() -> alter("cleanup.policy", "compact")).hasMessageContaining("cannot be compacted");
        assertThatThrownBy(() -> alter("local.retention.ms", "-1"))
                .hasMessageContaining("must not exceed retention.ms");
        alter("remote.storage.enable", "false", "remote.log.delete.on.disable", "true");

        assertThat(orders).eventually().hasLogStartOffset(4);
        until("the second segment is deleted", () -> remoteSegmentCount() == 0);
    }

    @Test
    void savedClusterHasTheRemoteSegmentsAndAResetOneDoesNot(@TempDir Path saved) throws Exception {
        start(1);
        tiers.awaitTiered(write(2));
        cluster.reset();
        until("the remote segment is deleted", () -> remoteSegmentCount() == 0);
        use(cluster);
        written.clear();
        tiers.awaitTiered(write(3));

        cluster.saveTo(saved);
        cluster.close();
        use(builder(1).from(saved).start());

        assertAllAreRead();
    }

    @Test
    void shareGroupStartsAtATimeInRemoteStorage() throws Exception {
        start(1);
        write(2);
        cluster.clock().advance(Duration.ofMinutes(50));
        tiers.awaitTiered(write(2));
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        ConfigEntry reset = new ConfigEntry("share.auto.offset.reset", "by_duration:PT30M");
        Admin admin = cluster.clients().admin();
        admin.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(reset, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        List<Long> offsets = new ArrayList<>();

        try (var worker = new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "workers"),
                new StringDeserializer(),
                new StringDeserializer())) {
            worker.subscribe(List.of("orders"));
            until("two records are delivered", () -> {
                worker.poll(Duration.ofMillis(10)).forEach(record -> offsets.add(record.offset()));
                return offsets.size() >= 2;
            });
        }

        assertThat(offsets).containsExactly(2L, 3L);
    }

    @Test
    void consumerPassesTheGapsOfATopicThatWasCompacted() throws Exception {
        use(builder(1)
                .config("log.cleaner.backoff.ms", "20")
                .topic(
                        "orders",
                        topic -> topic.config("cleanup.policy", "compact")
                                .config("min.cleanable.dirty.ratio", "0")
                                .config("internal.segment.bytes", "150"))
                .start());
        for (String key : List.of("a", "b", "b", "c", "d")) {
            producer.send(new ProducerRecord<>("orders", key, key)).get();
        }
        assertThat(orders.segments(1)).eventually().isCompacted().hasBaseOffsets(0, 2, 4);
        alter("cleanup.policy", "delete", "remote.storage.enable", "true");

        for (long offset : new long[] {1, 3}) {
            tiers.awaitTiered(offset);
            assertThat(read(consumerAt(0), 4)).map(record -> record.charAt(0)).containsExactly('0', '2', '3', '4');
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 4"})
    void emptyFollowerMaySkipToTheLastTieredOffset(String skips, long localStart) throws Exception {
        use(builder(2)
                .config("follower.fetch.last.tiered.offset.enable", skips)
                .topic("orders", topic -> topic.replicas(0, 1).config("remote.storage.enable", "true"))
                .start());
        tiers.awaitTiered(write(2));
        tiers.awaitCopied(write(2));

        cluster.clients()
                .admin()
                .alterPartitionReassignments(Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(2)))))
                .all()
                .get();

        until("the new replica leads", () -> orders.snapshot().leader().orElse(-1) == 2);
        assertThat(orders.segments(2)).hasBaseOffsets(localStart);
        assertAllAreRead();
    }

    @Test
    void firstTopicIsTieredWhileABrokerIsDownAndClientsNeedRights() throws Exception {
        cluster = builder(3)
                .authorizer()
                .topic("orders", topic -> topic.replicas(0, 1, 2))
                .start();
        cluster.access().allow("ANONYMOUS", AclOperation.ALL).onTopic("orders");
        use(cluster);
        cluster.broker(3).kill();

        alter("remote.storage.enable", "true");

        tiers.awaitTiered(write(2));
        assertThat(orders.committedRecords()).hasSize(2);
    }

    @Test
    void clusterWithoutTieredStorageSaysHowToGetIt() {
        cluster = Cluster.builder().topic("orders").start();

        assertThatThrownBy(() -> cluster.partition("orders", 0).tiers())
                .hasMessageContaining("remote.log.storage.system.enable=true");
        assertThatThrownBy(() -> alter("remote.storage.enable", "true"))
                .hasMessageContaining("remote.log.storage.system.enable=true");
    }

    private List<Long> offsets(OffsetSpec... specs) throws Exception {
        Admin admin = cluster.clients().admin();
        List<Long> offsets = new ArrayList<>();
        for (OffsetSpec spec : specs) {
            offsets.add(admin.listOffsets(Map.of(ORDERS, spec))
                    .partitionResult(ORDERS)
                    .get()
                    .offset());
        }
        return offsets;
    }
}
