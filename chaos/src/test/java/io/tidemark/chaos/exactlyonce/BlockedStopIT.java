package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests stopping an application that waits for answers of the cluster when it is asked to end. */
@Tag("slow")
class BlockedStopIT {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** An application whose first stop does not end as long as it is connected to the cluster. */
    private record BlockedOnce(Pipeline application, Instance instance, AtomicInteger stops) implements Pipeline {
        @Override
        public void start() {
            application.start();
        }

        @Override
        public void stop() {
            if (stops.getAndIncrement() == 0) {
                try (Admin admin = Admin.create(Map.copyOf(instance.clientConfig()))) {
                    while (!Thread.currentThread().isInterrupted()) {
                        admin.describeTopics(List.of(instance.output()))
                                .allTopicNames()
                                .get();
                    }
                } catch (ExecutionException | InterruptedException e) {
                    // The connections are cut.
                }
            }
            application.stop();
        }

        @Override
        public void kill() {
            application.kill();
        }
    }

    @Test
    void instanceThatDoesNotStopInTimeIsKilled() throws Exception {
        AtomicInteger stops = new AtomicInteger();
        try (Cluster cluster = Cluster.builder()
                .brokers(1)
                .config("group.min.session.timeout.ms", "500")
                .topic("orders", topic -> topic.partitions(1))
                .topic("bills", topic -> topic.partitions(1))
                .start()) {
            ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .records(30)
                    .kills(0)
                    .patience(PATIENCE)
                    .pipeline(
                            1,
                            instance -> new BlockedOnce(
                                    new Application(instance, RightPipelines.plainTransactionalLoop()),
                                    instance,
                                    stops))
                    .during(run -> {
                        // With some seeds, the first ten records are all aborted.
                        run.sendCommitted(10);
                        run.awaitOutputs(1).stop(0);
                    })
                    .verdict();

            assertThat(verdict.findings()).as(verdict.report()).isEmpty();
            assertThat(verdict.kills()).as("kills").isEqualTo(1);
            assertThat(stops).as("stops").hasValue(2);
        }
    }
}
