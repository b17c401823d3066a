package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.Finding;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the outage of a verdict on a relay that flushes its sends, and does not look at their results. */
@Tag("slow")
@Timeout(300)
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class VerdictOnClientClockIT {
    @Test
    @ClientClock
    void anOutageOutlastsTheDefaultTimeouts(Cluster cluster) throws Exception {
        assertThat(verdict(cluster, Map.of()).kinds()).containsExactly(Finding.Kind.LOST);
    }

    @Tag("long")
    @Test
    @ClientClock
    void aProducerThatNeverGivesUpIsCorrect(Cluster cluster) throws Exception {
        assertThat(verdict(cluster, Map.of("delivery.timeout.ms", Integer.MAX_VALUE))
                        .assertHolds()
                        .report())
                .contains(
                        "send to bills, and was still retrying after three minutes", "offset commit until it gave up");
    }

    private static ExactlyOnceVerdict verdict(Cluster cluster, Map<String, Object> timeouts) throws Exception {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .atLeastOnce()
                .only(ClientFault.BROKER_OUTAGE)
                .trialsBetween(
                        "a long outage of the brokers at PRODUCE to bills",
                        "a long outage of the brokers at OFFSET_COMMIT")
                .stopAtFirstFinding()
                .pipeline(
                        1,
                        instance -> Pipeline.of(() -> {
                            AtomicBoolean isOver = new AtomicBoolean();
                            Thread relay = Thread.ofPlatform().start(() -> relay(instance, timeouts, isOver));
                            return () -> {
                                isOver.set(true);
                                relay.join();
                            };
                        }))
                .verdict();
    }

    private static void relay(Pipeline.Instance instance, Map<String, Object> timeouts, AtomicBoolean isOver) {
        Map<String, Object> reading = new HashMap<>(instance.clientConfig());
        reading.putAll(Map.of(
                "group.id", "billing",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false",
                "isolation.level", "read_committed"));
        Map<String, Object> writing = new HashMap<>(instance.clientConfig());
        writing.putAll(timeouts);
        try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            consumer.subscribe(List.of("orders"));
            while (!isOver.get()) {
                var orders = consumer.poll(Duration.ofMillis(50));
                orders.forEach(order -> producer.send(new ProducerRecord<>("bills", order.key(), order.value())));
                producer.flush();
                try {
                    if (!orders.isEmpty()) {
                        consumer.commitSync();
                    }
                } catch (TimeoutException e) {
                    // The next commit has these offsets too.
                }
            }
        }
    }
}
