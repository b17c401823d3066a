package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterHabits;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.Habit;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** An application counts its orders by their offsets. That is right until another producer uses transactions. */
@WithoutHabits
class OffsetsHaveGapsIT {
    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void plainTestHidesTheBug(Producer<String, String> shop) throws Exception {
        assertThat(countAfterTwoOrders(shop)).isEqualTo(2);
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void gapsShowTheBug(Cluster cluster, Producer<String, String> shop) throws Exception {
        try (ClusterHabits habits = ClusterHabits.on(cluster, Set.of(Habit.OFFSET_GAPS))) {
            assertThat(countAfterTwoOrders(shop)).isEqualTo(3); // the application takes offsets for a count
        }
    }

    private static long countAfterTwoOrders(Producer<String, String> shop) throws Exception {
        shop.send(new ProducerRecord<>("orders", "order-1")).get();
        return shop.send(new ProducerRecord<>("orders", "order-2")).get().offset() + 1;
    }
}
