package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.state.ReplicaRecord;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Broker 3 is down while a topic is deleted and created again, so its folder still has the deleted topic's records. */
@Timeout(120)
class RecreatedTopicIT {
    private Cluster cluster;

    @BeforeEach
    void recreateTheTopic() throws Exception {
        cluster = Cluster.builder()
                .brokers(3)
                .controllers(1)
                .topic("orders", topic -> topic.replicas(0, 2, 3))
                .start();
        send("old");
        send("older");
        cluster.broker(3).kill();
        assertThat(cluster.partition("orders", 0).recordsOn(3)).hasSize(2);
        cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
        cluster.createTopic("orders", topic -> topic.replicas(0, 2, 3));
        send("new");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void send(String value) throws Exception {
        try (var producer = cluster.clients().producer(String.class, String.class)) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    @Test
    void theReplicaHasNoRecordsAndNoSegments() {
        PartitionHandle orders = cluster.partition("orders", 0);

        assertThat(orders.recordsOn(2)).extracting(ReplicaRecord::valueText).containsExactly("new");
        assertThat(orders.recordsOn(3)).isEmpty();
        assertThat(orders.segments(3).snapshot()).isEmpty();
    }

    @Test
    void aRecordingWithoutALeaderHasTheNewTopic(@TempDir Path folder) {
        cluster.broker(2).kill();
        assertThat(cluster.partition("orders", 0)).eventually().hasNoLeader();

        ClusterRecording recording = ClusterRecording.save(cluster, folder.resolve("cluster.zip"));

        try (Cluster opened = recording.open(recording.length())) {
            assertThat(opened.topic("orders")).hasValues("new");
        }
    }
}
