package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk hangs for longer than these tests may run, so whatever ends has not waited for it. */
@Timeout(120)
class SlowDiskIT {

    private static final Duration HUNG = Duration.ofHours(1);

    private final Cluster cluster = Cluster.builder()
            .brokers(2)
            .config("log.dirs", "a,b")
            .config("tidemark.share.auto.offset.reset", "earliest")
            .config("replica.lag.time.max.ms", "1000")
            .config("min.insync.replicas", "1")
            .config("transaction.state.log.min.isr", "1")
            .topic(
                    "orders",
                    topic -> topic.partitions(2)
                            .replicas(0, 1, 2)
                            .replicas(1, 1, 2)
                            .config("min.insync.replicas", "1"))
            .start();
    private final Chaos chaos = Chaos.on(cluster);

    @AfterEach
    void close() {
        try (var _ = cluster) {
            chaos.close();
        }
    }

    @Test
    void theNodeGoesOnWhileAWriteWaitsAndTheHealEndsThat() throws Exception {
        send(0, "first").get();
        chaos.disk(1).slow(HUNG);
        Future<?> write = send(0, "second");
        awaitDelay(1);

        cluster.createTopic("bills", topic -> topic.replicas(0, 1));
        assertThat(cluster.topic("orders")).hasValues("first");
        chaos.disk(1).evict("orders", 0);
        assertThat(cluster.partition("orders", 0))
                .hasLogEndOffset(1, 1)
                .hasIsr(1, 2)
                .hasLeaderEpoch(0);
        assertThat(write).isNotDone();

        chaos.heal();
        write.get();
        assertThat(cluster.topic("orders")).hasValues("first", "second");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theOtherLogDirectoryGoesOn(int broker) throws Exception {
        chaos.disk(broker).slowLogDirectory(0, HUNG);
        send(0, "slow");
        awaitDelay(broker);

        send(1, "fast").get();

        assertThat(cluster.partition("orders", 1)).hasIsr(1, 2).hasLogEndOffset(broker, 1);
        assertThat(cluster.partition("orders", 0)).hasLogEndOffset(broker, 0);
    }

    @Test
    void aWaitingWriteGoesToTheNextLeaderOnce() throws Exception {
        chaos.disk(1).slow(HUNG);
        Future<?> write = send(0, "order");
        awaitDelay(1);
        chaos.leadership().elect("orders", 0, 2);

        chaos.heal();
        write.get();
        assertThat(cluster.topic("orders")).hasValues("order");
    }

    @Test
    void aCommitWaitsForTheDiskOfItsCoordinator() throws Exception {
        Admin admin = cluster.clients().admin();
        TopicPartition orders = new TopicPartition("orders", 0);
        admin.alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(0)))
                .all()
                .get();
        int coordinator = cluster.group("billing").snapshot().coordinator();
        chaos.disk(coordinator).slow(HUNG);
        Future<?> commit = admin.alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(1)))
                .all();
        awaitDelay(coordinator);

        cluster.createTopic("bills", topic -> topic.partitions(1));
        assertThat(cluster.group("billing")).hasCommitted("orders", 0, 0);
        assertThat(commit).isNotDone();

        chaos.heal();
        commit.get();
        assertThat(cluster.group("billing")).hasCommitted("orders", 0, 1);
    }

    @Test
    void aMarkerWaitsAndHoldsTheLastStableOffset() throws Exception {
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
        producer.initTransactions();
        int leader = 3 - cluster.transaction("shop").snapshot().coordinator();
        cluster.createTopic("bills", topic -> topic.replicas(0, leader));
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("bills", "bill")).get();
        chaos.disk(leader).slow(HUNG);

        producer.commitTransaction();
        assertThat(cluster.partition("bills", 0)).hasLastStableOffset(0);

        chaos.heal();
        assertThat(cluster.partition("bills", 0)).eventually().hasLastStableOffset(2);
    }

    @Test
    void aHealEndsTheForceOfAController() throws Exception {
        chaos.disk(1001).slow(HUNG);
        Future<?> creation = cluster.clients()
                .admin()
                .createTopics(List.of(new NewTopic("bills", 1, (short) 1)))
                .all();
        awaitDelay(1001);
        assertThat(cluster.partition("orders", 0)).hasLeader(1);
        assertThat(creation).isNotDone();

        chaos.heal();
        creation.get();
    }

    @Test
    void aFollowerThatCatchesUpWaitsForColdData() throws Exception {
        chaos.stop(2);
        send(0, "old").get();
        chaos.disk(1).evict("orders", 0).slowColdReads(HUNG);
        chaos.restart(2);
        awaitDelay(1);
        send(0, "new").get();
        assertThat(cluster.partition("orders", 0)).hasIsr(1).hasLogEndOffset(2, 0);

        chaos.heal();
        assertThat(cluster.partition("orders", 0)).hasIsr(1, 2).hasLogEndOffset(2, 2);
    }

    @Test
    void aLeaderWhoseReadsAreSlowDropsItsHealthyFollower() throws Exception {
        chaos.disk(1).slowReads(HUNG);

        send(0, "order").get();
        assertThat(cluster.partition("orders", 0)).eventually().hasIsr(1).hasLogEndOffset(2, 0);
        assertThat(cluster.partition("orders", 1)).hasIsr(1, 2);

        chaos.heal();
        assertThat(cluster.partition("orders", 0)).hasIsr(1, 2).hasLogEndOffset(2, 1);
    }

    @Test
    void aNewCoordinatorLoadsUntilItsReadsAreFastAgain() throws Exception {
        cluster.clients()
                .admin()
                .alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        assertThat(cluster).eventually().hasNoUnderReplicatedPartitions();
        int first = cluster.group("billing").snapshot().coordinator();
        int next = 3 - first;
        chaos.disk(next).slowLoading(HUNG);

        chaos.kill(first);

        awaitDelay(next);
        assertThat(cluster.group("billing").snapshotIfPresent()).isEmpty();
        assertThat(cluster.timeline()).noneMatch(event -> event.text().contains("had not settled"));

        chaos.heal();
        assertThat(cluster.group("billing")).hasCommitted("orders", 0, 0);
    }

    @Test
    void aShareConsumerWaitsForColdData() throws Exception {
        send(0, "old").get();
        chaos.disk(1).evict("orders", 0).slowColdReads(HUNG);
        Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "workers");
        try (var worker = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("orders"));
            List<String> values = new ArrayList<>();
            Runnable poll = () -> worker.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            await("the fetch waits")
                    .pollInSameThread()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> {
                        poll.run();
                        return cluster.node(1).disk().triggerCount() > 0;
                    });
            poll.run();
            assertThat(values).isEmpty();

            chaos.heal();

            await("the record")
                    .pollInSameThread()
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> {
                        poll.run();
                        assertThat(values).containsExactly("old");
                    });
        }
    }

    @Test
    void slowColdReadsWithoutAnEvictionShowNothing() {
        chaos.disk(1).slowColdReads(HUNG).evict("orders", 0);
        chaos.disk(2).slowColdReads(HUNG);

        assertThat(chaos.declared()).extracting(DeclaredFault::cannotComplete).containsExactly(false, true);
        chaos.maybe();
    }

    /** Each write has its own connection, on which no other waits before it. */
    private Future<?> send(int partition, String value) {
        int before = ClusterAccount.of(cluster).writes().size();
        Future<?> result = cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("orders", partition, value, value));
        await("the write has arrived")
                .atMost(Duration.ofSeconds(30))
                .until(() -> ClusterAccount.of(cluster).writes().size() > before);
        return result;
    }

    private void awaitDelay(int node) {
        await("work waits for the disk")
                .atMost(Duration.ofSeconds(30))
                .until(() -> cluster.node(node).disk().triggerCount() > 0);
    }
}
