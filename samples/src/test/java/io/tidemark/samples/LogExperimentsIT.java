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

/**
 * Experiments on what a log contains and when it reaches the disk. To learn from one, change a line, predict the
 * result, and run it again. {@code docs/recipes.md} has the command.
 */
@WithoutHabits
class LogExperimentsIT {
    private static final String FLUSHES = "kafka_log_logflushstats_logflushrateandtimems_count{instance=\"broker-1\"}";

    /**
     * How much space does a record take? Kafka stores and sends records in batches. This producer has a long
     * {@code linger.ms}, so it puts both records into one batch.
     *
     * <p>The header of the batch takes 61 bytes, with its base offset, checksum, timestamps, producer id and more. Each
     * record takes 7 bytes for its key, 17 for its value, and 7 for its other fields: length, attributes, timestamp
     * delta, offset delta, key length, value length and number of headers. If you flush after each record, the log has
     * two batches with a header each, and takes 184 bytes.
     */
    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void twoRecordsAreABatchOf123Bytes(
            Cluster cluster, @ClientConfig("linger.ms=60000") Producer<String, String> producer) {
        long nowMs = System.currentTimeMillis();
        producer.send(new ProducerRecord<>("orders", 0, nowMs, "order-1", "{\"amt\":10,\"id\":1}"));
        producer.send(new ProducerRecord<>("orders", 0, nowMs, "order-2", "{\"amt\":20,\"id\":2}"));
        producer.flush();

        assertThat(cluster.partition("orders", 0).segments(1)).hasSize(123);
    }

    /**
     * Can you count records by subtracting two offsets? Each commit or abort appends a marker to the partitions of the
     * transaction. A marker takes up an offset, but {@code poll} never returns it. So 3,000 records in three
     * transactions end at offset 3,003.
     */
    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void threeTransactionsEndAt3003(
            Cluster cluster, @ClientConfig("transactional.id=three-thousand") Producer<String, String> producer) {
        PartitionHandle orders = cluster.partition("orders", 0);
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
    }

    /**
     * Does compaction leave exactly one record for each key? The test writes 61 prices for each of three keys, and the
     * last price of each key goes to a new segment.
     *
     * <p>Six records remain, not three, because the log cleaner never reads the active segment. It keeps the last price
     * of each key in the closed segment, and does not know that there are newer ones. So a consumer of a compacted
     * topic must expect to see a key more than once. The remaining records keep their offsets.
     */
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
    }

    /**
     * Is a record on disk when it is acknowledged with {@code acks=all}? Kafka's metric {@code LogFlushRateAndTimeMs}
     * counts how often a broker has forced a log to disk with {@code fsync}. With the default configs, 100 records
     * never force the log. {@code acks=all} only means that all replicas in the ISR have the record in their page
     * cache, because Kafka relies on replication for durability.
     *
     * <p>The metric also counts the metadata log. An idle controller and an idempotent producer would add records to
     * that log, so the test turns both off.
     */
    @Test
    @KafkaCluster(
            config = "metadata.max.idle.interval.ms=0",
            topics = {@Topic(name = "orders"), @Topic(name = "forced", config = "flush.messages=1")})
    void producingForcesNoSegment(
            Cluster cluster,
            @ClientConfig({"acks=all", "enable.idempotence=false", "linger.ms=0"}) Producer<String, String> producer)
            throws Exception {
        assertThat(flushesFor100Records(cluster, producer, "orders")).isZero();
        assertThat(flushesFor100Records(cluster, producer, "forced")).isEqualTo(100); // flush.messages=1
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
