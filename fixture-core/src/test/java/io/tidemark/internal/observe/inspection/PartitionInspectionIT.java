package io.tidemark.internal.observe.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class PartitionInspectionIT {
    @Test
    void readingInAKnownStateTakesNoView() throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "first"))
                    .get();
            PartitionState state = cluster.partition("orders", 0).snapshot();
            ClusterNodes real = ClusterInternals.running(cluster).nodes();
            AtomicInteger views = new AtomicInteger();
            ClusterNodes counted = new ClusterNodes(
                    List::of,
                    wanted -> {
                        views.incrementAndGet();
                        return real.view();
                    },
                    Duration.ofSeconds(20),
                    (one, other) -> false);
            counted.add(real.brokers());
            PartitionInspection log = new PartitionInspection(counted, new TopicPartition("orders", 0));

            assertThat(log.readable(state, true).toList(log.budget())).hasSize(1);
            assertThat(log.lagFrom(state, 0)).isEqualTo(1);
            assertThat(log.markersOn(1, state)).isEmpty();
            assertThat(log.producers(state)).isPresent();
            assertThat(views).hasValue(0);

            assertThat(log.on(1).count()).isEqualTo(1);
            assertThat(views).hasValue(1);
        }
    }
}
