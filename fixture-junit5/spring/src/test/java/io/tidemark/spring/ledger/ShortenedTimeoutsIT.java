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
import java.util.concurrent.CompletionException;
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
    @EnableAutoConfiguration
    static class Relay {
        private final KafkaTemplate<String, String> kafka;
        private final boolean goesOn;

        Relay(KafkaTemplate<String, String> kafka, @Value("${relay.goes-on}") boolean goesOn) {
            this.kafka = kafka;
            this.goesOn = goesOn;
        }

        @KafkaListener(topics = "orders", groupId = "billing")
        void bill(ConsumerRecord<String, String> order) {
            try {
                kafka.send("bills", order.key(), order.value()).join();
            } catch (CompletionException e) {
                if (!goesOn) {
                    throw e;
                }
            }
        }
    }

    @Test
    void findsAnIgnoredTimeout(Cluster cluster) throws Exception {
        assertThat(verdict(cluster, true).kinds()).containsExactly(Finding.Kind.LOST);
    }

    @Test
    void theDefaultErrorHandlerSurvivesOneTimeout(Cluster cluster) throws Exception {
        assertThat(verdict(cluster, false).assertHolds().report())
                .contains("send to bills until it gave up", "offset commit until it gave up");
    }

    private static ExactlyOnceVerdict verdict(Cluster cluster, boolean goesOn) throws Exception {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .atLeastOnce()
                .withoutAbortedInput()
                .only(ClientFault.BROKER_OUTAGE)
                .stopAtFirstFinding()
                .pipeline(
                        1,
                        SpringBootPipeline.of(
                                Relay.class,
                                "relay.goes-on=" + goesOn,
                                "spring.kafka.consumer.auto-offset-reset=earliest"))
                .verdict();
    }
}
