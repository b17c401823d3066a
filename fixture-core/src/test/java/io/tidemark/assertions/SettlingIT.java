package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.GroupHandle;
import io.tidemark.LinkFault;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.TopicHandle;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A read sees all that was acknowledged before it, and does not wait for what a fault holds back. */
@Timeout(120)
class SettlingIT {
    /** Keeps work under way for longer than a read takes. */
    private static final Duration BRIEFLY = Duration.ofMillis(60);

    private final Cluster cluster = Cluster.builder().brokers(3).start();
    private final PartitionHandle orders = partition("orders");
    private final TopicHandle topic = cluster.topic("orders");

    @AfterEach
    void noWaitWasGivenUp() {
        try (cluster) {
            assertThat(cluster.timeline()).noneMatch(event -> event.toString().contains("had not settled"));
        }
    }

    private PartitionHandle partition(String name) {
        cluster.createTopic(name, spec -> spec.replicas(0, 1, 2, 3).config("min.insync.replicas", "2"));
        return cluster.partition(name, 0);
    }

    private void send(String acks, String... values) throws Exception {
        try (Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("acks", acks))) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("orders", value)).get();
            }
        }
    }

    private void delay(ApiKey api) {
        cluster.requests().on(api).fromNodes().toBroker(1, 2, 3).delay(BRIEFLY);
    }

    /** Broker 2, the next leader, has the records and gets no further answer before they are committed. */
    private void commitUnknownToTheNextLeader() throws Exception {
        LinkFault last = cluster.links().stallReplication(3);
        send("1", "a", "a");
        Wait.upTo(20_000, "a fetch of broker 2")
                .until(() -> orders.snapshot()
                                .replica(1)
                                .log()
                                .followerLogEndOffsets()
                                .getOrDefault(2, 2L)
                        == 2);
        cluster.links().cutOneWay(List.of(1), List.of(2));
        last.heal();
        assertThat(orders).eventually().hasHighWatermark(2);
        assertThat(orders.snapshot().replica(2).log().highWatermark()).isZero();
    }

    private static void assertDuplicate(TopicAssert records) {
        assertThatThrownBy(records::hasNoDuplicateValues).hasMessageContaining("more than once: [a]");
    }

    @Test
    void markersSettleBesideUnrelatedFaults() {
        cluster.transactions().open("stays-open", partition("other"), "x");
        cluster.requests().replicationOf(2, 3).topic("other").stall();
        cluster.transactions().orphan(cluster.partition("other", 0), "y");
        cluster.broker(3).kill();
        delay(ApiKey.WRITE_TXN_MARKERS);

        cluster.transactions().open("shop", orders, "a", "a").commit();
        assertDuplicate(assertThat(topic).readCommitted());
    }

    @Test
    void everyReaderSeesADecidedTransaction() {
        delay(ApiKey.WRITE_TXN_MARKERS);
        List<Runnable> readers = List.of(
                () -> assertThat(orders.lastStableOffset()).isEqualTo(2),
                () -> assertThat(orders.readCommittedRecords()).hasSize(2),
                () -> assertThat(topic).readCommitted().hasRecords(3),
                () -> assertThat(orders).hasNoOpenTransactions(),
                () -> assertThat(cluster.transaction("shop")).hasState("CompleteCommit"),
                () -> assertThat(cluster).isQuiet());
        for (Runnable reader : readers) {
            cluster.transactions().open("shop", orders, "a").commit();
            reader.run();
        }
    }

    @Test
    void offsetsOfATransactionAreSeenAlsoOnANewCoordinator() throws Exception {
        send("all", "a", "b");
        delay(ApiKey.WRITE_TXN_MARKERS);
        cluster.transactions()
                .open("shop", partition("bills"), "bill")
                .sendOffset("billing", orders, 2)
                .commit();
        GroupHandle billing = cluster.group("billing");
        assertThat(billing).hasCommitted("orders", 0, 2).hasNoLag();

        cluster.broker(billing.snapshot().coordinator()).kill();
        assertThat(billing).hasCommitted("orders", 0, 2).hasNoLag();

        cluster.brokers().stream()
                .filter(broker -> broker.state() == NodeState.RUNNING)
                .forEach(ClusterNode::kill);
        assertThatThrownBy(assertThat(billing)::doesNotExist).hasMessageContaining("its coordinator is down");
    }

    @Test
    void recordsThatOnlyTheLeaderAcknowledgedAreSeen() throws Exception {
        delay(ApiKey.FETCH);
        send("1", "a", "a");
        assertDuplicate(assertThat(topic));
    }

    @Test
    void theHighWatermarkOfANewLeaderSettles() throws Exception {
        commitUnknownToTheNextLeader();
        delay(ApiKey.FETCH);
        cluster.broker(1).kill();
        assertThat(orders).hasHighWatermark(2);
    }

    @Test
    void committedRecordsAreSeenAboveTheHeldWatermarkOfANewLeader() throws Exception {
        commitUnknownToTheNextLeader();
        cluster.links().stallReplication(3);
        cluster.broker(1).kill();
        send("1", "not committed");

        assertThat(topic).hasValues("a", "a").readCommitted().hasValues("a", "a");
        assertThat(orders.committedRecords()).hasSize(2);
    }

    @Test
    void heldRecordsAreNotAwaitedButTheHealthyFollowerIs() throws Exception {
        cluster.links().stallReplication(3);
        delay(ApiKey.FETCH);
        send("1", "a", "b");
        assertThat(orders).hasLogEndOffset(2, 2).hasHighWatermark(0);

        cluster.broker(1).kill();
        assertThat(topic).hasNoRecords();
    }

    @Test
    void recordsUnderTheMinimumIsrAreNotAwaited() throws Exception {
        cluster.broker(2).kill();
        cluster.broker(3).kill();
        send("1", "a");
        assertThat(topic).hasNoRecords();
    }

    @Test
    void heldMarkersAreNotAwaitedUntilTheyAreReleased() {
        OpenTransaction open = cluster.transactions().open("shop", orders, "a");
        LinkFault held =
                cluster.transactions().holdMarkers(cluster.transaction("shop").coordinator());
        open.commit();
        assertThat(topic).readCommitted().hasNoRecords();
        assertThat(cluster.transaction("shop")).hasState("PrepareCommit");

        held.heal();
        assertThat(topic).readCommitted().hasValues("a");
    }

    @Test
    void aReadEndsWhileAnApplicationKeepsWriting() throws Exception {
        delay(ApiKey.FETCH);
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class, Map.of("acks", "1"));
        producer.send(new ProducerRecord<>("orders", "first")).get();
        CompletableFuture<Long> read = CompletableFuture.supplyAsync(orders::highWatermark);
        while (!read.isDone()) {
            producer.send(new ProducerRecord<>("orders", "more")).get();
        }
        assertThat(read.get()).isPositive();
    }

    @Test
    void hangingTransactionsSurviveTheirLeader() {
        delay(ApiKey.FETCH);
        cluster.transactions().open("hung", orders, "a");
        cluster.transactions().orphan(orders, "b");
        cluster.transactions().orphan(orders, "c");
        cluster.broker(1).kill();
        assertThat(orders)
                .hasHighWatermark(3)
                .hasLastStableOffset(0)
                .hasOpenTransactions(3)
                .hasOrphanTransactions(2);
    }
}
