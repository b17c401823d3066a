package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests share groups that lose a member or a broker. */
@Timeout(120)
class ShareGroupFailureIT extends ShareGroupFixture {
    @Test
    void recordsOfAConsumerThatDiesAreDeliveredToTheNext() throws Exception {
        produce(0, 5);
        KafkaShareConsumer<String, String> first = consumer("explicit");
        read(first, 5, record -> {});

        first.close(Duration.ZERO);
        KafkaShareConsumer<String, String> second = consumer("explicit");
        List<ConsumerRecord<String, String>> again = read(second, 5, second::acknowledge);

        assertThat(again)
                .allSatisfy(record -> assertThat(record.deliveryCount()).hasValue((short) 2));
    }

    @Test
    void recordsOfALostConnectionAreReleasedBeforeTheirLocksEnd() throws Exception {
        // Longer than the test waits for the records.
        configure("share.record.lock.duration.ms", "60000");
        readFirstRecord();
        produce(1, 4);
        try (RawClient client = new RawClient(leaderOf(TOPIC, 0).port())) {
            client.send(RawClient.wire(ApiKey.SHARE_FETCH, 2, shareFetch()));
            ShareFetchResponse response = (ShareFetchResponse) client.read(ApiKey.SHARE_FETCH, 2);
            assertThat(response.responses().get(0).partitions().get(0).acquiredRecords())
                    .isNotEmpty();
        }

        KafkaShareConsumer<String, String> next = consumer("explicit");
        List<ConsumerRecord<String, String>> again = read(next, 4, next::acknowledge);

        assertThat(again)
                .allSatisfy(record -> assertThat(record.deliveryCount()).hasValue((short) 2));
    }

    @Test
    void leaderThatStopsCleanlyCountsTheDeliveriesOfItsMembers() throws Exception {
        readFirstRecord();
        produce(1, 4);
        Node leader = leaderOf(TOPIC, 0);
        try (RawClient client = new RawClient(leader.port())) {
            client.send(RawClient.wire(ApiKey.SHARE_FETCH, 2, shareFetch()));
            ShareFetchResponse response = (ShareFetchResponse) client.read(ApiKey.SHARE_FETCH, 2);
            assertThat(response.responses().get(0).partitions().get(0).acquiredRecords())
                    .isNotEmpty();

            brokerOf(leader).shutdown().get(30, SECONDS);
        }

        KafkaShareConsumer<String, String> next = consumer("explicit");
        assertThat(read(next, 4, next::acknowledge))
                .allSatisfy(record -> assertThat(record.deliveryCount()).hasValue((short) 2));
    }

    /** Members fetch ahead, so a fetch may wait when the locks are ended. The first record shows that it does. */
    @Test
    void memberThatFetchesAheadDoesNotTakeBackWhatItLoses() throws Exception {
        readFirstRecord();
        produce(1, 2);
        Node leader = leaderOf(TOPIC, 0);
        Broker broker = brokerOf(leader);
        try (RawClient client = new RawClient(leader.port())) {
            client.send(RawClient.wire(ApiKey.SHARE_FETCH, 2, shareFetch()));
            client.read(ApiKey.SHARE_FETCH, 2);
            ShareFetchRequest ahead = shareFetch().setShareSessionEpoch(1);
            ahead.topics()
                    .get(0)
                    .partitions()
                    .get(0)
                    .acknowledgementBatches()
                    .add(new ShareFetchRequest.AcknowledgementBatch()
                            .setFirstOffset(1)
                            .setLastOffset(1)
                            .setAcknowledgeTypes(List.of(AcknowledgeType.ACCEPT.id)));
            client.send(RawClient.wire(ApiKey.SHARE_FETCH, 2, ahead));
            await("the acknowledgement")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> broker.shareDeliveries(GROUP, false)
                                    .get(30, SECONDS)
                                    .get(0)
                                    .startOffset()
                            == 2);

            broker.shareDeliveries(GROUP, true).get(30, SECONDS);

            ShareFetchResponse response = (ShareFetchResponse) client.read(ApiKey.SHARE_FETCH, 2);
            assertThat(response.responses().get(0).partitions().get(0).acquiredRecords())
                    .isEmpty();
        }
        KafkaShareConsumer<String, String> next = consumer("explicit");
        assertThat(read(next, 1, next::acknowledge))
                .allSatisfy(record -> assertThat(record.deliveryCount()).hasValue((short) 2));
    }

    @Test
    void groupGoesOnAfterThePartitionLeaderIsKilled() throws Exception {
        produce(0, 10);
        KafkaShareConsumer<String, String> consumer = consumer("explicit");
        read(
                consumer,
                10,
                record -> consumer.acknowledge(
                        record, record.offset() < 6 ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE));
        commit(consumer);

        // Otherwise, the consumer may or may not fetch the released records before the kill.
        List<ConsumerRecord<String, String>> ofKilled = read(consumer, 4, record -> {});

        kill(leader(TOPIC, 0));
        ofKilled.forEach(consumer::acknowledge);
        assertThat(consumer.commitSync().values())
                .as("acknowledgements to the killed leader")
                .isNotEmpty()
                .allSatisfy(error -> assertThat(error).isPresent());
        List<ConsumerRecord<String, String>> again = read(consumer, 4, consumer::acknowledge);
        commit(consumer);

        assertThat(values(again)).containsExactlyInAnyOrder("v6", "v7", "v8", "v9");
        assertThat(again)
                .allSatisfy(record -> assertThat(record.deliveryCount()).hasValue((short) 2));
    }

    @Test
    void groupGoesOnAfterItsShareCoordinatorIsKilled() throws Exception {
        produce(0, 10);
        KafkaShareConsumer<String, String> consumer = consumer("explicit");
        read(consumer, 10, consumer::acknowledge);
        commit(consumer);

        kill(leader("__share_group_state", statePartition()));
        produce(10, 10);
        List<ConsumerRecord<String, String>> next = read(consumer, 10, consumer::acknowledge);

        commit(consumer);
        assertThat(values(next)).hasSize(10).contains("v10", "v19");
    }

    /** Returns the partition that has the state of the group's deliveries. */
    private int statePartition() throws Exception {
        return ((GROUP + ":" + topicId() + ":0").hashCode() & Integer.MAX_VALUE) % 5;
    }

    private int leader(String topic, int partition) throws Exception {
        return leaderOf(topic, partition).id();
    }

    private Broker brokerOf(Node node) {
        return cluster.nodes().stream()
                .filter(each -> each.nodeId() == node.id())
                .findFirst()
                .orElseThrow();
    }

    private void kill(int brokerId) {
        QuickCluster.kill(cluster, brokerId);
    }
}
