package io.tidemark.gallery.plain;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.springframework.util.FileSystemUtils;

/** Kafka Streams applications. Each start has an empty state folder, as in a container without a volume. */
public final class StreamsBilling implements AutoCloseable {
    private final Path state = Path.of("target", "streams", UUID.randomUUID().toString());
    private final KafkaStreams streams;

    /**
     * Bills orders under another key, through a repartition topic.
     *
     * <p>The mistake: the name of the config is misspelled, so Kafka Streams ignores it and processes at least once.
     */
    public static StreamsBilling repartitioning(Environment environment) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("orders")
                .selectKey((customer, order) -> "account-" + customer)
                .repartition()
                .to("bills");
        String name = environment.hasMistake() ? "processing.guarantees" : "processing.guarantee";
        return new StreamsBilling(builder, environment.config(Map.of(name, "exactly_once_v2")));
    }

    /**
     * Counts the orders of each customer.
     *
     * <p>The mistake: the store has no changelog, so the counts begin again when a task moves.
     */
    public static StreamsBilling counting(Environment environment) {
        return counting(environment, !environment.hasMistake(), "exactly_once_v2");
    }

    /** The mistake: it counts with the default guarantee. */
    public static StreamsBilling countingAtLeastOnce(Environment environment) {
        return counting(environment, true, environment.hasMistake() ? "at_least_once" : "exactly_once_v2");
    }

    private static StreamsBilling counting(Environment environment, boolean hasChangelog, String guarantee) {
        var store = Materialized.<String, Long>as(Stores.inMemoryKeyValueStore("counts"));
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("orders")
                .groupByKey()
                .count(hasChangelog ? store : store.withLoggingDisabled())
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to("bills");
        return new StreamsBilling(builder, environment.config(Map.of("processing.guarantee", guarantee)));
    }

    /**
     * Bills an order when its payment has come, which has the same key.
     *
     * <p>The mistake: it has the default guarantee, which is at least once.
     */
    public static StreamsBilling joining(Environment environment) {
        StreamsBuilder builder = new StreamsBuilder();
        JoinWindows window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1));
        builder.<String, String>stream("orders")
                .join(builder.<String, String>stream("payments"), (order, payment) -> order, window)
                .to("bills");
        return new StreamsBilling(
                builder,
                environment.config(Map.of(
                        "processing.guarantee", environment.hasMistake() ? "at_least_once" : "exactly_once_v2")));
    }

    private StreamsBilling(StreamsBuilder builder, Map<String, Object> config) {
        Properties settings = new Properties();
        settings.putAll(config);
        settings.put("application.id", "billing");
        settings.put("state.dir", state.toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", "100");
        settings.put("consumer.isolation.level", "read_committed");
        streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(failure -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }

    @Override
    public void close() throws IOException {
        streams.close();
        FileSystemUtils.deleteRecursively(state);
    }
}
