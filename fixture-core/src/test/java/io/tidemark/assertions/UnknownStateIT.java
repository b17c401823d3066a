package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.PartitionHandle;
import io.tidemark.clients.ShareConsumers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A state that cannot be seen never passes, and {@code throughout} waits until it can be seen again. */
@Timeout(120)
class UnknownStateIT {
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Cluster cluster = Cluster.builder()
            .brokers(2)
            .config("transaction.state.log.min.isr", "1")
            .config("share.coordinator.state.topic.min.isr", "1")
            .topic("orders", topic -> topic.replicas(0, 2))
            .topic("bills", topic -> topic.replicas(0, 1))
            .start();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void transactionMayHangInAPartitionWithoutALeaderOnlyIfItHasWrittenThere() {
        cluster.transactions()
                .open("shop", cluster.partition("orders", 0), "book")
                .commit();
        cluster.transactions()
                .open("billing", cluster.partition("bills", 0), "bill")
                .commit();
        assertThat(cluster.transaction("shop")).eventually().hasState("CompleteCommit");

        cluster.broker(2).stop();

        assertThat(cluster.transaction("billing")).eventually().isNotHanging();
        assertThatThrownBy(assertThat(cluster.transaction("shop"))::isNotHanging)
                .hasMessageContaining("still open in [orders-0]");
    }

    @Test
    @SuppressWarnings("unchecked")
    void lagOfAShareGroupIsUnknownWithoutALeader() {
        send("orders");
        try (var worker = (ShareConsumer<String, String>)
                ShareConsumers.create(cluster.clients(), String.class, String.class, Map.of("group.id", "workers"))) {
            worker.subscribe(List.of("orders"));
            assertThat(worker.poll(LONG)).hasSize(1);
            worker.commitSync();
        }
        send("orders");
        assertThat(cluster.group("workers")).hasLag(1);

        cluster.broker(2).stop();

        assertThatThrownBy(assertThat(cluster.group("workers")).eventually(SHORT)::hasNoLag)
                .hasMessageContaining("unknown");
    }

    @Test
    void clusterWithoutARunningNodeIsNotQuiet() {
        List.of(1, 2, 1001).forEach(id -> cluster.node(id).kill());

        assertThatThrownBy(assertThat(cluster)::isQuiet).hasMessageContaining("no node answers");
    }

    @Test
    void throughoutWaitsWhileTheCoordinatorMoves() {
        GroupHandle billing = groupWithLag();
        PartitionHandle stored = cluster.groups().coordinatorPartition("billing");

        CompletableFuture<Void> moves = CompletableFuture.runAsync(() -> {
            for (int move = 0; move < 10; move++) {
                cluster.leadership()
                        .elect(
                                stored.topic(),
                                stored.partition(),
                                stored.followers().get(0));
            }
        });
        do {
            assertThat(billing).throughout(SHORT).hasLag(1).hasState("Empty");
            assertThatThrownBy(assertThat(cluster)::isQuiet).isInstanceOf(AssertionError.class);
            assertThatThrownBy(assertThat(billing)::doesNotExist).isInstanceOf(AssertionError.class);
        } while (!moves.isDone());
        assertThat(moves).isCompleted();
    }

    @Test
    void throughoutWaitsForAnAssertionInALambdaAndFailsIfItsStateStaysUnknown() {
        GroupHandle billing = groupWithLag();
        cluster.broker(2).stop();
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> assertThat(billing)
                        .waiting(new Throughout(SHORT, SHORT, SHORT, false))
                        .hasLag(1))
                .hasMessageContaining("unknown");
        assertThat(cluster).throughout(SHORT).satisfies(same -> {
            if (runs.incrementAndGet() == 2) {
                cluster.heal();
            }
            assertThat(billing).hasLag(1);
        });
    }

    private GroupHandle groupWithLag() {
        send("orders");
        try (Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("group.id", "billing"))) {
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
        }
        return cluster.group("billing");
    }

    private void send(String topic) {
        assertThat(cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>(topic, "book")))
                .succeedsWithin(LONG);
    }
}
