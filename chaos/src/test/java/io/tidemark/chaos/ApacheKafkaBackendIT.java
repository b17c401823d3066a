package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.settings.BackendType;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("backends")
class ApacheKafkaBackendIT extends AnyBackend {
    @Override
    BackendType backend() {
        return BackendType.APACHE_KAFKA;
    }

    @Test
    void aBrokerStartsWhileHeartbeatsTakeMostOfTheirInterval() {
        String topic = topic();
        int broker = cluster.controller().id() % 3 + 1;
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.kill(broker);
            chaos.requests().fromNodes(broker).on(ApiKey.BROKER_HEARTBEAT).delay(Duration.ofMillis(600));

            chaos.restart(broker);

            assertThat(cluster.partition(topic, 0)).eventually().hasFullIsr();
        }
    }
}
