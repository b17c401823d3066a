package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A cluster on which a test plays each step of an application, with consumers that the fixture knows nothing about. */
final class PlayedShop implements AutoCloseable {
    /** A wait with this limit must end early, or the test times out. */
    static final Duration LONG = Duration.ofMinutes(5);

    static final Duration SHORT = Duration.ofMillis(100);

    final Cluster cluster;
    final Producer<String, String> producer;
    private final List<Consumer<String, String>> consumers = new ArrayList<>();

    PlayedShop() {
        this(Cluster.builder().topic("orders").topic("audit").topic("bills"));
    }

    PlayedShop(Cluster.Builder builder) {
        cluster = builder.start();
        producer = cluster.clients().producer(String.class, String.class);
    }

    TopicAssert bills() {
        return assertThat(cluster.topic("bills")).eventually(LONG).whenProcessed("orders");
    }

    void write(String topic) {
        assertThat(producer.send(new ProducerRecord<>(topic, "1"))).succeedsWithin(LONG);
    }

    /** @param settings each as {@code name=value} */
    Consumer<String, String> consumer(String group, String... settings) {
        Map<String, Object> config = new HashMap<>(cluster.clientConfig());
        config.putAll(Map.of(
                "group.id", group,
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false",
                "allow.auto.create.topics", "false",
                "fetch.max.wait.ms", "50"));
        Stream.of(settings).map(each -> each.split("=", 2)).forEach(pair -> config.put(pair[0], pair[1]));
        Consumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumers.add(consumer);
        return consumer;
    }

    /** Returns a member of the group that has polled a record of the topic, and has not committed it. */
    Consumer<String, String> receive(String topic, String group, String... settings) {
        Consumer<String, String> consumer = consumer(group, settings);
        consumer.subscribe(List.of(topic));
        assertThat(consumer.poll(LONG)).isNotEmpty();
        return consumer;
    }

    static void pollUntil(Consumer<String, String> consumer, String alias, Callable<Boolean> condition) {
        await(alias)
                .atMost(LONG)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(10));
                    return condition.call();
                });
    }

    /** Returns the kinds of the reasons for which a check of the topic is refused; none if it passes. */
    static List<Kind> reasons(TopicAssert topic) {
        Throwable refusal = catchThrowable(topic.eventually(SHORT)::exists);
        return refusal == null
                ? List.of()
                : ((NotProcessed) refusal.getSuppressed()[0])
                        .obstacles().stream().map(Obstacle::kind).toList();
    }

    @Override
    @SuppressWarnings("deprecation") // The other form needs kafka-clients 4.1.
    public void close() {
        try (cluster) {
            consumers.forEach(consumer -> consumer.close(Duration.ZERO));
        }
    }
}
