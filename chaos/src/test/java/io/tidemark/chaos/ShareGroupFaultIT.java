package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.clients.ShareConsumers;
import io.tidemark.requests.RequestFault;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The faults of share groups (KIP-932), for unmodified members. */
@Timeout(120)
class ShareGroupFaultIT extends ThreeBrokers {
    @Test
    void lockThatHasEndedGivesRecordToAnotherMember() throws Exception {
        String topic = topic();
        ShareConsumer<String, String> slow = join("locked", "slow", topic);
        produce(topic, 1);
        ConsumerRecord<String, String> job = poll(slow).get(0);
        try (Chaos chaos = Chaos.on(cluster)) {
            ShareConsumer<String, String> other = join("locked", "other", topic);
            List<ConsumerRecord<String, String>> again = new ArrayList<>();
            await("the record").atMost(SOON).until(() -> {
                // Members fetch ahead: a request that was still under way gives the record to the slow member again.
                chaos.group("locked").expireLocks();
                other.poll(Duration.ofSeconds(2)).forEach(again::add);
                return !again.isEmpty();
            });
            assertThat(again)
                    .singleElement()
                    .satisfies(record ->
                            assertThat(record.deliveryCount().orElseThrow()).isGreaterThan((short) 1));
            slow.acknowledge(job, AcknowledgeType.ACCEPT);
            Map<TopicIdPartition, Optional<KafkaException>> late = slow.commitSync();
            assertThat(late.values())
                    .singleElement()
                    .satisfies(outcome -> assertThat(outcome).containsInstanceOf(InvalidRecordStateException.class));
            assertThat(chaos.timeline()).extracting(Fault::kind).containsOnly("expireLocks");
            other.close();
        }
        slow.close();
    }

    @Test
    void expiredAndFencedMembersJoinAgain() throws Exception {
        String topic = topic();
        ShareConsumer<String, String> worker = join("rejoining", "worker", topic);
        produce(topic, 1);
        acceptAll(worker);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.group("rejoining").expireMember("worker");
            produce(topic, 1);
            acceptAll(worker);

            RequestFault fenced = chaos.group("rejoining").fenceMember("worker");
            await("fenced").atMost(SOON).until(() -> {
                worker.poll(Duration.ofMillis(10));
                return fenced.triggerCount() == 1;
            });
            produce(topic, 1);
            acceptAll(worker);
        }
        assertThat(cluster.group("rejoining")).hasMembers(1).eventually().hasNoLag();
        worker.close();
    }

    @Test
    void membersFollowTheirCoordinator() throws Exception {
        String topic = topic();
        ShareConsumer<String, String> worker = join("moving", "worker", topic);
        produce(topic, 1);
        acceptAll(worker);
        int before = cluster.group("moving").snapshot().coordinator();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.group("moving").moveCoordinator();
            produce(topic, 1);
            acceptAll(worker);
            assertThat(cluster.group("moving").snapshot().coordinator()).isNotEqualTo(before);

            chaos.group("moving").killCoordinator();
            produce(topic, 1);
            acceptAll(worker);
        }
        assertThat(cluster.group("moving")).eventually().hasNoLag();
        worker.close();
    }

    @Test
    void timelineShowsRebalancesAndDeliveries() throws Exception {
        String topic = topic();
        ShareConsumer<String, String> worker = join("shown", "worker", topic);
        produce(topic, 1);
        acceptAll(worker);
        worker.close();

        List<TimelineEvent> events = cluster.timeline().stream()
                .filter(event -> event.subject().equals("shown"))
                .toList();

        assertThat(events).extracting(TimelineEvent::kind).contains(Kind.GROUP, Kind.ASSIGNMENT, Kind.DELIVERY);
        assertThat(events)
                .extracting(TimelineEvent::text)
                .anySatisfy(text -> assertThat(text).startsWith("worker has [" + topic + "-0] in epoch "))
                .anySatisfy(text -> assertThat(text).startsWith(topic + "-0").contains("ACKNOWLEDGED, delivery 1"));
    }

    @SuppressWarnings("unchecked")
    private ShareConsumer<String, String> join(String groupId, String clientId, String topic) {
        ShareConsumer<String, String> consumer = (ShareConsumer<String, String>) ShareConsumers.create(
                cluster.clients(),
                String.class,
                String.class,
                Map.of("group.id", groupId, "client.id", clientId, "share.acknowledgement.mode", "explicit"));
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private void produce(String topic, int count) throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        for (int i = 0; i < count; i++) {
            done(send(producer, topic));
        }
    }

    private static void acceptAll(ShareConsumer<String, String> consumer) {
        for (ConsumerRecord<String, String> record : poll(consumer)) {
            consumer.acknowledge(record, AcknowledgeType.ACCEPT);
        }
        consumer.commitSync();
    }

    private static List<ConsumerRecord<String, String>> poll(ShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        await("records").atMost(SOON).until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return !records.isEmpty();
        });
        return records;
    }
}
