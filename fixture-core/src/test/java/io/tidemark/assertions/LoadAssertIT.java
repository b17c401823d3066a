package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.RunningTests;
import io.tidemark.TopicHandle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the assertions on how the high watermark and the last stable offset move. */
class LoadAssertIT {
    private static final Duration SHORT = Duration.ofMillis(100);

    private final Cluster cluster = Cluster.builder()
            .brokers(4)
            .topic(
                    "orders",
                    topic -> topic.partitions(2)
                            .replicas(0, 1, 2)
                            .replicas(1, 3, 4)
                            .config("min.insync.replicas", "1"))
            .start();
    private final TopicHandle topic = cluster.topic("orders");
    private final PartitionHandle orders = topic.partition(0);
    private final Producer<String, String> producer =
            cluster.clients().producer(String.class, String.class, Map.of("acks", "1", "linger.ms", "0"));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void highWatermarkAdvancesOnlyWhileRecordsAreWritten() {
        send(0);
        fails(() -> assertThat(orders).eventually(SHORT).hasAdvancingHighWatermark(), "none was written");

        beside(() -> send(0), () -> {
            assertThat(orders).hasAdvancingHighWatermark();
            assertThat(topic).hasAdvancingHighWatermark();
            fails(
                    () -> assertThat(topic.partition(1)).eventually(SHORT).hasAdvancingHighWatermark(),
                    "none was written");
        });
    }

    @Test
    void busyPartitionHidesNoneThatIsStuckOrOffline() {
        cluster.links().stallReplication(2);
        send(0);

        beside(() -> send(1), () -> {
            fails(
                    () -> assertThat(topic).eventually(SHORT).hasAdvancingHighWatermark(),
                    "0 in orders-0, whose log ended at 1");
            cluster.broker(2).kill();
            assertThat(topic).hasAdvancingHighWatermark();
            cluster.broker(1).kill();
            fails(
                    () -> assertThat(topic).eventually(SHORT).hasAdvancingHighWatermark(),
                    "no leader is ready in orders-0");
        });
    }

    @Test
    void lastStableOffsetCatchesUpAlthoughATransactionIsAlwaysOpen() {
        OpenTransaction[] open = {cluster.transactions().open("a", orders, "one")};
        fails(
                () -> assertThat(topic).eventually(SHORT).hasLastStableOffsetCaughtUp(),
                "0 in orders-0, whose high watermark was 1");

        Runnable overlap = () -> {
            OpenTransaction next =
                    cluster.transactions().open(open[0].transactionalId().equals("a") ? "b" : "a", orders, "more");
            open[0].commit();
            open[0] = next;
        };
        beside(overlap, () -> {
            assertThat(orders).hasLastStableOffsetCaughtUp();
            assertThat(topic).hasLastStableOffsetCaughtUp();
            assertThat(orders).matches(same -> same.lastStableOffset() < same.highWatermark());
        });
    }

    @Test
    void newLeaderThatLearnsTheHighWatermarkLateIsNoFall() throws Exception {
        cluster.createTopic("bills", bills -> bills.replicas(0, 1, 2, 3).config("min.insync.replicas", "2"));
        PartitionHandle bills = cluster.partition("bills", 0);
        cluster.links().stallReplication(3);
        producer.send(new ProducerRecord<>("bills", "one")).get();
        assertThat(bills).hasLogEndOffset(2, 1);
        // Broker 2 has the record, and never hears that it is committed.
        cluster.links().cutOneWay(List.of(1), List.of(2));
        cluster.broker(3).kill();
        assertThat(bills).eventually().hasHighWatermark(1);

        cluster.broker(1).kill();

        assertThat(bills).eventually().hasLeader(2).hasHighWatermark(0).hasMonotonicHighWatermark();
    }

    @Test
    void fallAfterAnUncleanElectionIsFoundAfterTheOffsetsHaveRisenAgain() throws Exception {
        send(0);
        assertThat(orders).eventually().hasHighWatermark(1);
        cluster.broker(2).stop();
        send(0);
        assertThat(topic).hasMonotonicHighWatermark();
        cluster.broker(1).kill();
        fails(() -> assertThat(topic).eventually(SHORT).hasMonotonicHighWatermark(), "no leader is ready in orders-0");
        cluster.broker(2).restart();

        cluster.leadership().electUnclean("orders", 0);
        send(0);
        send(0);

        assertThat(orders).hasHighWatermark(3);
        fails(() -> assertThat(topic).hasMonotonicHighWatermark(), "2 in orders-0, and then the log of leader epoch")
                .hasMessageContaining("began with the end offset 1");
        try (AutoCloseable laterTest = RunningTests.of(cluster).begin("later")) {
            assertThat(topic).hasMonotonicHighWatermark();
        }
    }

    @Test
    void powerLossOfTheLastReplicaIsAFall() {
        PartitionHandle single = topic.partition(1);
        cluster.broker(4).stop();
        send(1);
        send(1);
        cluster.broker(3).kill();
        cluster.broker(3).restart();
        send(1);
        assertThat(single).hasMonotonicHighWatermark();

        cluster.broker(3).losePower(single, 2);
        cluster.broker(3).restart();

        fails(() -> assertThat(single).hasMonotonicHighWatermark(), "committed records were lost");
    }

    @Test
    void topicThatIsCreatedAgainHasNotFallenAndPassesOnlyWithARecord() throws Exception {
        send(0);
        assertThat(topic).hasMonotonicHighWatermark();
        cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
        assertThat(topic).eventually().doesNotExist();
        cluster.createTopic("orders", same -> {});
        fails(() -> assertThat(topic).eventually(SHORT).hasMonotonicHighWatermark(), "always 0, so it could not fall");

        cluster.transactions().open("a", orders, "one").commit();

        assertThat(topic).hasMonotonicHighWatermark();
    }

    @Test
    void refusesCallsThatWouldHaveNoEffect() {
        assertThatIllegalStateException()
                .isThrownBy(() -> assertThat(orders).throughout(SHORT).hasAdvancingHighWatermark())
                .withMessageContaining("hasNoStallLongerThan");
        assertThatIllegalStateException()
                .isThrownBy(() -> assertThat(topic).withHeader("a", "b").hasNoStallLongerThan(SHORT))
                .withMessageContaining("Remove withKey(...), withHeader");
    }

    private void send(int partition) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        producer.send(new ProducerRecord<>("orders", partition, "key", "value"), (written, error) -> {
            if (error == null) {
                sent.complete(null);
            } else {
                sent.completeExceptionally(error);
            }
        });
        sent.join();
    }

    /** Repeats a write on another thread while the checks run. */
    private static void beside(Runnable write, Runnable checks) {
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> {
                    while (!isOver.get()) {
                        write.run();
                    }
                },
                task -> new Thread(task).start());
        try {
            checks.run();
        } finally {
            isOver.set(true);
            load.join();
        }
    }

    private static AbstractThrowableAssert<?, ?> fails(Runnable assertion, String message) {
        return assertThatThrownBy(assertion::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(message);
    }
}
