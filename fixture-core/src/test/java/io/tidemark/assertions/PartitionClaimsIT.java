package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.internal.modules.ExactClaims;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Tests the claims on offsets that a kill test checks again. */
class PartitionClaimsIT {
    @Test
    void oneMoreRecordMakesAClaimOnTheEndFalseAndAnAbortedTransactionDoesNot() throws Exception {
        try (Cluster cluster = Cluster.builder().topic("bills").start()) {
            PartitionHandle bills = cluster.partition("bills", 0);
            List<Runnable> claims = new ArrayList<>();
            ExactClaims.of(cluster).listen((topic, checkAgain) -> checkAgain.ifPresent(claims::add));
            send(cluster);
            assertThat(bills).hasHighWatermark(1).hasLastStableOffset(1).hasLogEndOffset(bills.leader(), 1);

            cluster.transactions().open("billing", bills, "1").abort();
            assertThat(claims).hasSize(3).allSatisfy(Runnable::run);

            send(cluster);
            claims.forEach(claim -> assertThatThrownBy(claim::run).isInstanceOf(AssertionError.class));
        }
    }

    private static void send(Cluster cluster) throws Exception {
        cluster.clients()
                .producer(String.class, String.class)
                .send(new ProducerRecord<>("bills", "1"))
                .get();
    }
}
