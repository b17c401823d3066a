package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterMetrics;
import io.tidemark.ClusterNode;
import io.tidemark.backend.Capability;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.internal.observe.metrics.ServedMetric;
import io.tidemark.settings.BackendType;
import io.tidemark.state.MetricSample;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * One script that changes every metric, with the same results on every backend. A metric whose value never changes would
 * be useless in an alert.
 */
@Timeout(300)
abstract class AnyMetrics {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int SESSION_SLOTS = 8;
    private static final int PARTITIONS = 8;
    private static final int MOST_ROUNDS = 10;
    private static final String ISR_SHRINKS = "kafka_server_replicamanager_isrshrinks_total";
    private static final String ISR_EXPANDS = "kafka_server_replicamanager_isrexpands_total";
    private static final String UNDER_REPLICATED = "kafka_server_replicamanager_underreplicatedpartitions";

    private final Map<String, Double> first = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();
    private Cluster cluster;

    abstract BackendType backend();

    /** Reads all metrics, and notes those of which a value has changed. */
    private void look() {
        for (MetricSample sample : cluster.metrics().samples()) {
            Double before = first.putIfAbsent(sample.name() + sample.labels(), sample.value());
            if (before != null && before != sample.value()) {
                changed.add(sample.name());
            }
        }
    }

    @Test
    void oneScriptChangesEveryMetric() throws Exception {
        try (Cluster started = Cluster.builder()
                        .backend(backend())
                        .brokers(3)
                        .controllers(3)
                        .combined(true)
                        .config("replica.lag.time.max.ms", "1500")
                        .config("max.incremental.fetch.session.cache.slots", String.valueOf(SESSION_SLOTS))
                        .start();
                Chaos chaos = Chaos.on(started)) {
            cluster = started;
            look();
            int victim = cluster.controller().id();
            int leader = victim % 3 + 1;
            createTopics(leader, victim);
            openFetchSessions(cluster.broker(leader));
            if (backend().create().capabilities().contains(Capability.DISK_FAULTS)) {
                cluster.broker(leader).disk().slow(Duration.ofMillis(5));
            }
            work();
            stallReplication(chaos, victim);
            killAndRestart(chaos, victim);
            leaveTransactionsOpen();
        }
        assertThat(changed).containsExactlyInAnyOrderElementsOf(ServedMetric.names());
    }

    private void createTopics(int leader, int victim) {
        cluster.createTopic("orders", topic -> {
            topic.config("min.insync.replicas", "2").config("flush.messages", "1");
            for (int partition = 0; partition < PARTITIONS; partition++) {
                topic.replicas(partition, leader, victim);
            }
        });
        cluster.createTopic("moved", topic -> topic.replicas(0, victim, leader));
        cluster.createTopic("alone", topic -> topic.replicas(0, victim));
        look();
    }

    /**
     * Makes followers leave ISRs and return, until a change is counted. Apache Kafka does not count those of which its
     * leader learns from the metadata before the controller has answered it.
     */
    private void stallReplication(Chaos chaos, int victim) throws Exception {
        ClusterMetrics metrics = cluster.metrics();
        for (int round = 0; metrics.sum(ISR_SHRINKS) == 0 || metrics.sum(ISR_EXPANDS) == 0; round++) {
            assertThat(round).as("rounds in which no change was counted").isLessThan(MOST_ROUNDS);
            chaos.stallReplication(victim);
            for (int partition = 0; partition < PARTITIONS; partition++) {
                produce(partition, 1);
            }
            assertThat(metrics).eventually(SOON).fires(UNDER_REPLICATED + " >= " + PARTITIONS);
            chaos.heal();
            assertThat(metrics).eventually(SOON).doesNotFire(UNDER_REPLICATED + " > 0");
        }
        look();
    }

    private void killAndRestart(Chaos chaos, int victim) {
        chaos.kill(victim);
        assertThat(cluster.metrics())
                .eventually(SOON)
                .fires("up < 1")
                .fires("kafka_server_replicamanager_underminisrpartitioncount > 0")
                .fires("kafka_controller_kafkacontroller_offlinepartitionscount > 0")
                .fires("kafka_controller_kafkacontroller_fencedbrokercount > 0")
                .fires("sum(kafka_controller_kafkacontroller_activecontrollercount) == 1");
        look();
        chaos.heal();
        assertThat(cluster.metrics())
                .eventually(SOON)
                .doesNotFire("up < 1")
                .doesNotFire("kafka_controller_kafkacontroller_offlinepartitionscount > 0")
                .fires("kafka_server_fetchsessioncache_incrementalfetchsessionevictions_total > 0");
        look();
    }

    /** The timestamps of its records make a transaction late, so no clock has to be advanced. */
    private void leaveTransactionsOpen() throws Exception {
        String late = "sum(kafka_server_replicamanager_partitionswithlatetransactionscount)";
        String lag = "kafka_cluster_partition_laststableoffsetlag{topic=\"orders\",partition=\"1\"}";
        try (Producer<String, String> first = inTransaction("first");
                Producer<String, String> second = inTransaction("second")) {
            sendOld(first, Duration.ofMinutes(16));
            sendOld(second, Duration.ofMinutes(21));
            // Both replicas have a lag, and only the earliest transaction counts.
            assertThat(cluster.metrics()).eventually(SOON).fires("sum(" + lag + ") == 4");
            assertThat(cluster.metrics()).fires(late + " == 0");

            sendOld(first, Duration.ofMinutes(21));
            assertThat(cluster.metrics()).eventually(SOON).fires("sum(" + lag + ") == 6");
            assertThat(cluster.metrics()).fires(late + " == 1");
            look();

            first.abortTransaction();
            second.commitTransaction();
            assertThat(cluster.metrics()).eventually(SOON).fires(late + " == 0").doesNotFire(lag + " > 0");
        }
    }

    private Producer<String, String> inTransaction(String id) {
        Producer<String, String> producer = cluster.clients()
                .producer(
                        String.class, String.class, Map.of("transactional.id", id, "transaction.timeout.ms", 300_000));
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private static void sendOld(Producer<String, String> producer, Duration age) throws Exception {
        producer.send(new ProducerRecord<>("orders", 1, System.currentTimeMillis() - age.toMillis(), "key", "value"))
                .get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    /** Fills the cache of fetch sessions, so that a follower has to evict one when it starts again. */
    private void openFetchSessions(ClusterNode broker) {
        for (int i = 0; i < 10 * SESSION_SLOTS; i++) {
            FetchRequest.FetchTopic orders = new FetchRequest.FetchTopic()
                    .setTopic("orders")
                    .setPartitions(List.of(new FetchRequest.FetchPartition().setPartitionMaxBytes(1)));
            broker.send(new FetchRequest().setSessionEpoch(0).setMaxBytes(1).setTopics(List.of(orders)));
        }
    }

    private void produce(int partition, int records) throws Exception {
        try (Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("acks", "1"))) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>("orders", partition, "key", "value"))
                        .get(SOON.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    private void work() throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        produce(0, 3);
        try (Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("group.id", "billing"))) {
            consumer.assign(List.of(orders));
            consumer.seek(orders, 0);
            Awaitility.await("records")
                    .atMost(SOON)
                    .until(() -> consumer.poll(Duration.ofMillis(100)).count() > 0);
            consumer.commitSync(Map.of(orders, new OffsetAndMetadata(1)));
            assertThat(cluster.metrics())
                    .eventually(SOON)
                    .fires("sum(kafka_server_brokertopicmetrics_messagesin_total{topic=\"orders\"}) == 3")
                    .fires(
                            "sum(kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"}) == 2")
                    .fires("kafka_server_brokertopicmetrics_bytesout_total{topic=\"orders\"} > 0");
            look();
            consumer.commitSync(Map.of(orders, new OffsetAndMetadata(3)));
        }
    }
}
