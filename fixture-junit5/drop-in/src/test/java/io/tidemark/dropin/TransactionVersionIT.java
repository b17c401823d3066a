package io.tidemark.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.kafka.KafkaContainer;

/** Flink resumes a transaction by its epoch, so it relies on the transactions of the image. */
class TransactionVersionIT {

    @ParameterizedTest
    @CsvSource({"3.9.1, 0", "4.1.0, 2"})
    void theLevelIsThatOfTheImage(String version, int level) throws Exception {
        try (KafkaContainer kafka = new KafkaContainer("apache/kafka:" + version)) {
            kafka.start();
            var range = DropIn.clusterOf(kafka)
                    .clients()
                    .admin()
                    .describeFeatures()
                    .featureMetadata()
                    .get()
                    .finalizedFeatures()
                    .get("transaction.version");

            assertThat(range == null ? 0 : (int) range.maxVersionLevel()).isEqualTo(level);
        }
    }
}
