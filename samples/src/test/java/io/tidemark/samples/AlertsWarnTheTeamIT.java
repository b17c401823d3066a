package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The alert rules that the team's Prometheus loads are silent while all is well, and fire when they should. */
class AlertsWarnTheTeamIT {
    private static final Path RULES = Path.of("src", "test", "resources", "kafka-alerts.yml");
    private static final int ORDERS = 101;

    @Test
    @KafkaCluster(
            brokers = 3,
            topics = @Topic(name = "orders", replicationFactor = 3, config = "min.insync.replicas=3"))
    void ofALostBrokerAndOfUnbilledOrders(
            Cluster cluster,
            Chaos chaos,
            Producer<String, String> producer,
            @ClientConfig("group.id=billing") Consumer<String, String> billing)
            throws Exception {
        Map<String, String> alerts = alerts();
        billing.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
        for (String expression : alerts.values()) {
            assertThat(cluster.metrics()).eventually().doesNotFire(expression);
        }

        for (int i = 0; i < ORDERS; i++) {
            producer.send(new ProducerRecord<>("orders", "order-" + i));
        }
        producer.flush();
        assertThat(cluster.metrics()).eventually().fires(alerts.get("GroupFallsBehind"));

        // docs: alerts
        chaos.kill(3);

        assertThat(cluster.metrics())
                .eventually()
                .fires(alerts.get("BrokerDown"))
                .fires(alerts.get("PartitionsUnderReplicated"))
                .fires(alerts.get("WritesRefused"))
                .doesNotFire(alerts.get("NotOneActiveController"));
        // docs: end

        chaos.restart(3);
        assertThat(cluster.metrics())
                .eventually()
                .doesNotFire(alerts.get("BrokerDown"))
                .doesNotFire(alerts.get("PartitionsUnderReplicated"))
                .doesNotFire(alerts.get("WritesRefused"));
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void ofAHangingTransaction(Cluster cluster, Chaos chaos) throws Exception {
        Map<String, String> alerts = alerts();

        chaos.orphanTransaction(cluster.partition("orders", 0), "half of an order");
        assertThat(cluster.metrics())
                .eventually()
                .fires("kafka_cluster_partition_laststableoffsetlag{topic=\"orders\"} > 0")
                .doesNotFire(alerts.get("TransactionHangs"));

        cluster.clock().advance(Duration.ofMinutes(21));
        assertThat(cluster.metrics()).fires(alerts.get("TransactionHangs"));
    }

    @Test
    @KafkaCluster
    void otherToolsReadTheMetrics(Cluster cluster) throws Exception {
        URI address = cluster.metrics().serve();
        System.out.println(address); // http://127.0.0.1:40123/metrics
        assertThat(address).hasPath("/metrics");
        MBeanServer beans = cluster.metrics().beans(1); // those of broker 1
        ObjectName bean = new ObjectName("kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions");
        System.out.println(beans.getAttribute(bean, "Value")); // 0
    }

    /** Returns the expression of each alert by its name. */
    private static Map<String, String> alerts() throws IOException {
        Map<String, String> alerts = new LinkedHashMap<>();
        String name = "";
        for (String line : Files.readAllLines(RULES)) {
            if (line.contains("- alert: ")) {
                name = line.substring(line.indexOf(':') + 1).strip();
            } else if (line.strip().startsWith("expr: ")) {
                alerts.put(name, line.substring(line.indexOf(':') + 1).strip());
            }
        }
        return alerts;
    }
}
