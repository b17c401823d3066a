package io.tidemark.gallery.frameworks;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.chaos.exactlyonce.Pipeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code whenProcessed} on a job that must not bill cancelled orders. Flink assigns its partitions, and commits at checkpoints. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FlinkProcessedIT {
    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void onlyTheCorrectJobPasses(boolean hasTransactions, boolean isCorrect, @TempDir Path folder) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills")
                .start()) {
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
            producer.send(new ProducerRecord<>("orders", 0, "order-1", "book")).get();
            Pipeline.Instance instance = new Pipeline.Instance(
                    0, cluster.bootstrapServers(), "orders", "bills", "billing", cluster.clientConfig());
            TopicAssert bills = assertThat(cluster.topic("bills"))
                    .eventually(Duration.ofMinutes(2))
                    .whenProcessed("orders")
                    .readCommitted();
            try (MiniCluster flink = FlinkBilling.start(
                    instance,
                    folder,
                    hasTransactions,
                    order -> !isCorrect || !new String(order, UTF_8).equals("cancelled"))) {
                bills.hasValues("book");
                producer.send(new ProducerRecord<>("orders", 1, "order-2", "cancelled"))
                        .get();

                if (isCorrect) {
                    bills.hasValues("book");
                } else {
                    assertThatThrownBy(() -> bills.hasValues("book")).hasMessageContaining("order-2=cancelled");
                }
            }
        }
    }
}
