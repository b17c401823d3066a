package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** Tests that the metrics which real clients push to the brokers (KIP-714) can be read. */
class ClientMetricsIT {
    private static final String SENT = "org.apache.kafka.producer.record.send.total";

    private static void subscribe(Cluster cluster, String name, String... configs) throws Exception {
        try (Admin admin = cluster.clients().admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name),
                            List.of(configs).stream()
                                    .map(config -> config.split("=", 2))
                                    .map(config -> new AlterConfigOp(
                                            new ConfigEntry(config[0], config[1]), AlterConfigOp.OpType.SET))
                                    .toList()))
                    .all()
                    .get();
        }
        cluster.awaitMetadata(Duration.ofSeconds(30));
    }

    private static Producer<String, String> producer(Cluster cluster, String clientId) {
        return cluster.clients()
                .producer(String.class, String.class, Map.of("client.id", clientId, "enable.metrics.push", "true"));
    }

    @Test
    void subscribedMetricsOfAProducerAreCounted() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(2).start()) {
            subscribe(
                    cluster,
                    "sends",
                    "metrics=org.apache.kafka.producer.record",
                    "interval.ms=100",
                    "match=client_id=orders-.*");
            Producer<String, String> orders = producer(cluster, "orders-app");
            Producer<String, String> other = producer(cluster, "payments-app");

            for (int i = 0; i < 3; i++) {
                orders.send(new ProducerRecord<>("orders", "value")).get();
                other.send(new ProducerRecord<>("orders", "value")).get();
            }

            await("metrics of the producer")
                    .atMost(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(cluster.clientMetrics("orders-app")).containsEntry(SENT, 3.0));
            assertThat(cluster.clientMetrics("orders-app").keySet())
                    .allMatch(name -> name.startsWith("org.apache.kafka.producer.record"));
            assertThat(cluster.clientMetrics("payments-app")).isEmpty();
        }
    }
}
