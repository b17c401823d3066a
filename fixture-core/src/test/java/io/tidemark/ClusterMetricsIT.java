package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import javax.management.AttributeNotFoundException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The ways to read metrics. That every metric changes is tested with the faults that change them. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterMetricsIT {
    private Cluster cluster;

    @BeforeAll
    void startCluster() {
        cluster = Cluster.builder().brokers(1).start();
    }

    @AfterAll
    void closeCluster() {
        cluster.close();
    }

    private static HttpResponse<String> get(URI address) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(address)
                                .timeout(Duration.ofSeconds(60))
                                .build(),
                        BodyHandlers.ofString());
    }

    @Test
    void prometheusReadsTheMetricsUntilTheClusterIsClosed() throws Exception {
        URI address;
        try (Cluster served = Cluster.builder().brokers(1).start()) {
            address = served.metrics().serve();

            HttpResponse<String> response = get(address);

            assertThat(address.getHost()).isEqualTo("127.0.0.1");
            assertThat(response.headers().firstValue("Content-Type"))
                    .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain; version=0.0.4"));
            assertThat(response.body())
                    .contains("# TYPE kafka_server_replicamanager_leadercount gauge\n")
                    .contains("\nup{instance=\"broker-1\"} 1\n", "\nup{instance=\"controller-1001\"} 1\n")
                    .contains("\nkafka_controller_kafkacontroller_activecontrollercount"
                            + "{instance=\"controller-1001\"} 1\n");
            assertThat(served.metrics().serve()).isEqualTo(address);
            int other = address.getPort() == 9404 ? 9405 : 9404;
            assertThatThrownBy(() -> served.metrics().serve(other))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("already serves them at " + address.getPort());
        }
        await("a closed port")
                .untilAsserted(() -> assertThatThrownBy(() -> get(address)).isInstanceOf(ConnectException.class));
    }

    @Test
    void beansHaveKafkasNamesAndTheCurrentValues() throws Exception {
        MBeanServer beans = cluster.metrics().beans(1);
        ObjectName leaders = new ObjectName("kafka.server:type=ReplicaManager,name=LeaderCount");
        int before = (Integer) beans.getAttribute(leaders, "Value");

        cluster.createTopic(topic -> topic.partitions(3));

        assertThat(beans.getAttribute(leaders, "Value")).isEqualTo(before + 3);
        ObjectName flushes = new ObjectName("kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs");
        assertThat(beans.getAttribute(flushes, "Count")).isInstanceOf(Long.class);
        assertThat(beans.getAttribute(flushes, "99thPercentile")).isInstanceOf(Double.class);
        assertThatThrownBy(() -> beans.getAttribute(leaders, "Count"))
                .isInstanceOf(AttributeNotFoundException.class)
                .hasMessageContaining("it has [Value]");
    }

    @Test
    void aTransactionIsLateFiveMinutesAfterTheLongestTimeout() throws Exception {
        String late = "kafka_server_replicamanager_partitionswithlatetransactionscount";
        try (Cluster own = Cluster.builder()
                .brokers(2)
                .config("transaction.max.timeout.ms", "120000")
                .topic("shop.orders", topic -> topic.replicas(0, 1, 2))
                .start()) {
            own.transactions().orphan(own.partition("shop.orders", 0), "one", "two");
            assertThat(own.metrics()).eventually().fires("sum(kafka_cluster_partition_laststableoffsetlag) == 4");
            ObjectName lag = new ObjectName(
                    "kafka.cluster:type=Partition,name=LastStableOffsetLag,topic=shop.orders,partition=0");
            assertThat(own.metrics().beans(2).getAttribute(lag, "Value")).isEqualTo(2L);

            own.clock().advance(Duration.ofMinutes(6));
            assertThat(own.metrics()).doesNotFire(late + " > 0");

            own.clock().advance(Duration.ofSeconds(61));
            assertThat(own.metrics())
                    .fires(late + "{instance=\"broker-1\"} == 1")
                    .fires("sum(" + late + ") == 1");

            own.broker(1).kill();
            assertThat(own.metrics()).fires(late + "{instance=\"broker-2\"} == 1");
        }
    }

    @Test
    void anAdvanceOfTheClockAgesOnlyTheTransactionsThatAreOpen() throws Exception {
        String late = "kafka_server_replicamanager_partitionswithlatetransactionscount > 0";
        try (Cluster own = Cluster.builder().topic("orders").start()) {
            own.clock().advance(Duration.ofMinutes(21));
            Producer<String, String> producer =
                    own.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "new")).get();
            assertThat(own.metrics()).doesNotFire(late);

            long oldMs = System.currentTimeMillis() - Duration.ofMinutes(21).toMillis();
            producer.send(new ProducerRecord<>("orders", 0, oldMs, "key", "old"))
                    .get();
            assertThat(own.metrics()).fires(late);
            producer.commitTransaction();
            assertThat(own.topic("orders")).readCommitted().eventually().hasRecords(2);

            own.transactions().orphan(own.partition("orders", 0), "one");
            assertThat(own.metrics()).doesNotFire(late);
            own.clock().advance(Duration.ofMinutes(21));
            assertThat(own.metrics()).fires(late);
        }
    }

    @Test
    void alertsFireAsTheirExpressionsSay() {
        assertThat(cluster.metrics())
                .fires("up == 1")
                .fires("sum(up) == 2")
                .fires("count by (instance) (up{instance=~\"broker.*\"}) >= 1")
                .doesNotFire("up < 1")
                .doesNotFire("max(kafka_controller_kafkacontroller_offlinepartitionscount) > 0");
    }

    @Test
    void aFailedAssertionShowsTheValues() {
        assertThatThrownBy(() -> assertThat(cluster.metrics()).fires("up{instance=~\"broker.*\"} < 1"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("not firing\n")
                .hasMessageContaining("\nup{instance=\"broker-1\"} 1\n");
        assertThatThrownBy(() -> assertThat(cluster.metrics()).doesNotFire("up{instance=\"broker-7\"} < 1"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("without any value");
    }

    @Test
    void whatCannotBeEvaluatedIsRefusedAtOnce() {
        assertThatThrownBy(() -> assertThat(cluster.metrics()).eventually().fires("kafka_consumer_lag > 0"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("There is no metric [kafka_consumer_lag]");
        assertThatThrownBy(() -> assertThat(cluster.metrics()).eventually().fires("rate(up[5m]) > 0"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("need a Prometheus server");
    }
}
