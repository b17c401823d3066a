package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The slow disk of a leader harms its healthy followers, and the producers that use acks=1. */
class SlowLeaderDiskIT {

    /** The incident of KIP-501: the followers fetch in time, but the leader does not answer them. */
    @Test
    @KafkaCluster(
            brokers = 3,
            config = "replica.lag.time.max.ms=1000",
            topics = @Topic(name = "orders", replicas = "1,2,3"))
    void slowReadsDropHealthyFollowers(
            Cluster cluster,
            Chaos chaos,
            @ClientConfig({"acks=1", "enable.idempotence=false"}) Producer<String, String> producer)
            throws Exception {
        chaos.disk(1).slowReads(Duration.ofMinutes(10));
        producer.send(new ProducerRecord<>("orders", "order-1")).get();
        assertThat(cluster.partition("orders", 0)).eventually().hasLeader(1).hasIsr(1);

        chaos.heal();
        assertThat(cluster.partition("orders", 0)).hasIsr(1, 2, 3).hasLogEndOffset(3, 1);
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders", replicas = "1,2,3"))
    void aHungWriteIsAcknowledgedAndLost(
            Cluster cluster,
            Chaos chaos,
            @ClientConfig({"acks=1", "enable.idempotence=false"}) Producer<String, String> producer)
            throws Exception {
        chaos.disk(1).slow(Duration.ofMinutes(10));
        Future<?> write = producer.send(new ProducerRecord<>("orders", "lost"));
        await("the append hangs")
                .atMost(Duration.ofSeconds(30))
                .until(() -> cluster.broker(1).disk().triggerCount() > 0);

        chaos.leadership().elect("orders", 0, 2);
        chaos.heal();

        write.get();
        producer.send(new ProducerRecord<>("orders", "kept")).get();
        assertThat(cluster.topic("orders")).hasValues("kept");
    }
}
