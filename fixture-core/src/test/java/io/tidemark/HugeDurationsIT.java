package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No duration overflows: the clock refuses it, and a timeout or a delay lasts as long as the test. */
@Timeout(120)
class HugeDurationsIT {
    static Stream<Duration> huge() {
        return Stream.of(Duration.ofMillis(Long.MAX_VALUE), ChronoUnit.FOREVER.getDuration());
    }

    @ParameterizedTest
    @MethodSource("huge")
    void theClockRefusesItAndKeepsItsTime(Duration huge) {
        try (Cluster cluster = Cluster.builder().start()) {
            Instant before = cluster.clock().now();

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clock().advance(huge))
                    .withMessageContaining("cannot advance by [" + huge + "]: it ends at 9999-12-31T23:59:59Z");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clock().skew(1, huge));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clock().skew(1, huge.negated()));

            assertThat(cluster.clock().now()).isBetween(before, before.plus(Duration.ofMinutes(30)));
        }
    }

    @Test
    void theLimitOfTheClockAppliesToTheSumOfItsAdvances() throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            Duration ages = ChronoUnit.MILLENNIA.getDuration().multipliedBy(7);
            send(cluster).get();

            cluster.clock().advance(ages);

            assertThat(cluster.partition("orders", 0)).eventually().hasLogStartOffset(1);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clock().advance(ages));
        }
    }

    @ParameterizedTest
    @MethodSource("huge")
    void aWaitEndsWhenItsConditionHolds(Duration huge) {
        try (Cluster cluster =
                Cluster.builder().startTimeout(huge).brokers(2).topic("orders").start()) {
            cluster.broker(1).awaitReady(huge);
            cluster.broker(1).awaitMetadata(1, huge);
            cluster.leadership().elect("orders", 0, 2);
            cluster.awaitHealthy(huge);
            cluster.awaitMetadata(huge);
            cluster.awaitNoUnderReplicated(huge);

            assertThat(cluster.partition("orders", 0)).eventually(huge).hasLeader(2);
        }
    }

    @ParameterizedTest
    @MethodSource("huge")
    void aDelayLastsUntilTheHeal(Duration huge) throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            cluster.broker(1).disk().slowReads(huge);
            RequestFault delay = cluster.requests().on("PRODUCE").delay(huge, huge);
            Future<?> sent = send(cluster);
            delay.awaitTriggered(huge);

            assertThat(cluster.partition("orders", 0).snapshot().highWatermark())
                    .hasValue(0);
            cluster.heal();
            sent.get();
        }
    }

    @Test
    void aNegativeJitterIsRefused() {
        try (Cluster cluster = Cluster.builder().start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.requests().delay(Duration.ZERO, Duration.ofMillis(-1)))
                    .withMessage("The jitter of a delay is [PT-0.001S]; expected zero or more");
        }
    }

    @Test
    void theTimeoutOfATransactionIsNotCutToItsLowBits() {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            Duration timeout = Duration.ofMillis((1L << Integer.SIZE) + 60_000);

            assertThatThrownBy(() ->
                            cluster.transactions().open("shop", cluster.partition("orders", 0), timeout, List.of("a")))
                    .hasMessageContaining("INVALID_TRANSACTION_TIMEOUT");
        }
    }

    private static Future<?> send(Cluster cluster) {
        return cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "order-1"));
    }
}
