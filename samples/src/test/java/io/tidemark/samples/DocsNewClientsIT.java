package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** The snippets that do not compile with kafka-clients before 3.7, which {@code .ci/compat} uses too. */
@WithoutHabits(Habit.OFFSET_GAPS)
class DocsNewClientsIT {
    @Test
    @KafkaCluster(topics = @Topic(name = "jobs"))
    void shareGroup(
            Cluster cluster,
            Chaos chaos,
            Producer<String, String> producer,
            @ClientConfig({"group.id=workers", "share.acknowledgement.mode=explicit"})
                    ShareConsumer<String, String> slow,
            @ClientConfig("group.id=workers") ShareConsumer<String, String> other)
            throws Exception {
        producer.send(new ProducerRecord<>("jobs", "resize image 7")).get();
        slow.subscribe(List.of("jobs"));
        ConsumerRecords<String, String> jobs = slow.poll(Duration.ofSeconds(60));
        assertThat(cluster.group("workers")).hasAcquired("jobs", 0, 0).hasLag(1);

        chaos.group("workers").expireLocks(); // as if the worker had held the job for longer than 30 seconds

        other.subscribe(List.of("jobs"));
        assertThat(other.poll(Duration.ofSeconds(60))).hasSize(jobs.count());
        assertThat(cluster.group("workers")).hasDeliveryCount("jobs", 0, 0, 2);
    }

    @Test
    @KafkaCluster(backend = BackendType.IN_JVM, topics = @Topic(name = "orders"))
    void clientMetrics(Cluster cluster, Admin admin) throws Exception {
        ConfigEntry interval = new ConfigEntry("interval.ms", "100");
        ConfigEntry names = new ConfigEntry("metrics", "org.apache.kafka.producer.");
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "orders"),
                        List.of(new AlterConfigOp(interval, OpType.SET), new AlterConfigOp(names, OpType.SET))))
                .all()
                .get();
        Map<String, String> settings = Map.of("client.id", "orders-app", "enable.metrics.push", "true");
        try (Producer<String, String> orders = cluster.clients().producer(String.class, String.class, settings)) {
            orders.send(new ProducerRecord<>("orders", "value")).get();
            await("the push of the metrics")
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(cluster.clientMetrics("orders-app"))
                            .containsKey("org.apache.kafka.producer.record.send.total"));
            Map<String, Double> metrics = cluster.clientMetrics("orders-app");
            System.out.println(metrics); // {org.apache.kafka.producer.record.send.total=1.0, ...}
            assertThat(metrics.keySet()).allMatch(name -> name.startsWith("org.apache.kafka.producer."));
        }
    }
}
