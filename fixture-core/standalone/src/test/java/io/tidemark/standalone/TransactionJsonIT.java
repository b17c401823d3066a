package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.assertions.TidemarkAssertions;
import org.junit.jupiter.api.Test;

class TransactionJsonIT {
    @Test
    void doesNotSayWhetherATransactionHangsWhileItsPartitionHasNoLeader() {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .config("transaction.state.log.min.isr", "1")
                .topic("orders", topic -> topic.replicas(0, 2))
                .start()) {
            cluster.transactions()
                    .open("shop", cluster.partition("orders", 0), "book")
                    .commit();
            TidemarkAssertions.assertThat(cluster.transaction("shop"))
                    .eventually()
                    .hasState("CompleteCommit")
                    .isNotHanging();
            var committed = cluster.transaction("shop").snapshot();
            assertThat(ClusterJson.transaction(cluster, committed).path("hanging"))
                    .hasToString("false");

            cluster.broker(2).stop();

            assertThat(ClusterJson.transaction(cluster, committed).path("hanging"))
                    .hasToString("null");
        }
    }
}
