package io.tidemark.chaos.schedule;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.chaos.Chaos;
import io.tidemark.requests.KafkaRequests;
import io.tidemark.state.NodeState;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** One row of the contract on a cluster with the topic "orders", whose two partitions broker 1 leads. */
record FaultTrial(Cluster cluster, Chaos chaos) {
    static final Duration SOON = Duration.ofSeconds(60);

    /** Plays steps in the words of a schedule, separated by semicolons, and heals nothing. */
    void play(String steps) {
        for (String step : steps.split("; ", -1)) {
            FaultText text = FaultText.parse(step);
            List<String> words = text.words();
            FaultType.ofText(words.get(0)).act(new ActionContext(cluster, chaos, words.subList(1, words.size())));
            if (text.isMaybe()) {
                chaos.maybe();
            }
        }
    }

    PartitionHandle orders() {
        return cluster.partition("orders", 0);
    }

    /** Sends one record with acks=1, without the retries with which a client would hide a late fault. */
    ErrorCode write(int brokerId, String value) {
        return cluster.broker(brokerId)
                .send(produce(0, value).setAcks((short) 1))
                .error();
    }

    static ProduceRequest produce(int partition, String value) {
        return KafkaRequests.produce("orders", partition, -1, -1, -1, value);
    }

    void commit(String value) {
        assertThat(cluster.broker(orders().leader()).send(produce(0, value)).error())
                .isEqualTo(ErrorCode.NONE);
    }

    List<String> valuesOn(int brokerId) {
        return orders().recordsOn(brokerId).stream()
                .map(ReplicaRecord::valueText)
                .toList();
    }

    void isIn(int nodeId, NodeState state) {
        assertThat(cluster.node(nodeId).state()).isEqualTo(state);
    }

    void leads(int brokerId) {
        assertThat(write(brokerId, "next")).isEqualTo(ErrorCode.NONE);
        assertThat(orders()).hasLeader(brokerId);
    }

    void givesNoAnswer() {
        assertThatThrownBy(() -> write(1, "next")).hasMessageContaining("gave no answer");
    }

    void leaderIsReplaced() {
        leads(2);
        assertThat(orders()).hasIsr(2, 3);
        givesNoAnswer();
    }

    void leaderHasSteppedDown() {
        assertThat(write(1, "refused")).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        leads(orders().leader());
    }

    /** The fetch of broker 3 shows that broker 2 has had the time for its own. */
    void onlyBroker3Replicates() {
        leads(1);
        assertThat(orders()).eventually().hasLogEndOffset(3, 2);
        assertThat(valuesOn(2)).doesNotContain("next");
    }

    void awaitTriggered() {
        until("the fault", () -> chaos.declared().get(0).triggerCount() > 0);
    }

    /** Checks that a write is not answered before the heal, and returns how it ends then. */
    CompletableFuture<ErrorCode> writeWaits(String... valuesOfLeader) {
        CompletableFuture<ErrorCode> answer =
                CompletableFuture.supplyAsync(() -> write(1, "next"), task -> new Thread(task).start());
        until("the write", () -> chaos.declared().get(0).toString().contains("PRODUCE v"));
        assertThat(answer).isNotDone();
        assertThat(valuesOn(1)).containsExactly(valuesOfLeader);
        chaos.heal();
        return answer;
    }

    /** Returns how far the timestamp that a broker gives a record is ahead of the system's time. */
    Duration clockAhead() {
        ProduceResponse answer =
                cluster.broker(orders().leader()).send(produce(0, "next")).as(ProduceResponse.class);
        return Duration.ofMillis(
                answer.responses().get(0).partitionResponses().get(0).logAppendTimeMs() - System.currentTimeMillis());
    }

    /** Returns the value of the first record, which a new consumer reads. */
    String consume() {
        try (Consumer<String, String> consumer = consumer()) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            return consumer.poll(SOON).iterator().next().value();
        }
    }

    Consumer<String, String> consumer() {
        return cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "group.id",
                                "billing",
                                "group.protocol",
                                "classic",
                                "enable.auto.commit",
                                "false",
                                "heartbeat.interval.ms",
                                "50",
                                "fetch.max.wait.ms",
                                "20"));
    }

    /** What holds after every heal. Nothing here waits. */
    void isHealed() {
        cluster.nodes().forEach(node -> isIn(node.id(), NodeState.RUNNING));
        assertThat(orders()).hasFullIsr().hasIdenticalReplicas();
        List<String> values = valuesOn(orders().leader());
        assertThat(values).startsWith("before");
        assertThat(orders().committedRecords()).hasSameSizeAs(values);
        commit("healed");
    }

    static void until(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(SOON)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }
}
