package io.tidemark.beside;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;

/**
 * A Kafka Streams application that counts the records of each key exactly once and writes each count. It runs as a
 * separate process, so that it can be killed.
 */
final class StreamsCounter {
    static final String WORDS = "words";
    static final String COUNTS = "counts";

    private StreamsCounter() {}

    /** Counts until the process is stopped. The argument is the file with its settings. */
    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        try (InputStream file = Files.newInputStream(Path.of(arguments[0]))) {
            settings.load(file);
        }
        KafkaStreams streams = new KafkaStreams(topology(), settings);
        streams.setUncaughtExceptionHandler(fault -> StreamThreads.replaceCurrent());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> streams.close(Duration.ofSeconds(20))));
        streams.start();
    }

    /** Starts the application as a separate process with its own state folder. */
    static ServerProcess start(String bootstrapServers, Path folder) throws Exception {
        Files.createDirectories(folder);
        Path settings = Files.write(
                folder.resolve("streams.properties"),
                List.of(
                        "application.id=counter",
                        "bootstrap.servers=" + bootstrapServers,
                        "state.dir=" + folder,
                        "processing.guarantee=exactly_once_v2",
                        // Long enough that a transaction with some records is open most of the time.
                        "commit.interval.ms=500",
                        "producer.linger.ms=5",
                        "replication.factor=3",
                        "statestore.cache.max.bytes=0",
                        // A killed instance never reuses its transactional id: its open transaction blocks readers this
                        // long.
                        "producer.transaction.timeout.ms=5000",
                        "consumer.session.timeout.ms=3000",
                        "consumer.heartbeat.interval.ms=500",
                        "consumer.auto.offset.reset=earliest"));
        return ServerProcess.begin(StreamsCounter.class.getName(), settings);
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(WORDS, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count(Materialized.<String, Long>as(Stores.inMemoryKeyValueStore("counts-so-far"))
                        .withKeySerde(Serdes.String())
                        .withValueSerde(Serdes.Long()))
                .toStream()
                .to(COUNTS, Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }
}
