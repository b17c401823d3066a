package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.gallery.spring.BoundedRetryApplication;
import io.tidemark.requests.ClientFault;
import io.tidemark.spring.SpringBootPipeline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an outage whose pauses are skipped tells a short retry from a patient one, as an outage in real time does. */
@Tag("long")
class BackOffsIT {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retryOfSixSecondsLoses(boolean hasBatches) {
        assertThatThrownBy(() -> verify(3, hasBatches)).hasMessageContainingAll("BROKEN", "LOST");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retryOfFourteenSecondsHolds(boolean hasBatches) throws Exception {
        assertThat(verify(7, hasBatches).report()).contains("counted in the pauses of its back-off");
    }

    private static ExactlyOnceVerdict verify(int retries, boolean hasBatches) throws Exception {
        Pair pair = Pair.SPRING_ERROR_HANDLER;
        try (Database database = new Database();
                Cluster cluster = pair.start(Cluster.builder().brokers(1), 2)) {
            return pair.undescribed(cluster)
                    .only(ClientFault.SERVICE_OUTAGE)
                    .pipeline(
                            2,
                            SpringBootPipeline.of(
                                    BoundedRetryApplication.class,
                                    "spring.datasource.url=" + database.url(),
                                    "billing.retries=" + retries,
                                    "billing.batches=" + hasBatches))
                    .verify();
        }
    }
}
