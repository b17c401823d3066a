package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * With fewer replicas in sync than {@code min.insync.replicas}, a write with acks=1 is still acknowledged. But the
 * record is committed, and visible to consumers, only when a follower is back in the ISR.
 *
 * <p>Consumers read only up to the high watermark, which does not advance while the ISR is smaller than its minimum
 * (KIP-966). With acks=all, the leader would have refused the write with NOT_ENOUGH_REPLICAS.
 */
@KafkaCluster(brokers = 2, topics = @Topic(name = "payments", replicationFactor = 2, config = "min.insync.replicas=2"))
@WithoutHabits(Habit.OFFSET_GAPS)
class AcksOneWaitsForTheFollowerIT {
    @Test
    void nobodyReadsTheRecordBelowMinInsyncReplicas(Cluster cluster, Chaos chaos, Consumer<String, String> consumer)
            throws Exception {
        Story story = new Story("A record with acks=1 waits for the follower");
        PartitionHandle payments = cluster.partition("payments", 0);
        int leader = payments.leader();
        int follower = 3 - leader;
        story.tell("Two brokers are up.", payments);

        chaos.kill(follower);
        assertThat(payments).eventually().hasIsr(leader);
        story.tell("Broker " + follower + ", the follower, is killed.", payments);

        Producer<String, String> producer = cluster.clients()
                .producer(String.class, String.class, Map.of("acks", "1", "enable.idempotence", "false"));
        producer.send(new ProducerRecord<>("payments", 0, "payment-1", "30")).get();
        assertThat(payments).hasLogEndOffset(leader, 1).hasHighWatermark(0);
        story.tell("The leader acknowledges a payment.", payments);

        consumer.assign(List.of(new TopicPartition("payments", 0)));
        assertThat(consumer.poll(Duration.ofMillis(500)).count()).isZero();
        assertThat(payments).hasHighWatermark(0);
        story.tell("Consumers cannot read it.", payments);

        chaos.restart(follower);
        assertThat(payments).eventually().hasIsr(1, 2).hasHighWatermark(1).hasLogEndOffset(follower, 1);
        story.tell("Broker " + follower + " is back.", payments);

        assertThat(readOne(consumer).key()).isEqualTo("payment-1");
        story.tell("Consumers can read the payment.").end();
    }

    private static ConsumerRecord<String, String> readOne(Consumer<String, String> consumer) {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (System.nanoTime() < deadline) {
            ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
            if (!records.isEmpty()) {
                return records.iterator().next();
            }
        }
        throw new AssertionError("No record was read within 20 seconds");
    }
}
