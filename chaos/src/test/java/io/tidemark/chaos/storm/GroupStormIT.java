package io.tidemark.chaos.storm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.state.GroupState;
import io.tidemark.state.ReplicaRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A storm of members: consumers of both protocols in one group, and consumers in a share group, join, leave and crash
 * while a producer writes. No partition and no record may have two owners, no record may be lost, none may be delivered
 * after it was accepted, and the groups have to settle. {@code .ci/soak group-storm} runs 50 members on 64 partitions for a
 * minute.
 */
@Tag("slow")
class GroupStormIT {
    static final String GROUP = "storm";
    static final String SHARE_GROUP = "storm-of-workers";
    static final String TOPIC = "orders";
    private static final String DEAD_LETTERS = "dlq.orders";

    private static final int MEMBERS = Integer.getInteger("io.tidemark.storm.members", 10);
    private static final int PARTITIONS = Integer.getInteger("io.tidemark.storm.partitions", 16);
    private static final Duration DURATION = Duration.ofSeconds(Integer.getInteger("io.tidemark.storm.seconds", 3));
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final long SEED = Long.getLong("io.tidemark.storm.seed", 1);

    private final Ownership ownership = new Ownership();
    private final Deliveries deliveries = new Deliveries();
    private final Set<String> produced = new HashSet<>();
    private final Set<String> processed = ConcurrentHashMap.newKeySet();
    private final List<StormMember> members = new ArrayList<>();
    private int consumers;
    private final List<Thread> threads = new ArrayList<>();

    @Test
    void eachPartitionAndRecordHasOneOwnerAndNoRecordIsLost() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .topic(TOPIC, topic -> topic.partitions(PARTITIONS))
                .topic(DEAD_LETTERS, topic -> topic.config("errors.deadletterqueue.group.enable", "true"))
                .config("tidemark.share.auto.offset.reset", "earliest")
                // A member may be stalled for longer than Kafka's default on a busy machine.
                .config("group.share.record.lock.duration.ms", "60000")
                .start()) {
            keepDeadLetters(cluster);
            try {
                startMembers(cluster);
                produce(cluster);
                await("members that leave or crash")
                        .atMost(LIMIT)
                        .untilAsserted(() -> assertThat(members)
                                .filteredOn(member -> member.departures() > 0)
                                .hasSizeGreaterThanOrEqualTo(MEMBERS / 2));
                members.forEach(StormMember::calm);

                awaitSettledGroups(cluster);
                await("records that no consumer has processed")
                        .atMost(LIMIT)
                        .untilAsserted(() -> assertThat(processed).containsAll(produced));
                await("records that the share group has not processed")
                        .atMost(LIMIT)
                        .untilAsserted(
                                () -> assertThat(processedOrGivenUp(cluster)).containsAll(produced));
            } finally {
                members.forEach(StormMember::end);
                for (Thread thread : threads) {
                    thread.join();
                }
            }
        }
        assertThat(ownership.violations()).isEmpty();
        assertThat(deliveries.violations()).isEmpty();
        assertThat(deliveries.processed().size())
                .as("records that the share group has processed, and not given up")
                .isGreaterThan(produced.size() * 9 / 10);
        assertThat(members).extracting(StormMember::failure).containsOnly("");
    }

    private static void keepDeadLetters(Cluster cluster) throws Exception {
        List<AlterConfigOp> changes = Stream.of(
                        new ConfigEntry("errors.deadletterqueue.topic.name", DEAD_LETTERS),
                        new ConfigEntry("errors.deadletterqueue.copy.record.enable", "true"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = cluster.clients().admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, SHARE_GROUP), changes))
                    .all()
                    .get();
        }
    }

    /** Each member that leaves or crashes with a fetched record uses up one of its five deliveries. */
    private Set<String> processedOrGivenUp(Cluster cluster) {
        Set<String> values = new HashSet<>(deliveries.processed());
        for (ReplicaRecord letter : cluster.topic(DEAD_LETTERS).committedRecords()) {
            assertThat(letter.headers())
                    .contains(new ReplicaRecord.Header(
                            "__dlq.errors.delivery.count", "5".getBytes(StandardCharsets.UTF_8)));
            values.add(letter.valueText());
        }
        return values;
    }

    private void startMembers(Cluster cluster) {
        for (int i = 0; i < MEMBERS; i++) {
            StormMember member = member(i, cluster);
            Thread thread = new Thread(member, "storm-" + i);
            members.add(member);
            threads.add(thread);
            thread.start();
        }
    }

    private StormMember member(int number, Cluster cluster) {
        if (number % 3 == 2) {
            return new StormShareConsumer(number, SEED, cluster, deliveries);
        }
        consumers++;
        String protocol = number % 3 == 0 ? "consumer" : "classic";
        return new StormConsumer(number, SEED, protocol, cluster, ownership, processed);
    }

    /** Writes records for the duration of the storm, and remembers those that were acknowledged. */
    private void produce(Cluster cluster) {
        long endNs = System.nanoTime() + DURATION.toNanos();
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "linger.ms", "20"),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; System.nanoTime() < endNs; i++) {
                String value = "order-" + i;
                producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, value));
                produced.add(value);
                if (i % 100 == 0) {
                    producer.flush();
                }
            }
        }
    }

    private void awaitSettledGroups(Cluster cluster) {
        await("groups with all their members, and an owner for each partition")
                .atMost(LIMIT)
                .untilAsserted(() -> {
                    assertThat(members).extracting(StormMember::failure).containsOnly("");
                    assertStable(cluster.group(GROUP), consumers);
                    assertStable(cluster.group(SHARE_GROUP), MEMBERS - consumers);
                    assertThat(ownership.ownedCount())
                            .as(() -> "partitions with an owner in " + cluster.group(GROUP))
                            .isEqualTo(PARTITIONS);
                });
    }

    private static void assertStable(GroupHandle group, int members) {
        GroupState state = group.snapshotIfPresent().orElseThrow(() -> new AssertionError("There is no " + group));
        assertThat(state.state()).as(state::toString).isEqualTo(GroupState.STABLE);
        assertThat(state.members()).as(state::toString).hasSize(members);
    }
}
