package io.tidemark.gallery.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.chaos.exactlyonce.Pipeline;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the verdicts on Parallel Consumer 0.5.3.3 and Reactor Kafka 1.3.23. */
class LibrariesIT {
    private static final int MOST_RUNS = 3;

    @Test
    void parallelConsumerRepeatsRecordsWithTwoInstances() throws Exception {
        ExactlyOnceVerdict verdict = verdict(2, ParallelBilling::new);
        // After a rebalance, the library may leave a transaction open instead, which hides the output behind it.
        for (int runs = 1; runs < MOST_RUNS && hasLeftATransactionOpen(verdict); runs++) {
            verdict = verdict(2, ParallelBilling::new);
        }

        assertThat(verdict.kinds()).as("%s", verdict).contains(Kind.DUPLICATED);
    }

    @Test
    void parallelConsumerRepeatsRecordsWithOneInstanceIfAMemberJoins() throws Exception {
        ExactlyOnceVerdict verdict = verdict(1, ParallelBilling::new);

        assertThat(verdict.kinds()).as("%s", verdict).contains(Kind.DUPLICATED);
    }

    @Test
    void parallelConsumerHoldsWithOneInstanceThatIsOnlyKilled() throws Exception {
        verdict(1, ParallelBilling::new, ExactlyOnce::withoutDisturbances).assertHolds();
    }

    @Test
    void reactorKafkaHoldsWithTwoInstances() throws Exception {
        verdict(2, ReactorBilling::new).assertHolds();
    }

    private static boolean hasLeftATransactionOpen(ExactlyOnceVerdict verdict) {
        return verdict.conclusion() == Conclusion.SHOWN_NOTHING
                && verdict.report().contains("an open transaction hid");
    }

    private static ExactlyOnceVerdict verdict(int instances, BiFunction<String, Integer, AutoCloseable> application)
            throws Exception {
        return verdict(instances, application, UnaryOperator.identity());
    }

    private static ExactlyOnceVerdict verdict(
            int instances, BiFunction<String, Integer, AutoCloseable> application, UnaryOperator<ExactlyOnce> settings)
            throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .startTimeout(Duration.ofMinutes(3))
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills", topic -> topic.partitions(2))
                .start()) {
            ExactlyOnceVerdict verdict = settings.apply(ExactlyOnce.on(cluster))
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .pipeline(
                            instances,
                            instance -> Pipeline.of(
                                    () -> application.apply(instance.bootstrapServers(), instance.number())))
                    .verdict();
            System.out.println(verdict);
            return verdict;
        }
    }
}
