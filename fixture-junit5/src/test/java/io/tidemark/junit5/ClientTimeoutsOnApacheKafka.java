package io.tidemark.junit5;

import io.tidemark.settings.BackendType;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Shows that unchanged clients do the same when the time really passes. Takes five minutes: {@code .ci/soak real-time}. */
@Timeout(900)
@Execution(ExecutionMode.CONCURRENT)
@KafkaCluster(backend = BackendType.APACHE_KAFKA, combined = true)
class ClientTimeoutsOnApacheKafka extends ClientTimeouts {
    @Override
    void letPass(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }
}
