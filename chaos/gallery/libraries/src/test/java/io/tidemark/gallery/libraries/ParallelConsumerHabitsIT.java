package io.tidemark.gallery.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * Runs an ordinary test of Parallel Consumer 0.5.1.0 under {@code tidemark.manners=worst}. That version cannot commit
 * while the record after a gap in the offsets is unfinished. Needs {@code -Pold-parallel-consumer}.
 */
@Tag("long")
class ParallelConsumerHabitsIT {
    @Test
    void ordinaryTestFailsAndNamesTheHabit() {
        TestExecutionResult result = EngineTestKit.engine("junit-jupiter")
                .configurationParameter("tidemark.manners", "worst")
                .selectors(DiscoverySelectors.selectClass(OrdinaryCase.class))
                .execute()
                .testEvents()
                .finished()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class);

        assertThat(result.getThrowable().orElse(null))
                .hasMessageStartingWith("The test fails only with tidemark.manners=offset-gaps, which");
    }

    @KafkaCluster(topics = @Topic(name = "orders"))
    static class OrdinaryCase {
        @Test
        void commitsTheOrdersBeforeOneThatIsRetried(Cluster cluster, Producer<String, String> producer)
                throws Exception {
            long good = producer.send(new ProducerRecord<>("orders", "anna", "good"))
                    .get()
                    .offset();
            producer.send(new ProducerRecord<>("orders", "ben", "without a price"))
                    .get();
            try (var processor =
                    ParallelStreamProcessor.createEosStreamProcessor(ParallelConsumerOptions.<String, String>builder()
                            .consumer(new KafkaConsumer<>(ClientConfigs.consumer(cluster.bootstrapServers())))
                            .build())) {
                processor.subscribe(List.of("orders"));
                CompletableFuture<Void> retried = new CompletableFuture<>();
                processor.poll(order -> {
                    if (!order.value().equals("good")) {
                        retried.complete(null);
                        throw new IllegalStateException("No price yet");
                    }
                    retried.join();
                });

                cluster.group("billing").awaitCommitted("orders", 0, good + 1, Duration.ofSeconds(20));
            }
        }
    }
}
