package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** An alert on the local time of requests names the broker whose disk is slow. */
@KafkaCluster(topics = @Topic(name = "orders"))
class SlowDiskAlertIT {
    private static final String SLOW_WRITES =
            "kafka_network_requestmetrics_localtimems{request=\"Produce\",quantile=\"0.99\"} > 250";
    private static final String SLOW_READS =
            "kafka_network_requestmetrics_localtimems{request=\"FetchConsumer\",quantile=\"0.99\"} > 250";

    @Test
    void firesForSlowWrites(Cluster cluster, Chaos chaos, Producer<String, String> producer) throws Exception {
        chaos.disk(1).slow(Duration.ofMillis(300));

        producer.send(new ProducerRecord<>("orders", "order-1")).get();

        assertThat(cluster.metrics()).fires(SLOW_WRITES);
    }

    @Test
    void firesForABackfill(
            Cluster cluster, Chaos chaos, Producer<String, String> producer, Consumer<String, String> backfill)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-1")).get();
        chaos.disk(1).evict("orders", 0).slowColdReads(Duration.ofMillis(300));

        backfill.assign(List.of(new TopicPartition("orders", 0)));
        await("the order")
                .pollInSameThread()
                .atMost(Duration.ofSeconds(30))
                .until(() -> !backfill.poll(Duration.ofMillis(100)).isEmpty());

        assertThat(cluster.metrics()).fires(SLOW_READS);
    }
}
