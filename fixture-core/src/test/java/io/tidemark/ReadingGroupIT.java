package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.requests.KafkaRequests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After the waits of a group, a consumer that starts at the end of the log gets the next record. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReadingGroupIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private Cluster cluster;

    @BeforeAll
    void start() {
        cluster = Cluster.builder().start();
        // Widens the gap between the assignment and the position.
        cluster.requests().on(ApiKey.LIST_OFFSETS, ApiKey.SHARE_FETCH).delay(Duration.ofMillis(100));
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private Consumer<String, String> member(String topic, String protocol) {
        Consumer<String, String> member = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "group.id",
                                topic,
                                "group.protocol",
                                protocol,
                                "auto.offset.reset",
                                "latest",
                                "fetch.max.wait.ms",
                                "50"));
        member.subscribe(List.of(topic));
        return member;
    }

    private void assertGetsTheNextRecord(String topic, Callable<ConsumerRecords<String, String>> poll, Runnable wait)
            throws Exception {
        FutureTask<ConsumerRecords<String, String>> polled = new FutureTask<>(poll);
        new Thread(polled).start();
        wait.run();
        cluster.broker(1).send(KafkaRequests.produce(topic, 1, -1, -1, -1, "next"));
        assertThat(polled.get().count()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void anAssignedConsumerHasItsPosition(String protocol) throws Exception {
        String topic = cluster.createTopic(settings -> settings.partitions(2));
        GroupHandle group = cluster.group(topic);
        try (Consumer<String, String> member = member(topic, protocol)) {
            assertGetsTheNextRecord(topic, () -> member.poll(SOON), () -> group.awaitAssigned(topic, SOON));
            // By now it has a fetch session, whose requests name no idle partition.
            assertGetsTheNextRecord(topic, () -> member.poll(SOON), () -> group.awaitReading(topic, SOON));
        }
    }

    @Test
    void aShareGroupHasItsStartOffset() throws Exception {
        String topic = cluster.createTopic(settings -> settings.partitions(2));
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", topic),
                new StringDeserializer(),
                new StringDeserializer())) {
            member.subscribe(List.of(topic));
            assertGetsTheNextRecord(
                    topic, () -> member.poll(SOON), () -> cluster.group(topic).awaitReading(topic, SOON));
        }
    }

    @Test
    void aMemberThatDoesNotPollIsAssignedButDoesNotRead() {
        String topic = cluster.createTopic(settings -> {});
        Duration briefly = Duration.ofMillis(100);
        try (Consumer<String, String> member = member(topic, "classic")) {
            await("an assignment")
                    .atMost(SOON)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> member.poll(Duration.ZERO).isEmpty()
                            && !member.assignment().isEmpty());

            cluster.group(topic).awaitAssigned(topic, briefly);

            assertThatThrownBy(() -> cluster.group(topic).awaitReading(topic, briefly))
                    .hasMessageContaining("a fetch of " + topic + "-0; its member does not poll");
        }
    }
}
