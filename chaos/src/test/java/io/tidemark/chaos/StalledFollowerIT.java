package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.PartitionHandle;
import io.tidemark.requests.RequestFault;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a stalled follower still does, although the leader does not see all its fetches. {@link AnyBackend} has the rest. */
@Timeout(120)
class StalledFollowerIT extends ThreeBrokers {
    @Test
    void aFollowerThatStartsUnderAStallStaysOutOnlyIfItLacksARecord() {
        BelowMinIsr lacking = new BelowMinIsr(cluster);
        BelowMinIsr complete = new BelowMinIsr(cluster);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.stop(3);
            lacking.append();
            RequestFault stall = chaos.replicationOf(3).topic(lacking.topic).stall();
            chaos.replicationOf(3).topic(complete.topic).stall();

            chaos.restart(3);

            complete.assertHealed(1);
            lacking.assertStaysAt(stall, 1, 2);
        }
        lacking.assertHealed(2);
    }

    @Test
    void theLowestOfTwoStallsCounts() {
        BelowMinIsr orders = new BelowMinIsr(cluster);
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.stop(3);
            orders.append();
            chaos.replicationOf(3).topic(orders.topic).stallAt(100);
            RequestFault stall = chaos.replicationOf(3).topic(orders.topic).stall();

            chaos.restart(3);

            orders.assertStaysAt(stall, 1, 2);
        }
    }

    @Test
    void aStalledFollowerDeletesRecords() throws Exception {
        BelowMinIsr orders = new BelowMinIsr(cluster);
        try (Chaos chaos = Chaos.on(cluster);
                Admin admin = cluster.clients().admin()) {
            RequestFault stall = chaos.replicationOf(3).topic(orders.topic).stall();
            orders.append();
            stall.awaitTriggered(3, SOON);

            TopicPartition partition = new TopicPartition(orders.topic, 0);
            long lowWatermark = admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                    .lowWatermarks()
                    .get(partition)
                    .get()
                    .lowWatermark();

            assertThat(lowWatermark).isEqualTo(1);
            assertThat(orders.partition).hasLogEndOffset(3, 1);
        }
    }

    @Test
    void aStalledFollowerTruncatesALogThatHasDiverged() throws Exception {
        String topic = topic();
        PartitionHandle partition = cluster.partition(topic, 0);
        Map<String, String> alone = Map.of("acks", "1", "enable.idempotence", "false");
        try (Chaos chaos = Chaos.on(cluster);
                Producer<String, String> producer = cluster.clients().producer(String.class, String.class, alone)) {
            done(send(producer, topic));
            assertThat(partition).eventually().hasHighWatermark(1);
            RequestFault held =
                    chaos.requests().replicationOf(2, 3).topic(topic).stall();
            done(send(producer, topic));
            chaos.kill(1);
            held.heal();
            done(send(producer, topic));
            // The high watermark stands exactly at the end of the diverged log.
            assertThat(partition).eventually(SOON).hasHighWatermark(2);
            chaos.holdHighWatermark(topic, 0);
            done(send(producer, topic));

            chaos.restart(1);

            assertThat(partition).eventually(SOON).hasLogEndOffset(1, 1);
        }
        assertThat(partition).hasHighWatermark(3).hasIdenticalReplicas();
    }
}
