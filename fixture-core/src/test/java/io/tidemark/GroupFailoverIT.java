package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsRequest;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.tidemark.broker.protocol.message.DescribeShareGroupOffsetsResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.tidemark.clients.ShareConsumers;
import io.tidemark.state.GroupState;
import io.tidemark.state.StreamsGroupState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Groups of all types are the same before and after the death of the broker that coordinates them and leads a partition
 * that they read.
 */
@Timeout(120)
class GroupFailoverIT {
    /** The key type of share coordinators in FindCoordinator. */
    private static final byte SHARE = 2;

    private static final Duration SOON = Duration.ofSeconds(30);

    private final List<Consumer<String, String>> consumers = new ArrayList<>();
    private Cluster cluster;
    private int victim;

    @BeforeEach
    void startCluster() throws Exception {
        cluster = Cluster.builder()
                .brokers(3)
                // The connection of the streams group's member is closed after its request.
                .config("tidemark.group.disconnect.timeout.ms", "0")
                .topic("orders", topic -> topic.partitions(4))
                .topic("jobs", topic -> topic.partitions(1))
                .start();
        victim = cluster.partition("jobs", 0).leader();
        try (Admin admin = cluster.clients().admin()) {
            // The first request for a group creates the topic of the groups.
            admin.listConsumerGroupOffsets("none").all().get();
        }
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void consumerGroupsAreTheSameOnTheNextCoordinator() {
        String uniform = groupId("uniform");
        join(uniform, Map.of());
        join(uniform, Map.of());
        String range = groupId("range");
        join(range, Map.of("group.remote.assignor", "range", "group.instance.id", "stays"));
        Consumer<String, String> away = join(range, Map.of("group.instance.id", "returns"));
        String pattern = groupId("pattern");
        Consumer<String, String> byPattern = join(pattern, Map.of());
        byPattern.unsubscribe();
        byPattern.subscribe(new SubscriptionPattern("ord[a-z]+"));
        String mixed = groupId("mixed");
        Consumer<String, String> older =
                join(mixed, Map.of("group.protocol", "classic", "heartbeat.interval.ms", "100"));
        Consumer<String, String> newer = join(mixed, Map.of());
        String classic = groupId("classic");
        join(classic, Map.of("group.protocol", "classic", "heartbeat.interval.ms", "100"));
        List<String> groupIds = List.of(uniform, range, pattern, mixed, classic);
        awaitPolling("all partitions have an owner", () -> groupIds.stream().allMatch(this::isComplete));
        for (Consumer<String, String> consumer : consumers) {
            consumer.commitSync(offsets(consumer, 7));
        }
        consumers.remove(away);
        // A static member keeps its partitions when it closes.
        away.close();
        Map<String, GroupState> before = states(groupIds);

        cluster.broker(victim).kill();
        awaitNextCoordinator(groupIds);

        assertThat(states(groupIds)).isEqualTo(before);
        for (Consumer<String, String> consumer : consumers) {
            consumer.commitSync(offsets(consumer, 8));
        }
        assertThat(states(groupIds).get(uniform).committed().values()).containsExactly(8L, 8L, 8L, 8L);
        assertThat(states(groupIds).get(uniform).members())
                .isEqualTo(before.get(uniform).members());

        consumers.remove(newer);
        newer.close();
        awaitPolling(
                "a classic group without members of the other protocol",
                () -> older.assignment().size() == 4
                        && cluster.group(mixed).snapshot().type().equals(GroupState.CLASSIC));
    }

    /** Kafka does not store which records are acquired, so they are delivered again after the death of their leader. */
    @Test
    void shareGroupAndStreamsGroupAreTheSameOnTheNextCoordinator() throws Exception {
        String workers = groupId("workers");
        String words = groupId("words");
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            for (String job : List.of("accepted", "released", "held")) {
                producer.send(new ProducerRecord<>("jobs", job)).get();
            }
        }
        ShareConsumer<String, String> worker = worker(workers);
        List<ConsumerRecord<String, String>> jobs = poll(worker, 3);
        worker.acknowledge(jobs.get(0), AcknowledgeType.ACCEPT);
        worker.acknowledge(jobs.get(1), AcknowledgeType.RELEASE);
        worker.commitSync();
        await("the streams group")
                .atMost(SOON)
                .until(() -> cluster.broker(victim).send(joining(words)).error() == ErrorCode.NONE);
        cluster.group(words).awaitAssigned("orders", SOON);
        List<String> groupIds = List.of(workers, words);
        Map<String, GroupState> before = states(groupIds);
        StreamsGroupState tasks = cluster.group(words).streams();

        cluster.broker(victim).kill();
        awaitNextCoordinator(groupIds);

        assertThat(states(groupIds)).isEqualTo(before);
        assertThat(cluster.group(words).streams()).isEqualTo(tasks);
        // The new leader may have to learn first that all records are committed.
        assertThat(cluster.partition("jobs", 0)).eventually().hasHighWatermark(3);
        Map<String, Short> deliveries = new TreeMap<>();
        for (ConsumerRecord<String, String> job : poll(worker(workers), 2)) {
            deliveries.put(job.value(), job.deliveryCount().orElseThrow());
        }
        assertThat(deliveries).isEqualTo(Map.of("released", (short) 2, "held", (short) 1));
        assertThat(cluster.group(workers)).hasStartOffset("jobs", 0, 1);
    }

    /** The start offset that an administrator has set, the limit of deliveries, and the dead-letter queue (KIP-1191). */
    @Test
    void shareGroupKeepsItsLimitsWhenItsCoordinatorsDie() throws Exception {
        cluster.createTopic("dlq.jobs", topic -> topic.config("errors.deadletterqueue.group.enable", "true"));
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            for (String job : List.of("skipped", "rejected", "poisonous", "accepted")) {
                producer.send(new ProducerRecord<>("jobs", job)).get();
            }
        }
        Admin admin = cluster.clients().admin();
        String workers = shareGroupId(admin);
        List<AlterConfigOp> configs = List.of(
                set("share.delivery.count.limit", "2"),
                set("errors.deadletterqueue.topic.name", "dlq.jobs"),
                set("errors.deadletterqueue.copy.record.enable", "true"));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, workers), configs))
                .all()
                .get();
        admin.alterShareGroupOffsets(workers, Map.of(new TopicPartition("jobs", 0), 1L))
                .all()
                .get();
        ShareConsumer<String, String> worker = worker(workers);
        List<ConsumerRecord<String, String>> jobs = poll(worker, 3);
        worker.acknowledge(jobs.get(0), AcknowledgeType.REJECT);
        worker.acknowledge(jobs.get(1), AcknowledgeType.RELEASE);
        worker.acknowledge(jobs.get(2), AcknowledgeType.ACCEPT);
        worker.commitSync();
        // A record can be in the queue twice if its leader dies before it has stored that the record is there.
        await("the stored end of the rejected record").atMost(SOON).until(() -> storedStartOffset(workers) == 2);

        cluster.broker(victim).kill();
        awaitNextCoordinator(List.of(workers));
        ShareConsumer<String, String> next = worker(workers);
        ConsumerRecord<String, String> again = poll(next, 1).get(0);
        next.acknowledge(again, AcknowledgeType.RELEASE);
        next.commitSync();

        assertThat(again.value()).isEqualTo("poisonous");
        assertThat(again.deliveryCount()).hasValue((short) 2);
        assertThat(cluster.topic("dlq.jobs")).eventually().hasValues("rejected", "poisonous");
        assertThat(cluster.group(workers)).eventually().hasStartOffset("jobs", 0, 4);
    }

    @Test
    void shareGroupSkipsAbortedRecordsAfterItsCoordinatorsDie() throws Exception {
        Admin admin = cluster.clients().admin();
        String workers = shareGroupId(admin);
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, workers),
                        List.of(set("share.isolation.level", "read_committed"))))
                .all()
                .get();
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("jobs", "first"));
        producer.commitTransaction();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("jobs", "aborted")).get();
        try (ShareConsumer<String, String> worker = worker(workers)) {
            worker.acknowledge(poll(worker, 1).get(0));
            worker.commitSync();
        }

        cluster.broker(victim).kill();
        producer.abortTransaction();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("jobs", "second"));
        producer.commitTransaction();

        assertThat(poll(worker(workers), 1)).extracting(ConsumerRecord::value).containsExactly("second");
    }

    /** The leader of the partition has the locks (KIP-1222), so they outlive the group's coordinator. */
    @Test
    void lockIsRenewedAfterTheCoordinatorDies() throws Exception {
        victim = victim % 3 + 1;
        String workers = groupId("workers");
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("jobs", "long job"))
                .get();
        ShareConsumer<String, String> worker = worker(workers);
        ConsumerRecord<String, String> job = poll(worker, 1).get(0);

        cluster.broker(victim).kill();
        awaitNextCoordinator(List.of(workers));
        // A lock lasts for 30 seconds. Clients before 4.2, with which this class compiles too, cannot renew it.
        for (int renewals = 0; renewals < 3; renewals++) {
            worker.acknowledge(job, AcknowledgeType.valueOf("RENEW"));
            assertThat(worker.commitSync().values()).containsExactly(Optional.empty());
            cluster.clock().advance(Duration.ofSeconds(11));
            job = poll(worker, 1).get(0);
        }
        worker.acknowledge(job);

        assertThat(worker.commitSync().values()).containsExactly(Optional.empty());
        assertThat(job.deliveryCount()).hasValue((short) 1);
        assertThat(cluster.group(workers)).eventually().hasStartOffset("jobs", 0, 1);
    }

    /** Asks without an admin client, whose method for it differs between the versions that this class compiles with. */
    private long storedStartOffset(String groupId) {
        DescribeShareGroupOffsetsRequest request = new DescribeShareGroupOffsetsRequest()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(groupId)
                        .setTopics(null)));
        return cluster.broker(victim)
                .send(request)
                .as(DescribeShareGroupOffsetsResponse.class)
                .groups()
                .get(0)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .startOffset();
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    /** Returns the id of a group that the victim coordinates. */
    private String groupId(String purpose) {
        return groupIds(purpose).findFirst().orElseThrow();
    }

    /** A few hundred ids are too few: for some topic ids, the victim is the share coordinator of none of them. */
    private Stream<String> groupIds(String purpose) {
        return IntStream.range(0, 10_000)
                .mapToObj(i -> purpose + "-" + i)
                .filter(id -> cluster.groups().coordinatorPartition(id).leader() == victim);
    }

    /** Returns the id of a share group whose deliveries from the topic "jobs" the victim stores as well. */
    private String shareGroupId(Admin admin) throws Exception {
        Uuid topicId = admin.describeTopics(List.of("jobs"))
                .allTopicNames()
                .get()
                .get("jobs")
                .topicId();
        return groupIds("workers")
                .filter(id -> shareCoordinator(id + ":" + topicId + ":0") == victim)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the id of the share coordinator for a key. Waits until the coordinators' topic has been created. */
    private int shareCoordinator(String key) {
        FindCoordinatorRequest request =
                new FindCoordinatorRequest().setKeyType(SHARE).setCoordinatorKeys(List.of(key));
        return await("the share coordinator of " + key)
                .atMost(SOON)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> cluster.broker(victim)
                                .send(request)
                                .as(FindCoordinatorResponse.class)
                                .coordinators()
                                .get(0),
                        found -> found.errorCode() == 0)
                .nodeId();
    }

    private Consumer<String, String> join(String groupId, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("group.id", groupId);
        all.put("enable.auto.commit", "false");
        all.putIfAbsent("group.protocol", "consumer");
        Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, all);
        consumer.subscribe(List.of("orders"));
        consumers.add(consumer);
        return consumer;
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(Consumer<?, ?> consumer, long offset) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        consumer.assignment().forEach(partition -> offsets.put(partition, new OffsetAndMetadata(offset)));
        return offsets;
    }

    /** Returns whether all members have joined, and have the partitions that the coordinator wants them to have. */
    private boolean isComplete(String groupId) {
        List<Consumer<String, String>> members = consumers.stream()
                .filter(consumer -> consumer.groupMetadata().groupId().equals(groupId))
                .toList();
        return members.stream().mapToLong(member -> member.assignment().size()).sum() == 4
                && cluster.group(groupId)
                        .snapshotIfPresent()
                        .filter(group -> group.state().equals(GroupState.STABLE)
                                && group.members().size() == members.size()
                                && group.assigned().size() == 4)
                        .isPresent();
    }

    private void awaitPolling(String what, BooleanSupplier condition) {
        await(what).atMost(SOON).until(() -> {
            consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(10)));
            return condition.getAsBoolean();
        });
    }

    private void awaitNextCoordinator(List<String> groupIds) {
        await("another coordinator")
                .atMost(SOON)
                .until(() -> groupIds.stream()
                        .allMatch(id -> cluster.group(id)
                                .snapshotIfPresent()
                                .filter(group -> group.coordinator() != victim)
                                .isPresent()));
    }

    /** Returns the states of groups without the id of their coordinator. */
    private Map<String, GroupState> states(List<String> groupIds) {
        Map<String, GroupState> states = new TreeMap<>();
        for (String groupId : groupIds) {
            GroupState state = cluster.group(groupId).snapshot();
            states.put(
                    groupId,
                    new GroupState(
                            groupId,
                            0,
                            state.type(),
                            state.epochs(),
                            state.state(),
                            state.protocol(),
                            state.members(),
                            state.committed()));
        }
        return states;
    }

    @SuppressWarnings("unchecked")
    private ShareConsumer<String, String> worker(String groupId) {
        ShareConsumer<String, String> worker = (ShareConsumer<String, String>) ShareConsumers.create(
                cluster.clients(),
                String.class,
                String.class,
                Map.of("group.id", groupId, "share.acknowledgement.mode", "explicit"));
        worker.subscribe(List.of("jobs"));
        return worker;
    }

    /** Reads until a member has at least this number of records, all of them from one poll. */
    private static List<ConsumerRecord<String, String>> poll(ShareConsumer<String, String> worker, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        await("records").atMost(SOON).until(() -> {
            worker.poll(Duration.ofMillis(200)).forEach(records::add);
            return !records.isEmpty();
        });
        assertThat(records).hasSize(count);
        return records;
    }

    private static StreamsGroupHeartbeatRequest joining(String groupId) {
        return new StreamsGroupHeartbeatRequest()
                .setGroupId(groupId)
                .setMemberId("member")
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new Topology()
                        .setSubtopologies(
                                List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("orders")))))
                .setActiveTasks(new ArrayList<>())
                .setStandbyTasks(new ArrayList<>())
                .setWarmupTasks(new ArrayList<>())
                .setClientTags(new ArrayList<>());
    }
}
