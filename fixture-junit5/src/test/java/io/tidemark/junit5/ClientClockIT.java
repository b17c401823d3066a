package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(120)
@ClientClock
@KafkaCluster
class ClientClockIT extends ClientTimeouts {
    @Override
    void letPass(Duration time) {
        cluster.clock().withClients().advance(time);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void consumerThatPollsStaysInItsGroup(String protocol) throws Exception {
        Consumer<String, String> consumer = member(Map.of("group.protocol", protocol));
        ConsumerGroupMetadata before = consumer.groupMetadata();
        CountDownLatch hasPolled = new CountDownLatch(1);
        Future<?> polling = inThread(() -> {
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                hasPolled.countDown();
            }
            return null;
        });
        hasPolled.await();

        letPass(Duration.ofMinutes(6));

        producer(Map.of()).send(new ProducerRecord<>(name, "second")).get();
        polling.get();
        consumer.commitSync();
        assertThat(consumer.groupMetadata()).isEqualTo(before);
    }

    @RepeatedTest(2)
    void eachTestBeginsAtTheSystemsTime() throws Exception {
        letPass(Duration.ofDays(1));

        long timestampMs = producer(Map.of())
                .send(new ProducerRecord<>(name, "tomorrow"))
                .get()
                .timestamp();

        assertThat(Duration.ofMillis(timestampMs - System.currentTimeMillis()))
                .isBetween(Duration.ofHours(23), Duration.ofHours(25));
    }
}
