package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.internal.nodes.connection.NodeConnection;
import io.tidemark.requests.RequestFault;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class StartingBrokerIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final int SILENCE_MS = 300;

    @Test
    void brokerAnswersItsClientsOnlyWhenItIsUnfenced() throws Exception {
        try (Cluster cluster = Cluster.builder().combined(false).topic("news").start()) {
            ClusterNode broker = cluster.broker(1);
            String address = broker.address();
            broker.stop();
            RequestFault heartbeats =
                    cluster.requests().fromNodes(1).on(ApiKey.BROKER_HEARTBEAT).hold();
            CompletableFuture<Void> restart =
                    CompletableFuture.runAsync(broker::restart, task -> new Thread(task).start());
            // A broker sends its first heartbeat when it has caught up with the metadata.
            heartbeats.awaitTriggered(LONG);

            FutureTask<MetadataResponse> patient = new FutureTask<>(() -> metadata(address, (int) LONG.toMillis()));
            new Thread(patient).start();
            try (heartbeats) {
                assertThatThrownBy(() -> metadata(address, SILENCE_MS)).isInstanceOf(SocketTimeoutException.class);
                assertThat(cluster.partition("news", 0).snapshot().leader()).isEmpty();
            }

            assertThat(patient.get().brokers()).hasSize(1);
            assertThat(restart).succeedsWithin(LONG);
        }
    }

    private static MetadataResponse metadata(String address, int timeoutMs) throws Exception {
        try (NodeConnection connection = NodeConnection.open(address, timeoutMs)) {
            return (MetadataResponse) connection.ask(ApiKey.METADATA, (short) 12, "asking", new MetadataRequest());
        }
    }
}
