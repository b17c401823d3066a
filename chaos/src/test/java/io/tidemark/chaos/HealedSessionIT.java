package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.BrokerHeartbeatResponse;
import io.tidemark.requests.RequestObserver;
import io.tidemark.requests.RequestRule;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a fault that ends when the session of a broker has not expired yet, but will before its next heartbeat. */
@Timeout(120)
class HealedSessionIT extends ThreeBrokers {
    @Override
    Cluster.Builder configured(Cluster.Builder builder) {
        // The heartbeats after 480 and 960 ms are refused. The next one comes after 1,440 ms.
        return builder.config("broker.heartbeat.interval.ms", "480").config("broker.session.timeout.ms", "1100");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noBrokerIsFencedAfterTheHeal(boolean healsWholeCluster) throws Exception {
        PartitionHandle partition = cluster.partition(topic(), 0);
        try (Chaos chaos = Chaos.on(cluster)) {
            CountDownLatch refusals = new CountDownLatch(2);
            heartbeats(chaos.requests())
                    .when(() -> {
                        refusals.countDown();
                        return true;
                    })
                    .answer(ErrorCode.UNKNOWN_SERVER_ERROR);
            assertThat(refusals.await(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();

            if (healsWholeCluster) {
                cluster.heal();
            } else {
                chaos.heal();
            }

            int leaderEpoch = partition.leaderEpoch();
            awaitAcceptedHeartbeat();
            assertThat(partition.leaderEpoch()).isEqualTo(leaderEpoch);
        }
    }

    private void awaitAcceptedHeartbeat() throws InterruptedException {
        CountDownLatch accepted = new CountDownLatch(1);
        try (RequestObserver ignored = heartbeats(cluster.requests()).observe(message -> {
            if (message.body() instanceof BrokerHeartbeatResponse) {
                accepted.countDown();
            }
        })) {
            assertThat(accepted.await(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }

    private static RequestRule heartbeats(RequestRule requests) {
        return requests.fromNodes(1).on(ApiKey.BROKER_HEARTBEAT);
    }
}
