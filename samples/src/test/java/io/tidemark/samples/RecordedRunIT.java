package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.backend.Capability;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.requests.RequestFault;
import io.tidemark.settings.Habit;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application commits an order before it writes the bill. At the end of its test all is well. The recording shows the
 * instant at which a crash would have lost the order.
 */
@WithoutHabits(Habit.OFFSET_GAPS)
class RecordedRunIT {
    @Test
    @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    void orderWasCommittedBeforeItsBill(
            Cluster cluster, Chaos chaos, Producer<String, String> orders, @TempDir Path folder) throws Exception {
        cluster.require(Capability.RECORD);
        orders.send(new ProducerRecord<>("orders", "order-0")).get();
        RequestFault slowBill = chaos.requests().on("PRODUCE").topic("bills").hold();
        Instant meanwhile;
        try (OrderBilling billing = new OrderBilling(cluster.bootstrapServers(), true)) {
            slowBill.awaitTriggered(Duration.ofMinutes(1));
            meanwhile = cluster.clock().now().plusSeconds(5);
            cluster.clock().advance(Duration.ofSeconds(10));
            slowBill.heal();
            assertThat(cluster.topic("bills")).eventually().containsValues("bill for order-0");
        }

        // docs: recording
        ClusterRecording recording = ClusterRecording.save(cluster, folder.resolve("billing.zip"));

        try (Cluster opened = recording.open(Duration.between(recording.start(), meanwhile))) {
            assertThat(opened.group("billing")).eventually().hasCommitted("orders", 0, 1);
            assertThat(opened.topic("bills")).hasNoRecords(); // a crash at this instant loses the order
        }
        // docs: end
    }
}
