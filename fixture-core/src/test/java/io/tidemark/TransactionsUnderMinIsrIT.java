package io.tidemark;

import static org.awaitility.Awaitility.await;

import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.internal.lifecycle.transactions.TransactionRequests;
import io.tidemark.internal.nodes.node.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A transaction coordinator answers with an error at once while its log has too few in-sync replicas, and works again
 * when it has enough.
 */
@Timeout(120)
class TransactionsUnderMinIsrIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long LIMIT_MS = 20_000;

    @Test
    void coordinatorWithoutItsReplicasIsNotAvailableAtOnce() {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .config("request.timeout.ms", "600000")
                .config("broker.session.timeout.ms", "3000")
                .start()) {
            TransactionRequests requests = new TransactionRequests(cluster.members());
            int coordinator = requests.coordinator("payments");
            await("it is available").atMost(PATIENCE).until(() -> init(cluster, coordinator) == ErrorCode.NONE);
            List<ClusterNode> others = cluster.brokers().stream()
                    .filter(broker -> broker.id() != coordinator)
                    .toList();

            others.forEach(ClusterNode::kill);
            await("the coordinator is alone in the ISR").atMost(PATIENCE).until(() -> isAlone(cluster, coordinator));
            // The controller changes the ISR first; the coordinator learns of it with the metadata.
            await("the coordinator is not available")
                    .atMost(PATIENCE)
                    .until(() -> init(cluster, coordinator) == ErrorCode.COORDINATOR_NOT_AVAILABLE);

            others.forEach(ClusterNode::restart);
            await("it is available again").atMost(PATIENCE).until(() -> init(cluster, coordinator) == ErrorCode.NONE);
        }
    }

    private static boolean isAlone(Cluster cluster, int coordinator) {
        return IntStream.range(0, 5)
                .allMatch(partition -> cluster.partition("__transaction_state", partition)
                        .isr()
                        .equals(List.of(coordinator)));
    }

    private static ErrorCode init(Cluster cluster, int brokerId) {
        InitProducerIdRequest request =
                new InitProducerIdRequest().setTransactionalId("payments").setTransactionTimeoutMs(60_000);
        return ErrorCode.forCode(((InitProducerIdResponse) Outcome.await(
                        cluster.members().broker(brokerId).current().send(new CallApi(request)),
                        LIMIT_MS,
                        "ask broker " + brokerId))
                .errorCode());
    }
}
