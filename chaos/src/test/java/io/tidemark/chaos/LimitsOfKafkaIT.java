package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where Apache Kafka does not recover by itself, Tidemark does not either. These tests also pass with the backend {@code apache-kafka}. */
class LimitsOfKafkaIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int RECORD_LOCKS = 100;

    private final Cluster cluster = Cluster.builder()
            .brokers(2)
            .config("group.share.partition.max.record.locks", Integer.toString(RECORD_LOCKS))
            .topic("orders", topic -> topic.replicas(0, 1, 2))
            .topic("bills", topic -> topic.replicas(0, 2, 1))
            .topic("jobs", topic -> topic.replicas(0, 1))
            .topic("payments", topic -> topic.replicas(0, 1, 2).config("min.insync.replicas", "2"))
            .start();
    private final Chaos chaos = Chaos.on(cluster);
    private final PartitionHandle orders = cluster.partition("orders", 0);
    private final PartitionHandle bills = cluster.partition("bills", 0);
    private final PartitionHandle jobs = cluster.partition("jobs", 0);
    private final Admin admin = cluster.clients().admin();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartedLeaderRecognizesOnlyTheRetryOfTheLastBatch(boolean isKilled) {
        for (int sequence : List.of(0, 1, 2, 1)) {
            assertThat(write(jobs, batchAt(sequence), 1)).isEqualTo(ErrorCode.NONE);
        }

        (isKilled ? chaos.kill(1) : chaos.stop(1)).restart(1);

        await("the leader")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> write(jobs, batchAt(2), 1) == ErrorCode.NONE);
        assertThat(write(jobs, batchAt(1), 1)).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(jobs).hasHighWatermark(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartedLeaderForgetsThatAMarkerIsNotCommitted(boolean isKilled) {
        PartitionHandle payments = cluster.partition("payments", 0);
        OpenTransaction shop = chaos.openTransaction("shop", payments, "book");
        chaos.replicationOf(2).topic("payments").stall();
        shop.commit();
        assertThat(payments).eventually(PATIENCE).hasLogEndOffset(1, 2);
        chaos.stop(2);
        assertThat(payments).eventually(PATIENCE).hasIsr(1).hasHighWatermark(1).hasLastStableOffset(0);

        chaos.stop(1).restart(1);
        if (isKilled) {
            chaos.kill(1).restart(1);
            chaos.leadership().electUnclean("payments", 0);
        }

        assertThat(payments).eventually(PATIENCE).hasLeader(1).hasHighWatermark(1);
        assertThat(payments).hasLastStableOffset(1);
    }

    @Test
    void followerThatEndsWithinTheFirstBatchOfItsLeaderStopsUntilTheNextLeaderEpoch() throws Exception {
        chaos.stop(2);
        assertThat(orders).eventually(PATIENCE).hasIsr(1);
        assertThat(write(orders, new RecordBatchBuilder(), 1)).isEqualTo(ErrorCode.NONE);
        chaos.stop(1).restart(2).leadership().electUnclean("orders", 0).electUnclean("bills", 0);
        assertThat(write(orders, new RecordBatchBuilder(), 3)).isEqualTo(ErrorCode.NONE);
        deleteOrdersBefore(1);

        chaos.restart(1);
        awaitFetchesFromBroker2();
        assertThat(orders).hasIsr(2).hasLogEndOffset(1, 1);

        // A follower that still fetched would start anew at the new log start offset.
        admin.deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(3)));
        await("the deletion").atMost(PATIENCE).until(() -> orders.logStartOffset() == 3);
        awaitFetchesFromBroker2();
        assertThat(orders).hasIsr(2).hasLogEndOffset(1, 1);

        chaos.stop(2).restart(2);
        assertThat(orders).eventually(PATIENCE).hasIsr(1, 2).hasLogEndOffset(1, 3);
    }

    @Test
    void truncatedFollowerKeepsDeletedRecordsUntilThePartitionChanges() throws Exception {
        assertThat(write(orders, new RecordBatchBuilder(), 2)).isEqualTo(ErrorCode.NONE);
        chaos.replicationOf(2).topic("orders").stall();
        cluster.clients()
                .producer(String.class, String.class, Map.of("acks", "1"))
                .send(new ProducerRecord<>("orders", "lost"))
                .get();
        chaos.stop(1);
        assertThat(orders).eventually(PATIENCE).hasLeader(2).hasIsr(2).hasHighWatermark(2);
        deleteOrdersBefore(1);
        chaos.restart(1);
        assertThat(orders).eventually(PATIENCE).hasIsr(1, 2);
        awaitFetchesFromBroker2();

        chaos.stop(2);

        assertThat(orders).eventually(PATIENCE).hasLeader(1).hasHighWatermark(2);
        assertThat(orders.logStartOffset()).isZero();
    }

    @Test
    void removedReplicaInTheElrKeepsTheOnlyReplicaFromLeadingAfterACrash() throws Exception {
        PartitionHandle payments = cluster.partition("payments", 0);
        admin.alterPartitionReassignments(Map.of(
                        new TopicPartition("payments", 0), Optional.of(new NewPartitionReassignment(List.of(1)))))
                .all()
                .get();
        assertThat(payments).eventually(PATIENCE).hasIsr(1);

        chaos.kill(1).restart(1);

        // The controller elects the leaders of both partitions at once.
        assertThat(jobs).eventually(PATIENCE).hasLeader(1);
        assertThat(payments).hasNoLeader();
        chaos.leadership().electUnclean("payments", 0);
        assertThat(payments).eventually(PATIENCE).hasLeader(1);
    }

    @Test
    void shareGroupStopsAtAbortedRecordsThatTakeAllRecordLocks() throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        ConfigEntry level = new ConfigEntry("share.isolation.level", "read_committed");
        admin.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(level, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        cluster.awaitMetadata(PATIENCE);
        abort(jobs, RECORD_LOCKS);
        abort(orders, RECORD_LOCKS - 1);
        write(jobs, new RecordBatchBuilder(), 1);

        List<String> topics = new ArrayList<>();
        try (ShareConsumer<String, String> worker =
                cluster.clients().shareConsumer(String.class, String.class, Map.of("group.id", "workers"))) {
            worker.subscribe(List.of("jobs", "orders"));
            // Both partitions have one leader, so each of these records comes with a fetch of both.
            for (int round = 1; round <= 5; round++) {
                int count = round;
                write(orders, new RecordBatchBuilder(), 1);
                await("an order").atMost(PATIENCE).pollInSameThread().until(() -> {
                    worker.poll(Duration.ofMillis(100)).forEach(record -> topics.add(record.topic()));
                    return Collections.frequency(topics, "orders") == count;
                });
            }
        }

        assertThat(topics).containsOnly("orders");
    }

    private void abort(PartitionHandle partition, int records) {
        chaos.openTransaction(
                        "shop",
                        partition,
                        Collections.nCopies(records, "cancelled").toArray(String[]::new))
                .abort();
    }

    private void deleteOrdersBefore(long offset) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    /** One request fetches all partitions of a leader. */
    private void awaitFetchesFromBroker2() {
        assertThat(bills).eventually(PATIENCE).hasLeader(2).hasIsr(1, 2);
        for (int i = 0; i < 5; i++) {
            assertThat(write(bills, new RecordBatchBuilder(), 1)).isEqualTo(ErrorCode.NONE);
        }
    }

    private static RecordBatchBuilder batchAt(int sequence) {
        return new RecordBatchBuilder().producer(9_000, (short) 0, sequence);
    }

    /** Writes one batch with a single request, so that no retry hides an error. */
    private ErrorCode write(PartitionHandle partition, RecordBatchBuilder batch, int records) {
        for (int i = 0; i < records; i++) {
            batch.add(System.currentTimeMillis(), null, "v".getBytes(UTF_8));
        }
        ProduceRequest request = new ProduceRequest()
                .setAcks((short) -1)
                .setTimeoutMs((int) PATIENCE.toMillis())
                .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(new ProduceRequest.PartitionProduceData()
                                .setRecords(new BufferRecords(batch.build()))))));
        return cluster.broker(partition.leader()).send(request, 11).error();
    }
}
