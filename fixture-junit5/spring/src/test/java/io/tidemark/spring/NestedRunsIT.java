package io.tidemark.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.junit5.ClientClock;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.SpringBootTest;

/** A test that runs in another class loader gets a new application and new clusters each time. */
@Tag("slow")
@Timeout(300)
@SpringBootTest
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills"), @Topic(name = "of-nested-runs")})
class NestedRunsIT {
    @ClientClock
    @RepeatedTest(2)
    void applicationWritesWithTheAdvancedTime(Cluster cluster, Producer<String, String> producer) throws Exception {
        assertThat(cluster.topic("bills")).hasNoRecords();
        producer.send(new ProducerRecord<>("orders", "early", "early")).get();
        assertThat(cluster.topic("bills")).eventually(Duration.ofMinutes(1)).hasRecords(1);
        assertThat(cluster).eventually().isQuiet();

        cluster.clock().withClients().advance(Duration.ofMinutes(5));

        producer.send(new ProducerRecord<>("orders", "late", "late")).get();
        assertThat(cluster.topic("bills")).eventually().hasRecords(2);
        List<ReplicaRecord> bills = cluster.topic("bills").committedRecords();
        assertThat(bills.get(1).timestampMs() - bills.get(0).timestampMs()).isGreaterThanOrEqualTo(300_000);
    }
}
