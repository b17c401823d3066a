package io.tidemark.broker.replication;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.replication.FakeCluster.Call;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what waits for an append on a slow disk. The outcomes follow from the locks of Apache Kafka 4.4.0. */
class HungAppendTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long DELAY_MS = 5_000;

    @TempDir
    private Path folder;

    private FakeCluster cluster;

    @BeforeEach
    void writeOneRecord() {
        cluster = new FakeCluster(folder, Map.of("node.id", "1"), 2);
        cluster.createTopic("orders", 2, List.of(1, 2), Map.of("segment.ms", "60000"));
        cluster.time().runDue();
        produce(1, -1, 0, 1);
        cluster.time().runFor(1_000);
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void onlyAFetchOfRecordsOfThatReplicaWaits(int slow) {
        slowDown(slow);
        produce(1, 1, 0);

        Call<FetchResponse> fetch = fetch(slow, 0, 0);
        assertThat(fetch(slow, 0, 1).isAnswered()).as("at the end").isTrue();
        assertThat(bytesOf(fetch(slow, 1, 0))).as("of another partition").isPositive();
        assertThat(bytesOf(fetch(3 - slow, 0, 0))).as("of the other replica").isPositive();
        cluster.time().runFor(DELAY_MS - 1);
        assertThat(fetch.isAnswered()).isFalse();

        cluster.time().runFor(1);
        assertThat(bytesOf(fetch)).isPositive();
    }

    @Test
    void aFetchOfAnOlderSegmentGoesOn() {
        cluster.time().runFor(61_000);
        produce(1, -1, 0);
        slowDown(1);
        produce(1, 1, 0);

        assertThat(bytesOf(fetch(1, 0, 0))).isPositive();
        assertThat(fetch(1, 0, 1).isAnswered()).isFalse();
    }

    @Test
    void aFetchDoesNotWaitForTheAppendsBehindTheCurrentOne() {
        slowDown(1);
        produce(1, 1, 0);
        Call<ProduceResponse> second = produce(1, 1, 0);
        Call<FetchResponse> fetch = fetch(1, 0, 0);
        assertThat(fetch.isAnswered()).isFalse();

        cluster.time().runFor(DELAY_MS);

        assertThat(fetch.isAnswered()).isTrue();
        assertThat(second.isAnswered()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, NONE", "-1, NOT_LEADER_OR_FOLLOWER"})
    void aReplacedLeaderEndsTheAppendsThatHaveArrivedAndThenLosesThem(int acks, ErrorCode outcome) {
        slowDown(1);
        Call<ProduceResponse> hung = produce(1, acks, 0);
        Call<ProduceResponse> queued = produce(1, acks, 0);
        cluster.elect(ORDERS, 2, List.of(1, 2));
        Call<ProduceResponse> late = produce(1, acks, 0);
        Call<FetchResponse> atTheEnd = fetch(1, 0, 1);
        cluster.time().runFor(DELAY_MS - 1);
        assertThat(List.<Call<?>>of(hung, queued, late, atTheEnd)).noneMatch(Call::isAnswered);

        cluster.time().runFor(DELAY_MS + 1_000);

        assertThat(errorsOf(hung)).containsExactly(outcome);
        assertThat(errorsOf(queued)).containsExactly(outcome);
        assertThat(errorsOf(late)).containsExactly(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(atTheEnd.isAnswered()).isTrue();
        assertThat(cluster.node(1).replica(ORDERS).isLeader()).isFalse();
        assertThat(cluster.node(1).hosted(ORDERS).logEndOffset()).isEqualTo(1);
        assertThat(cluster.node(2).hosted(ORDERS).logEndOffset()).isEqualTo(1);
    }

    @Test
    void aRequestAppendsToItsPartitionsOneAfterTheOther() {
        slowDown(1);
        Call<ProduceResponse> both = produce(1, 1, 0, 1);
        cluster.elect(ORDERS, 2, List.of(1, 2));
        cluster.elect(new TopicPartition("orders", 1), 2, List.of(1, 2));

        cluster.time().runFor(2 * DELAY_MS);

        assertThat(errorsOf(both)).containsExactly(ErrorCode.NONE, ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aReplacedLeaderDoesNotCommitByALaterMinimumOfTheIsr() {
        ConfigResource orders = new ConfigResource(ConfigResource.TOPIC, "orders");
        cluster.configure(orders, "min.insync.replicas", "2");
        cluster.isolate(2, true);
        cluster.elect(ORDERS, 1, List.of(1));
        cluster.time().runDue();
        slowDown(1);
        produce(1, 1, 0);
        produce(1, 1, 0);
        cluster.elect(ORDERS, 2, List.of(2));
        cluster.configure(orders, "min.insync.replicas", "1");

        cluster.time().runFor(DELAY_MS);

        assertThat(cluster.node(1).hosted(ORDERS).logEndOffset()).isEqualTo(2);
        assertThat(cluster.node(1).hosted(ORDERS).highWatermark()).isEqualTo(1);
    }

    private void slowDown(int broker) {
        cluster.node(broker).faults().neverBlock(() -> true);
        cluster.node(broker).faults().inject(1, new DiskFault.SlowWrites(DELAY_MS));
    }

    private Call<ProduceResponse> produce(int broker, int acks, int... partitions) {
        List<ProduceRequest.PartitionProduceData> data = Arrays.stream(partitions)
                .mapToObj(partition -> new ProduceRequest.PartitionProduceData()
                        .setIndex(partition)
                        .setRecords(new BufferRecords(new RecordBatchBuilder()
                                .add(cluster.time().wallTimeMs(), null, new byte[1])
                                .build())))
                .toList();
        ProduceRequest request = new ProduceRequest()
                .setAcks((short) acks)
                .setTimeoutMs(60_000)
                .setTopicData(List.of(
                        new ProduceRequest.TopicProduceData().setName("orders").setPartitionData(data)));
        return cluster.node(broker).call(request, 12);
    }

    private Call<FetchResponse> fetch(int broker, int partition, long offset) {
        FetchRequest.FetchPartition from = new FetchRequest.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
        FetchRequest request = new FetchRequest()
                .setTopics(
                        List.of(new FetchRequest.FetchTopic().setTopic("orders").setPartitions(List.of(from))));
        return cluster.node(broker).call(request, 12);
    }

    private static int bytesOf(Call<FetchResponse> fetch) {
        return requireNonNull(
                        fetch.response().responses().get(0).partitions().get(0).records())
                .sizeInBytes();
    }

    private static List<ErrorCode> errorsOf(Call<ProduceResponse> write) {
        return write.response().responses().get(0).partitionResponses().stream()
                .map(answer -> ErrorCode.forCode(answer.errorCode()))
                .toList();
    }
}
