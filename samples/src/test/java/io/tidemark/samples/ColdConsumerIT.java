package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** After a cold restart, a consumer that lags behind waits for the disk, and one at the tail does not. */
@KafkaCluster(topics = @Topic(name = "orders"))
class ColdConsumerIT {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void onlyTheLaggingConsumerWaits(Cluster cluster, Chaos chaos, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "old")).get();
        // docs: cold
        chaos.stop(1).restart(1);
        chaos.disk(1).evict("orders", 0).slowColdReads(Duration.ofMinutes(10));
        // docs: end

        Consumer<String, String> lagging = consumerAt(cluster, 0);
        assertThat(pollUntil(lagging, values -> cluster.broker(1).disk().triggerCount() > 0))
                .isEmpty();

        producer.send(new ProducerRecord<>("orders", "new")).get();
        assertThat(pollUntil(consumerAt(cluster, 1), values -> !values.isEmpty()))
                .containsExactly("new");
        assertThat(lagging.poll(Duration.ZERO)).isEmpty();

        chaos.heal();
        assertThat(pollUntil(lagging, values -> values.size() == 2)).containsExactly("old", "new");

        // The first read has brought the old record back into the cache.
        chaos.disk(1).slowColdReads(Duration.ofMinutes(10));
        assertThat(pollUntil(consumerAt(cluster, 0), values -> values.size() == 2))
                .containsExactly("old", "new");
    }

    private static Consumer<String, String> consumerAt(Cluster cluster, long offset) {
        Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("enable.auto.commit", "false"));
        consumer.assign(List.of(ORDERS));
        consumer.seek(ORDERS, offset);
        return consumer;
    }

    private static List<String> pollUntil(Consumer<String, String> consumer, Predicate<List<String>> isEnough) {
        List<String> values = new ArrayList<>();
        await("the consumer")
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(20))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
                    return isEnough.test(values);
                });
        return values;
    }
}
