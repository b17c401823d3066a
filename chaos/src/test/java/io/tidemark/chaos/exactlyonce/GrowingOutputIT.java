package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class GrowingOutputIT {
    @Test
    void outputInPartitionsThatAreAddedDuringTheRunIsNotLost() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .config("group.min.session.timeout.ms", "500")
                .topic("orders")
                .topic("bills")
                .start()) {
            ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .records(40)
                    .kills(1)
                    .withoutDisturbances()
                    .patience(Duration.ofSeconds(20))
                    .pipeline(
                            1,
                            instance -> new Application(instance, RightPipelines.plainTransactionalLoop()).politely())
                    .during(run -> {
                        run.stop(0);
                        cluster.clients()
                                .admin()
                                .createPartitions(Map.of("bills", NewPartitions.increaseTo(8)))
                                .all()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .join();
                        run.start(0);
                    })
                    .verdict();

            assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
            assertThat(cluster.partition("bills", 0).committedRecords())
                    .hasSizeLessThan(cluster.topic("bills").committedRecords().size());
        }
    }
}
