package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.Habit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The first test of the README: a leader dies with an acknowledged record that its follower has not fetched. */
@WithoutHabits({Habit.OFFSET_GAPS, Habit.MOVING_LEADERS})
class AcksOneLosesAnOrderIT {
    // docs: front
    @Test
    @KafkaCluster(brokers = 2, topics = @Topic(name = "orders"))
    void orderIsLost(Cluster cluster, Chaos chaos, @ClientConfig("acks=1") Producer<String, String> producer)
            throws Exception {
        PartitionHandle orders = cluster.partition("orders", 0);
        chaos.stallReplication(2); // the follower
        producer.send(new ProducerRecord<>("orders", "order-1")).get();
        chaos.kill(1); // the leader
        assertThat(orders).eventually().hasLeader(2).hasLogEndOffset(2, 0); // the new leader's log is empty
    }
    // docs: end
}
