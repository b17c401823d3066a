package io.tidemark.spring.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.Finding;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.requests.ClientFault;
import io.tidemark.spring.SpringBootPipeline;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Tests that the outage of a verdict reaches the default timeouts of a Spring application. */
@Tag("slow")
@Timeout(300)
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class ShortenedTimeoutsIT {
    private static final String LONG = "a long outage of the brokers at PRODUCE to bills";

    @EnableAutoConfiguration
    static class Relay {
        private final KafkaTemplate<String, String> kafka;
        private final String ignored;

        Relay(KafkaTemplate<String, String> kafka, @Value("${relay.ignores}") String ignored) {
            this.kafka = kafka;
            this.ignored = ignored;
        }

        @KafkaListener(topics = "orders", groupId = "billing")
        void bill(ConsumerRecord<String, String> order) throws Exception {
            try {
                kafka.send("bills", order.key(), order.value())
                        .get(ignored.equals("TimeoutException") ? 2 : 600, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                if (!e.getClass().getSimpleName().equals(ignored)) {
                    throw e;
                }
            }
        }
    }

    @Test
    void findsAnIgnoredTimeout(Cluster cluster) throws Exception {
        assertThat(verdict(cluster, "ExecutionException", LONG).kinds()).containsExactly(Finding.Kind.LOST);
    }

    @Test
    void findsAnIgnoredTimeoutOfTheApplicationsOwnWait(Cluster cluster) throws Exception {
        assertThat(verdict(cluster, "TimeoutException", "an outage of the brokers at PRODUCE to bills")
                        .kinds())
                .containsExactly(Finding.Kind.LOST);
    }

    @Test
    void theDefaultErrorHandlerSurvivesOneTimeout(Cluster cluster) throws Exception {
        assertThat(verdict(cluster, "nothing", LONG).assertHolds().report())
                .contains("send to bills until it gave up", "offset commit until it gave up");
    }

    private static ExactlyOnceVerdict verdict(Cluster cluster, String ignored, String firstTrial) throws Exception {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .atLeastOnce()
                .withoutAbortedInput()
                .only(ClientFault.BROKER_OUTAGE)
                .trialsBetween(firstTrial, "a long outage of the brokers at OFFSET_COMMIT")
                .stopAtFirstFinding()
                .pipeline(
                        1,
                        SpringBootPipeline.of(
                                Relay.class,
                                "relay.ignores=" + ignored,
                                "spring.kafka.consumer.auto-offset-reset=earliest"))
                .verdict();
    }
}
