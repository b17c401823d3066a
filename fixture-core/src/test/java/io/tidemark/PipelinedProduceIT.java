package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Several Produce requests of one connection wait for the followers at a time, but only in a healthy cluster. */
@Timeout(120)
class PipelinedProduceIT {
    private static final short PRODUCE_VERSION = 9;
    private static final short OFFSETS_VERSION = 6;
    private static final int ALL = -1;
    private static final int REQUESTS = 200;
    private static final int MINUTE_MS = 60_000;

    private static Cluster.Builder builder() {
        return Cluster.builder().backend(BackendType.IN_JVM).brokers(2).topic("orders");
    }

    @Test
    void aFollowerFetchesTheRecordsOfSeveralRequestsAtOnce() throws IOException {
        try (Cluster cluster = builder().start()) {
            assertThat(fetchesForAllRequests(cluster)).isLessThan(REQUESTS);
        }
    }

    @ParameterizedTest
    @CsvSource({"tidemark.max.pipelined.produce.requests,1", "replica.fetch.min.bytes,2"})
    void eachRequestWaitsForItsOwnFetchWith(String config, String value) throws IOException {
        try (Cluster cluster = builder().config(config, value).start()) {
            assertThat(fetchesForAllRequests(cluster)).isGreaterThanOrEqualTo(REQUESTS);
        }
    }

    @Test
    void eachRequestWaitsForItsOwnFetchIfItsRightsAreChecked() throws IOException {
        try (Cluster cluster = builder()
                .authorizer()
                .config("allow.everyone.if.no.acl.found", "true")
                .start()) {
            assertThat(fetchesForAllRequests(cluster)).isGreaterThanOrEqualTo(REQUESTS);
        }
    }

    @Test
    void eachRequestWaitsForItsOwnFetchIfItsClientHasAQuota() throws IOException {
        try (Cluster cluster = builder().start()) {
            cluster.quotas().limit("ANONYMOUS", QuotaKey.PRODUCER_BYTE_RATE, 1e9);

            assertThat(fetchesForAllRequests(cluster)).isGreaterThanOrEqualTo(REQUESTS);
        }
    }

    private static double fetchesForAllRequests(Cluster cluster) throws IOException {
        try (RawConnection leader = connectToLeader(cluster)) {
            for (int request = 0; request < REQUESTS; request++) {
                produce(leader, ALL, MINUTE_MS);
            }
            for (int offset = 0; offset < REQUESTS; offset++) {
                assertThat(nextOutcome(leader).baseOffset()).isEqualTo(offset);
            }
        }
        return cluster.metrics().sum("kafka_network_requestmetrics_requests_total{request=\"FetchFollower\"}");
    }

    @Test
    void requestsWithAnyAcksKeepTheirOrderAndOtherRequestsWaitForThem() throws IOException {
        try (Cluster cluster = builder().start();
                RawConnection leader = connectToLeader(cluster)) {
            for (int acks : List.of(ALL, 0, ALL, 1, ALL, ALL)) {
                produce(leader, acks, MINUTE_MS);
            }
            leader.send(0, ApiKey.LIST_OFFSETS, OFFSETS_VERSION, highWatermarkRequest());

            for (int offset : List.of(0, 2, 3, 4, 5)) {
                assertThat(nextOutcome(leader).baseOffset()).isEqualTo(offset);
            }
            ListOffsetsResponse latest = (ListOffsetsResponse) leader.nextAnswer(ApiKey.LIST_OFFSETS, OFFSETS_VERSION);
            assertThat(latest.topics().get(0).partitions().get(0).offset()).isEqualTo(6);
        }
    }

    static Stream<Named<BiConsumer<Cluster, Integer>>> faultsOfAFollower() {
        return Stream.of(
                Named.of("a pause", (cluster, id) -> cluster.node(id).pause()),
                Named.of("a kill", (cluster, id) -> cluster.node(id).killSilently()),
                Named.of("stalled replication", (cluster, id) -> cluster.links().stallReplication(id)));
    }

    @ParameterizedTest
    @MethodSource("faultsOfAFollower")
    void requestsTimeOutOneAfterTheOtherAsInKafkaAfter(BiConsumer<Cluster, Integer> fault) throws IOException {
        try (Cluster cluster = builder()
                        .config("broker.session.timeout.ms", "60000")
                        .config("replica.lag.time.max.ms", "60000")
                        .start();
                RawConnection leader = connectToLeader(cluster)) {
            fault.accept(cluster, 3 - cluster.partition("orders", 0).leader());
            long start = System.nanoTime();

            for (int request = 0; request < 3; request++) {
                produce(leader, ALL, 100);
            }

            for (int request = 0; request < 3; request++) {
                assertThat(nextOutcome(leader).errorCode()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
            }
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(290));
        }
    }

    private static RawConnection connectToLeader(Cluster cluster) throws IOException {
        return new RawConnection(
                cluster.broker(cluster.partition("orders", 0).leader()).address());
    }

    private static void produce(RawConnection leader, int acks, int timeoutMs) throws IOException {
        BufferRecords records = new BufferRecords(new RecordBatchBuilder()
                .add(System.currentTimeMillis(), null, new byte[1])
                .build());
        ProduceRequest request = new ProduceRequest().setAcks((short) acks).setTimeoutMs(timeoutMs);
        request.topicData()
                .add(new ProduceRequest.TopicProduceData()
                        .setName("orders")
                        .setPartitionData(List.of(new ProduceRequest.PartitionProduceData().setRecords(records))));
        leader.send(0, ApiKey.PRODUCE, PRODUCE_VERSION, request);
    }

    private static ProduceResponse.PartitionProduceResponse nextOutcome(RawConnection leader) throws IOException {
        ProduceResponse response = (ProduceResponse) leader.nextAnswer(ApiKey.PRODUCE, PRODUCE_VERSION);
        return response.responses().get(0).partitionResponses().get(0);
    }

    private static ListOffsetsRequest highWatermarkRequest() {
        return new ListOffsetsRequest()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsRequest.ListOffsetsTopic()
                        .setName("orders")
                        .setPartitions(List.of(new ListOffsetsRequest.ListOffsetsPartition().setTimestamp(-1)))));
    }
}
