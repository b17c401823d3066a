package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.state.GroupState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Unmodified consumers with {@code group.protocol=consumer} share the partitions of a topic (KIP-848). */
@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD) // a test kills a broker that may coordinate the groups of the others
class ConsumerGroupIT {
    private static final CloseOptions WITHOUT_LEAVING =
            CloseOptions.groupMembershipOperation(GroupMembershipOperation.REMAIN_IN_GROUP);

    private static Cluster cluster;

    private final List<Consumer<String, String>> consumers = new ArrayList<>();
    private String groupId = "";

    @BeforeAll
    static void startCluster() {
        cluster = Cluster.builder()
                .brokers(3)
                .topic("orders", topic -> topic.partitions(6))
                .start();
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void nameGroup(TestInfo info) {
        groupId = info.getTestMethod().orElseThrow().getName();
    }

    @AfterEach
    void closeConsumers() {
        consumers.forEach(Consumer::close);
    }

    @Test
    void dividesPartitionsOverMembersThatJoinAndLeave() {
        join(Map.of());
        awaitShares(6);

        join(Map.of());
        awaitShares(3, 3);

        join(Map.of());
        awaitShares(2, 2, 2);

        consumers.remove(1).close();
        awaitShares(3, 3);
    }

    @Test
    void showsTypeEpochsAndAssignment() {
        join(Map.of("client.id", "biller"));
        awaitShares(6);
        cluster.group(groupId).awaitStable(1, Duration.ofSeconds(30));

        GroupState group = cluster.group(groupId).snapshot();

        assertThat(group.type()).isEqualTo("consumer");
        assertThat(group.epochs())
                .isNotNull()
                .satisfies(epochs -> assertThat(epochs.assignment()).isEqualTo(epochs.group()));
        assertThat(group.protocol()).isEqualTo("uniform");
        assertThat(group.assigned()).hasSize(6);
        assertThat(cluster.group(groupId).generation()).hasValue(group.epochs().group());
        assertThat(group.toString())
                .contains("consumer group " + groupId + ": Stable")
                .contains("biller has [orders-0");
    }

    /** A process that was killed does not leave its group, but the system closes its connections. */
    @Test
    void givesPartitionsOfKilledMemberToOthersLongBeforeItsSessionEnds() {
        join(Map.of());
        Consumer<String, String> killed = join(Map.of());
        awaitShares(3, 3);

        consumers.remove(killed);
        killed.close(WITHOUT_LEAVING);

        awaitShares(6);
    }

    @Test
    void givesRestartedStaticMemberItsPartitions() {
        join(Map.of("group.instance.id", "first"));
        Consumer<String, String> stopped = join(Map.of("group.instance.id", "second"));
        awaitShares(3, 3);
        Set<TopicPartition> before = stopped.assignment();

        consumers.remove(stopped);
        stopped.close();
        Consumer<String, String> restarted = join(Map.of("group.instance.id", "second"));
        awaitShares(3, 3);

        assertThat(restarted.assignment()).isEqualTo(before);
    }

    @Test
    void subscribesToTopicsThatMatchPattern() {
        Consumer<String, String> consumer = join(Map.of());
        consumer.unsubscribe();

        consumer.subscribe(new SubscriptionPattern("ord[a-z]+"));

        awaitShares(6);
    }

    @Test
    void keepsCommittedOffsetsAndMembersWhenCoordinatorIsKilled() {
        Consumer<String, String> consumer = join(Map.of());
        join(Map.of());
        awaitShares(3, 3);
        TopicPartition partition = consumer.assignment().iterator().next();
        consumer.commitSync(Map.of(partition, new OffsetAndMetadata(0)));
        int coordinator = cluster.group(groupId).snapshot().coordinator();

        cluster.broker(coordinator).kill();
        try {
            await("new coordinator").atMost(Duration.ofSeconds(30)).until(() -> {
                poll();
                return cluster.group(groupId)
                        .snapshotIfPresent()
                        .filter(group -> group.coordinator() != coordinator
                                && group.members().size() == 2)
                        .isPresent();
            });
            awaitShares(3, 3);
            assertThat(cluster.group(groupId).snapshot().committed()).containsEntry(partition.toString(), 0L);
        } finally {
            cluster.broker(coordinator).restart();
        }
    }

    @Test
    void changesProtocolWhileMembersAreRunning() {
        join(Map.of("group.protocol", "classic"));
        awaitShares(6);
        assertThat(cluster.group(groupId).snapshot().type()).isEqualTo("classic");

        Consumer<String, String> upgraded = join(Map.of());
        awaitShares(3, 3);
        assertThat(cluster.group(groupId).snapshot().type()).isEqualTo("consumer");

        consumers.remove(upgraded);
        upgraded.close();
        awaitShares(6);
        assertThat(cluster.group(groupId).snapshot().type()).isEqualTo("classic");
    }

    @Test
    void commitsOffsetsInTransaction() {
        Consumer<String, String> consumer = join(Map.of());
        awaitShares(6);
        TopicPartition partition = new TopicPartition("orders", 5);

        try (Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", groupId))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(7)), consumer.groupMetadata());
            producer.commitTransaction();
        }

        assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, new OffsetAndMetadata(7));
    }

    private Consumer<String, String> join(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("group.id", groupId);
        all.putIfAbsent("group.protocol", "consumer");
        if (all.get("group.protocol").equals("classic")) {
            // Members of the classic protocol learn of a rebalance with their next heartbeat, too.
            all.put("heartbeat.interval.ms", "100");
        }
        Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, all);
        consumer.subscribe(List.of("orders"));
        consumers.add(consumer);
        return consumer;
    }

    private void poll() {
        consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(10)));
    }

    private void awaitShares(Integer... sizes) {
        await("shares " + List.of(sizes)).atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            poll();
            Set<String> all = new TreeSet<>();
            consumers.forEach(consumer -> consumer.assignment().forEach(partition -> all.add(partition.toString())));
            assertThat(consumers)
                    .as(() -> "consumers of " + cluster.group(groupId).snapshotIfPresent())
                    .extracting(consumer -> consumer.assignment().size())
                    .containsExactly(sizes);
            assertThat(all).hasSize(6);
        });
    }
}
