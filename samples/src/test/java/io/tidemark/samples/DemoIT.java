package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.PageCacheReport;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The demo, which {@code mvn -q -Pdemo} runs: four faults, and what each does to the offsets of one partition. The
 * table in the README quotes its lines.
 */
@KafkaCluster(brokers = 3)
@WithoutHabits({Habit.OFFSET_GAPS, Habit.MOVING_LEADERS})
class DemoIT {
    /** Large enough for the orders to fill several pages of the page cache. */
    private static final String ORDER = "x".repeat(8_000);

    private final List<String> sent = new ArrayList<>();
    private final List<String> read = new ArrayList<>();

    private Cluster cluster;
    private Producer<String, String> producer;
    private Consumer<String, String> consumer;
    private PartitionHandle orders;
    private OffsetTable table;

    /** With {@code acks=all}, the producer would wait for the stalled follower. */
    @BeforeEach
    void createTopic(
            Cluster cluster,
            @ClientConfig("acks=1") Producer<String, String> producer,
            @ClientConfig({"group.id=billing", "isolation.level=read_committed", "enable.auto.commit=false"})
                    Consumer<String, String> consumer) {
        this.cluster = cluster;
        this.producer = producer;
        this.consumer = consumer;
        cluster.createTopic("orders", topic -> topic.partitions(1).replicationFactor(3));
        orders = cluster.partition("orders", 0);
        table = new OffsetTable("Four faults on a partition with three replicas", orders);
    }

    @Test
    void fourFaultsShowInTheOffsets(Chaos chaos) throws Exception {
        killTheLeader(chaos);
        stallAFollower(chaos);
        dropThePageCache(chaos);
        hangATransaction(chaos);
        table.print();
    }

    private void killTheLeader(Chaos chaos) throws Exception {
        table.heading("1. Kill a broker: the high watermark survives");
        send(5);
        assertThat(orders).eventually().hasLeader(1).hasHighWatermark(5);
        table.row("5 orders are written");

        chaos.kill(1);
        assertThat(orders).eventually().hasLeader(2).hasIsr(2, 3).hasHighWatermark(5);
        table.row("broker 1 is killed");

        chaos.restart(1);
        assertThat(orders).eventually().hasIsr(1, 2, 3).hasLogEndOffset(1, 5);
        table.row("broker 1 is back");
    }

    private void stallAFollower(Chaos chaos) throws Exception {
        table.heading("2. Stall a follower: the high watermark waits until it leaves the ISR");
        chaos.stallReplication(3);
        send(3);
        assertThat(orders).eventually().hasLogEndOffset(1, 8);
        assertThat(orders).hasLogEndOffset(3, 5).hasHighWatermark(5);
        table.row("broker 3 stalls; 3 more orders");

        cluster.clock().advance(Duration.ofSeconds(31));
        assertThat(orders).eventually().hasIsr(1, 2).hasHighWatermark(8);
        table.row("the clock is advanced by 31 s");

        chaos.healLinks();
        assertThat(orders).eventually().hasIsr(1, 2, 3).hasLogEndOffset(3, 8);
        table.row("broker 3 fetches again");
    }

    private void dropThePageCache(Chaos chaos) {
        table.heading("3. Drop the page cache: no offset moves, and the next read is cold");
        table.row("cached: " + orders.pageCache(2).residency().total());

        chaos.disk(2).evict("orders", 0);
        PageCacheReport cold = orders.pageCache(2).residency();
        assertThat(cold.total().residentPages()).isZero();
        assertThat(orders).hasHighWatermark(8).hasLastStableOffset(8);
        table.row("after the drop: " + cold.total());

        consumer.assign(List.of(new TopicPartition("orders", 0)));
        readAllOrders();
        PageCacheReport warm = orders.pageCache(2).residency();
        assertThat(warm.total().residentPages()).isPositive();
        table.row("after a read: " + warm.total());
        table.note(
                cold.isMeasured()
                        ? "The operating system has counted these pages of broker 2."
                        : "The real page cache cannot be dropped here, so broker 2 has simulated it.");
    }

    private void hangATransaction(Chaos chaos) throws Exception {
        table.heading("4. Hang a transaction: the last stable offset stays behind");
        OpenTransaction refund = chaos.openTransaction("refunds", orders, "refund-1");
        send(2);
        assertThat(orders).eventually().hasHighWatermark(11).hasLastStableOffset(8);
        table.row("1 open record; 2 more orders");

        refund.abort();
        assertThat(orders).eventually().hasHighWatermark(12).hasLastStableOffset(12);
        table.row("a marker aborts the transaction");

        readAllOrders();
        consumer.commitSync();
        assertThat(cluster.group("billing")).hasCommitted("orders", 0, 12);
        table.note("A consumer with read_committed has read " + read.size() + " of " + sent.size()
                + " orders, and nothing else.");
    }

    private void send(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            String key = "order-" + (sent.size() + 1);
            producer.send(new ProducerRecord<>("orders", key, ORDER)).get();
            sent.add(key);
        }
    }

    private void readAllOrders() {
        long endOffset = orders.lastStableOffset();
        await("the consumer at offset " + endOffset)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(60))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(50)).forEach(order -> read.add(order.key()));
                    return consumer.position(new TopicPartition("orders", 0)) == endOffset;
                });
        assertThat(read).isEqualTo(sent);
    }
}
