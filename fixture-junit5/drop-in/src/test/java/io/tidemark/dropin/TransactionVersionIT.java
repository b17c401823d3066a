package io.tidemark.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.kafka.KafkaContainer;

/** Flink resumes a transaction by its epoch, so it relies on the transactions of the image. */
class TransactionVersionIT {

    @ParameterizedTest
    @CsvSource({"3.9.1, 0", "4.1.0, 1"})
    void onlyKafka4RaisesTheEpochAtACommit(String version, int epoch) {
        try (KafkaContainer kafka = new KafkaContainer("apache/kafka:" + version)) {
            kafka.start();
            Cluster cluster = DropIn.clusterOf(kafka);
            var producer = cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "order"));
            producer.commitTransaction();

            assertThat((int) cluster.transaction("shop").snapshot().producerEpoch())
                    .isEqualTo(epoch);
        }
    }
}
