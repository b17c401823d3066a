package io.tidemark.spring.internal;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.evidence.Evidence;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.util.backoff.FixedBackOff;

/** An error handler that never gives up logs no exception. */
@Tag("slow")
@DirtiesContext
@SpringBootTest(properties = {"spring.kafka.consumer.fetch-max-wait=20ms", "spring.kafka.listener.ack-mode=manual"})
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "refunds")})
class RetriedRecordsIT {
    @Autowired
    private Shop shop;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Shop {
        final CompletableFuture<Acknowledgment> stored = new CompletableFuture<>();
        volatile boolean hasDatabase;
        volatile boolean hasBank;

        @Bean
        static DefaultErrorHandler errorHandler() {
            return new DefaultErrorHandler(new FixedBackOff(20, FixedBackOff.UNLIMITED_ATTEMPTS));
        }

        @KafkaListener(topics = "refunds", groupId = "refunding", batch = "true")
        void onRefunds(List<String> refunds, Acknowledgment acknowledgment) {
            if (!hasBank) {
                throw new IllegalStateException("no bank for " + refunds);
            }
            acknowledgment.acknowledge();
        }

        @KafkaListener(topics = "orders", groupId = "billing")
        void onOrder(String order, Acknowledgment acknowledgment) {
            if (!hasDatabase) {
                throw new IllegalStateException("no database for " + order);
            }
            stored.complete(acknowledgment);
        }
    }

    @Test
    void theExceptionIsQuotedOnlyWhileTheListenerIsStuck(Cluster cluster, Producer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-1"));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(findingsOf(cluster))
                        .startsWith("  The listener of group billing has failed at offset 0 of orders-0")
                        .contains("no database for order-1, in RetriedRecordsIT$Shop.onOrder("));

        shop.hasDatabase = true;
        Acknowledgment acknowledgment = shop.stored.get(1, TimeUnit.MINUTES);
        await("a retry has succeeded, although nothing is committed")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(findingsOf(cluster)).doesNotContain("no database"));

        acknowledgment.acknowledge();
        assertThat(cluster.group("billing")).eventually().hasCommitted("orders", 0, 1);
        assertThat(findingsOf(cluster)).isEmpty();
    }

    @Test
    void theExceptionOfABatchIsQuotedOnlyWhileItIsRetried(Cluster cluster, Producer<String, String> producer) {
        producer.send(new ProducerRecord<>("refunds", "refund-1"));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(findingsOf(cluster))
                        .startsWith(
                                "  The listener of group refunding has failed at a batch of 1 record from offset 0 of refunds-0")
                        .contains("no bank for [refund-1], in RetriedRecordsIT$Shop.onRefunds("));

        shop.hasBank = true;
        assertThat(cluster.group("refunding")).eventually().hasCommitted("refunds", 0, 1);
        assertThat(findingsOf(cluster)).doesNotContain("no bank");
    }

    private static String findingsOf(Cluster cluster) {
        return Evidence.of(cluster, "test", new AssertionError("expected: <1> but was: <0>"))
                .findings();
    }
}
