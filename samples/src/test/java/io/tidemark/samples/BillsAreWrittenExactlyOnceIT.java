package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.schedule.FaultSeverity;
import io.tidemark.chaos.schedule.FaultType;
import io.tidemark.chaos.schedule.Schedule;
import io.tidemark.chaos.schedule.ScheduleResult;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link Billing} writes exactly one bill for each order, while brokers and an instance of the application
 * are killed, answers are lost, the group rebalances and leaders change. The bills of one key must be in the order of
 * its orders, and aborted orders must have no bill. {@code -Dbills.seed=77} sets another seed for the orders and
 * faults.
 */
class BillsAreWrittenExactlyOnceIT {
    private static final long SEED = Long.getLong("bills.seed", 5);
    private static final Duration CONVERGENCE = Duration.ofSeconds(60);

    @Test
    @KafkaCluster(
            brokers = 3,
            topics = {
                @Topic(name = "orders", partitions = 2, config = "min.insync.replicas=2"),
                @Topic(name = "bills", config = "min.insync.replicas=2")
            })
    void whateverHappensMeanwhile(Cluster cluster, Chaos chaos) throws Exception {
        Story story = new Story("Bills are written exactly once, seed " + SEED);
        Schedule schedule = Schedule.random(SEED, 1, 2, 3)
                .topic("orders", 2)
                .groups("billing")
                .with(FaultType.KILL, FaultType.STOP, FaultType.LOSE_ANSWER, FaultType.REBALANCE, FaultType.ELECT)
                .every(Duration.ofMillis(400))
                .lasting(Duration.ofMillis(1_200))
                .build();

        ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                .seed(SEED)
                .records(100)
                .from("orders")
                .to("bills")
                .group("billing")
                .pipeline(2, instance -> Pipeline.of(() -> new Billing(instance)))
                .during(run -> {
                    run.send(30).awaitOutputs(1);
                    ScheduleResult played = schedule.play(cluster, chaos, CONVERGENCE);
                    run.kill(0).start(0);
                    story.tell("Faults during the test:");
                    played.done().forEach(done -> story.tell("  " + done));
                    assertThat(played.triggerCounts().keySet())
                            .as("faults that were triggered")
                            .anyMatch(faultType -> faultType.severity() != FaultSeverity.NONE);
                })
                .verdict();

        story.tell(verdict.toString()).end();
        assertThat(verdict.assertHolds().conclusion()).isEqualTo(Conclusion.HOLDS);
    }
}
