package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.assertions.GroupAssert;
import io.tidemark.clients.ShareConsumers;
import io.tidemark.state.GroupState;
import io.tidemark.state.SharePartitionState.InFlight;
import io.tidemark.state.SharePartitionState.RecordState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** The state of share groups (KIP-932), as tests see it. */
@Timeout(120)
class ShareGroupIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    private static Cluster cluster;

    private String groupId = "";
    private String topic = "";

    @BeforeAll
    static void startCluster() {
        cluster = Cluster.builder().brokers(3).start();
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void createTopic(TestInfo info) {
        groupId = info.getTestMethod().orElseThrow().getName();
        topic = cluster.createTopic(settings -> settings.partitions(1));
    }

    @Test
    void showsMembersAndDeliveries() throws Exception {
        produce(3);
        ShareConsumer<String, String> worker = join("worker");
        List<ConsumerRecord<String, String>> jobs = poll(worker);
        assertThat(jobs).hasSize(3);

        worker.acknowledge(jobs.get(1), AcknowledgeType.ACCEPT);
        worker.acknowledge(jobs.get(2), AcknowledgeType.RELEASE);
        worker.commitAsync();

        assertThat(cluster.group(groupId))
                .hasType("share")
                .hasAssigned(topic + "-0")
                .eventually()
                .hasAcquired(topic, 0, 0)
                .hasStartOffset(topic, 0, 0)
                .hasDeliveryCount(topic, 0, 2, 1)
                .hasLag(2)
                .hasLag(topic, 0, 2);
        GroupState group = cluster.group(groupId).snapshot();
        assertThat(group.epochs()).isNotNull();
        assertThat(group.members()).extracting(GroupState.Member::clientId).containsExactly("worker");
        assertThat(cluster.group(groupId).sharePartitions().get(topic + "-0").inFlight())
                .containsExactly(
                        new InFlight(0, 0, RecordState.ACQUIRED, 1, "worker"),
                        new InFlight(1, 1, RecordState.ACKNOWLEDGED, 1, ""),
                        new InFlight(2, 2, RecordState.AVAILABLE, 1, ""));
    }

    @Test
    void tellsHowEachFinishedRecordWasAcknowledged() throws Exception {
        produce(3);
        ShareConsumer<String, String> worker = join("worker");
        List<ConsumerRecord<String, String>> jobs = poll(worker);
        worker.acknowledge(jobs.get(0), AcknowledgeType.ACCEPT);
        worker.acknowledge(jobs.get(1), AcknowledgeType.REJECT);
        worker.acknowledge(jobs.get(2), AcknowledgeType.RELEASE);
        worker.acknowledge(poll(worker).getFirst(), AcknowledgeType.ACCEPT);
        worker.commitSync();

        GroupAssert group = assertThat(cluster.group(groupId))
                .hasStartOffset(topic, 0, 3)
                .hasAccepted(topic, 0, 0)
                .hasRejected(topic, 0, 1)
                .hasReleased(topic, 0, 2)
                .hasAccepted(topic, 0, 2)
                .hasDeliveryCount(topic, 0, 0, 1)
                .hasDeliveryCount(topic, 0, 2, 2);
        assertThatThrownBy(() -> group.hasAccepted(topic, 0, 1))
                .hasMessageContaining("delivered to worker\n  then rejected by worker\n");
        assertThatThrownBy(() -> group.hasReleased(topic, 0, 3)).hasMessageContaining("not delivered");
        assertThatThrownBy(() -> group.hasDeliveryCount(topic, 0, 2, 1)).hasMessageContaining("but it was:\n  2");
    }

    @Test
    void anAbortedRecordIsNeverDeliveredAndAMarkerIsNoRecord() throws Exception {
        try (Cluster own = Cluster.builder()
                .topic("jobs")
                .groupConfig("workers", "share.isolation.level", "read_committed")
                .start()) {
            own.transactions()
                    .open("shop", own.partition("jobs", 0), "cancelled")
                    .abort();
            own.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("jobs", "job"))
                    .get();
            ShareConsumer<String, String> worker =
                    own.clients().shareConsumer(String.class, String.class, Map.of("group.id", "workers"));
            worker.subscribe(List.of("jobs"));
            assertThat(poll(worker)).extracting(ConsumerRecord::value).containsExactly("job");
            worker.commitSync();

            GroupAssert group =
                    assertThat(own.group("workers")).hasAccepted("jobs", 0, 2).hasDeliveryCount("jobs", 0, 0, 0);
            assertThatThrownBy(() -> group.hasDeliveryCount("jobs", 0, 1, 1))
                    .hasMessageContaining("the marker of a transaction");
            assertThatThrownBy(() -> group.hasNotCommitted("jobs", 0))
                    .hasMessageContaining("a share group has no offsets");
        }
    }

    @Test
    void anAcknowledgementAfterTheEndOfItsLockDoesNotCount() throws Exception {
        produce(1);
        ShareConsumer<String, String> worker = join("worker");
        ConsumerRecord<String, String> job = poll(worker).getFirst();
        cluster.groups().expireLocks(groupId);
        worker.acknowledge(job, AcknowledgeType.ACCEPT);
        assertThat(worker.commitSync().values()).allMatch(Optional::isPresent);

        assertThatThrownBy(() -> assertThat(cluster.group(groupId)).hasAccepted(topic, 0, 0))
                .hasMessageContaining("accepted by worker, which the broker has refused");
    }

    /** After a failover, the new leader knows nothing before a member reads from it. */
    @Test
    void showsStoredDeliveriesWhileNoMemberReads() throws Exception {
        produce(2);
        ShareConsumer<String, String> worker = join("worker");
        worker.acknowledge(poll(worker).get(1), AcknowledgeType.ACCEPT);
        worker.commitSync();
        worker.close();

        cluster.leadership().move(topic, 0);

        assertThat(cluster.group(groupId))
                .hasMembers(0)
                .eventually()
                .hasStartOffset(topic, 0, 0)
                .hasAcquired(topic, 0)
                .hasLag(1);
    }

    /** The brokers store no start offset before the first acknowledgement. */
    @Test
    void showsTheLagOfAGroupThatLeftBeforeItsFirstRecord() throws Exception {
        ShareConsumer<String, String> worker = join("worker");
        await("the first fetch").atMost(SOON).ignoreExceptions().untilAsserted(() -> {
            worker.poll(Duration.ofMillis(50));
            assertThat(cluster.group(groupId)).hasMembers(1).hasStartOffset(topic, 0, 0);
        });
        worker.close();

        produce(2);

        assertThat(cluster.group(groupId))
                .eventually()
                .hasMembers(0)
                .hasStartOffset(topic, 0, 0)
                .hasLag(2);
    }

    @Test
    void expiredLocksMakeRecordsAvailableAgain() throws Exception {
        produce(1);
        ShareConsumer<String, String> slow = join("slow");
        ConsumerRecord<String, String> job = poll(slow).get(0);

        assertThat(cluster.groups().expireLocks(groupId)).isEqualTo(1);

        ShareConsumer<String, String> other = join("other");
        List<ConsumerRecord<String, String>> again = new ArrayList<>();
        await("the record").atMost(SOON).until(() -> {
            other.poll(Duration.ofSeconds(2)).forEach(again::add);
            if (again.isEmpty()) {
                // Members fetch ahead: a request that was still under way gave the record to the slow member again.
                cluster.groups().expireLocks(groupId);
            }
            return !again.isEmpty();
        });
        short deliveries = again.get(0).deliveryCount().orElseThrow();
        assertThat(deliveries).isGreaterThan((short) 1);
        assertThat(cluster.group(groupId)).hasDeliveryCount(topic, 0, job.offset(), deliveries);
    }

    @Test
    void saysWhyExpectationIsNotMet() throws Exception {
        produce(1);
        ShareConsumer<String, String> worker = join("worker");
        poll(worker);

        assertThatThrownBy(() -> assertThat(cluster.group(groupId)).hasAcquired(topic, 0))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("acquired records in " + topic + "-0")
                .hasMessageContaining("0 ACQUIRED by worker, delivery 1");
        assertThatThrownBy(() -> assertThat(cluster.group(groupId)).hasStartOffset("unread", 0, 0))
                .hasMessageContaining("none, as the group does not read this partition");
    }

    @Test
    void waitsUntilTopicIsAssigned() {
        join("worker").poll(Duration.ZERO);

        cluster.group(groupId).awaitAssigned(topic, SOON);

        assertThat(cluster.group(groupId)).hasState("Stable").hasAssigned(topic + "-0");
    }

    @Test
    void oneConfigStartsEveryShareGroupAtEarliestRecord() throws Exception {
        try (Cluster earliest = Cluster.builder()
                .config("tidemark.share.auto.offset.reset", "earliest")
                .topic("jobs")
                .start()) {
            earliest.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("jobs", "job"))
                    .get(SOON.toSeconds(), TimeUnit.SECONDS);
            Map<String, Object> settings =
                    Map.of("bootstrap.servers", earliest.bootstrapServers(), "group.id", "workers");
            try (ShareConsumer<String, String> worker =
                    new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                worker.subscribe(List.of("jobs"));

                assertThat(worker.poll(SOON)).hasSize(1);
            }
        }
    }

    @SuppressWarnings("unchecked")
    private ShareConsumer<String, String> join(String clientId) {
        ShareConsumer<String, String> consumer = (ShareConsumer<String, String>) ShareConsumers.create(
                cluster.clients(),
                String.class,
                String.class,
                Map.of("group.id", groupId, "client.id", clientId, "share.acknowledgement.mode", "explicit"));
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static List<ConsumerRecord<String, String>> poll(ShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        consumer.poll(SOON).forEach(records::add);
        return records;
    }

    private void produce(int count) throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        for (int i = 0; i < count; i++) {
            producer.send(new ProducerRecord<>(topic, 0, null, "job " + i)).get(SOON.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
