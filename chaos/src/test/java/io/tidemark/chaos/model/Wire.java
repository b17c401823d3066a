package io.tidemark.chaos.model;

import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.errors.ClusterException;
import io.tidemark.requests.KafkaRequests;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Single requests, which cost less than a client and have no retries that could hide a late fault. */
final class Wire {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final ErrorCode NO_ANSWER = ErrorCode.NETWORK_EXCEPTION;

    record Answer(ErrorCode error, long offset, long appendTimeMs) {}

    private Wire() {}

    /** Writes one record, whose value has one byte for each character. */
    static Answer write(ClusterNode broker, String topic, int partition, int acks, String value) {
        ProduceRequest request = KafkaRequests.produce(topic, partition, -1, -1, -1, value)
                .setAcks((short) acks)
                .setTimeoutMs(25_000);
        RecordBatchBuilder batch = new RecordBatchBuilder();
        batch.add(
                System.currentTimeMillis(),
                keyOf(value).getBytes(StandardCharsets.UTF_8),
                value.getBytes(StandardCharsets.ISO_8859_1));
        request.topicData().get(0).partitionData().get(0).setRecords(new BufferRecords(batch.build()));
        try {
            var answer = broker.send(request)
                    .as(ProduceResponse.class)
                    .responses()
                    .get(0)
                    .partitionResponses()
                    .get(0);
            return new Answer(ErrorCode.forCode(answer.errorCode()), answer.baseOffset(), answer.logAppendTimeMs());
        } catch (ClusterException e) {
            return new Answer(NO_ANSWER, -1, -1);
        }
    }

    static Answer writeToLeader(Cluster cluster, String topic, int partition, String value) {
        Answer answer =
                write(cluster.broker(cluster.partition(topic, partition).leader()), topic, partition, -1, value);
        if (answer.error() != ErrorCode.NONE) {
            throw new IllegalStateException("The leader of " + topic + "-" + partition + " has answered " + answer);
        }
        return answer;
    }

    /** Returns when no broker knows the topic. */
    static void deleteTopic(Cluster cluster, String topic) {
        cluster.brokers()
                .get(0)
                .send(new DeleteTopicsRequest().setTopicNames(List.of(topic)).setTimeoutMs(25_000), 5);
        until(
                "the end of " + topic,
                () -> cluster.brokers().stream()
                        .allMatch(broker -> metadata(broker, topic).isEmpty()));
    }

    /** Returns what the leader tells clients about its partition. */
    static MetadataResponsePartition metadata(Cluster cluster, String topic, int partition) {
        return metadata(cluster.broker(cluster.partition(topic, partition).leader()), topic).stream()
                .filter(each -> each.partitionIndex() == partition)
                .findFirst()
                .orElseThrow();
    }

    private static List<MetadataResponsePartition> metadata(ClusterNode broker, String topic) {
        return broker.send(new MetadataRequest()
                        .setTopics(List.of(new MetadataRequest.MetadataRequestTopic().setName(topic)))
                        .setAllowAutoTopicCreation(false))
                .as(MetadataResponse.class)
                .topics()
                .get(0)
                .partitions();
    }

    /** Returns -1 while there is none. */
    static int groupCoordinator(Cluster cluster, String groupId) {
        return coordinator(cluster, 0, groupId);
    }

    static int transactionCoordinator(Cluster cluster, String transactionalId) {
        return coordinator(cluster, 1, transactionalId);
    }

    private static int coordinator(Cluster cluster, int keyType, String key) {
        return cluster.brokers()
                .get(0)
                .send(new FindCoordinatorRequest().setKeyType((byte) keyType).setCoordinatorKeys(List.of(key)))
                .as(FindCoordinatorResponse.class)
                .coordinators()
                .get(0)
                .nodeId();
    }

    static String keyOf(String value) {
        return "key" + Math.floorMod(value.hashCode(), 3);
    }

    static Answer probe(Cluster cluster, int brokerId) {
        return write(cluster.broker(brokerId), "probe", 0, 1, "probe");
    }

    /** Commits an offset of the group "billing" for orders-0. */
    static void commit(Cluster cluster, long offset) {
        until(
                "the commit",
                () -> cluster.brokers().stream().anyMatch(broker -> {
                    broker.send(new FindCoordinatorRequest().setCoordinatorKeys(List.of("billing")));
                    return broker.send(KafkaRequests.commitOffset("billing", "orders", 0, offset))
                                    .error()
                            == ErrorCode.NONE;
                }));
    }

    static <T> T result(Future<T> future) {
        try {
            return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    static void until(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(PATIENCE)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }
}
