package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Experiments on what a log contains and when it reaches the disk. {@code docs/experiments.md} explains the numbers. */
@WithoutHabits
class LogExperimentsIT {
    private static final String FLUSHES = "kafka_log_logflushstats_logflushrateandtimems_count{instance=\"broker-1\"}";

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void twoRecordsAreABatchOf123Bytes(
            Cluster cluster, @ClientConfig("linger.ms=60000") Producer<String, String> producer) {
        // docs: batch
        long nowMs = System.currentTimeMillis();
        producer.send(new ProducerRecord<>("orders", 0, nowMs, "order-1", "{\"amt\":10,\"id\":1}"));
        producer.send(new ProducerRecord<>("orders", 0, nowMs, "order-2", "{\"amt\":20,\"id\":2}"));
        producer.flush();

        assertThat(cluster.partition("orders", 0).segments(1)).hasSize(123);
        // docs: end
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void threeTransactionsEndAt3003(
            Cluster cluster, @ClientConfig("transactional.id=three-thousand") Producer<String, String> producer) {
        PartitionHandle orders = cluster.partition("orders", 0);
        // docs: markers
        producer.initTransactions();
        for (int transaction = 0; transaction < 3; transaction++) {
            producer.beginTransaction();
            for (int order = 0; order < 1_000; order++) {
                producer.send(new ProducerRecord<>("orders", "placed"));
            }
            producer.commitTransaction();
        }

        assertThat(orders).eventually().hasHighWatermark(3_003).hasLastStableOffset(3_003);
        assertThat(orders.readCommittedRecords())
                .extracting(ReplicaRecord::offset)
                .hasSize(3_000)
                .doesNotContain(1_000L, 2_001L, 3_002L);
        // docs: end
    }

    @Test
    @KafkaCluster(
            config = "log.cleaner.backoff.ms=50",
            topics =
                    @Topic(
                            name = "prices",
                            config = {
                                "cleanup.policy=compact",
                                "segment.ms=3600000",
                                "message.timestamp.type=LogAppendTime"
                            }))
    void compactionLeaves6Of183Records(Cluster cluster, Producer<String, String> producer) {
        PartitionHandle prices = cluster.partition("prices", 0);
        // docs: compaction
        for (int price = 1; price <= 61; price++) {
            if (price == 61) {
                cluster.clock().advance(Duration.ofHours(2)); // the next record begins a new segment
            }
            for (String fruit : List.of("apple", "pear", "plum")) {
                producer.send(new ProducerRecord<>("prices", fruit, String.valueOf(price)));
            }
            producer.flush();
        }

        assertThat(prices).hasHighWatermark(183);
        assertThat(cluster.topic("prices")).eventually().hasValues("60", "60", "60", "61", "61", "61");
        assertThat(prices.committedRecords())
                .extracting(ReplicaRecord::offset)
                .containsExactly(177L, 178L, 179L, 180L, 181L, 182L);
        // docs: end
    }

    /** The metric also counts the metadata log. An idle controller and an idempotent producer would add records to it. */
    @Test
    @KafkaCluster(
            config = "metadata.max.idle.interval.ms=0",
            topics = {@Topic(name = "orders"), @Topic(name = "forced", config = "flush.messages=1")})
    void producingForcesNoSegment(
            Cluster cluster,
            @ClientConfig({"acks=all", "enable.idempotence=false", "linger.ms=0"}) Producer<String, String> producer)
            throws Exception {
        // docs: force
        assertThat(flushesFor100Records(cluster, producer, "orders")).isZero();
        assertThat(flushesFor100Records(cluster, producer, "forced")).isEqualTo(100); // flush.messages=1
        // docs: end
    }

    /** Returns the lowest count of three rounds: in the first, the metadata of the start may still be flushed. */
    private static long flushesFor100Records(Cluster cluster, Producer<String, String> producer, String topic)
            throws Exception {
        long fewest = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            double before = cluster.metrics().sum(FLUSHES);
            for (int order = 0; order < 100; order++) {
                producer.send(new ProducerRecord<>(topic, "placed")).get();
            }
            fewest = Math.min(fewest, Math.round(cluster.metrics().sum(FLUSHES) - before));
        }
        return fewest;
    }
}
