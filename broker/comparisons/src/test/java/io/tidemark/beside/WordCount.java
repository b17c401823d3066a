package io.tidemark.beside;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.StreamJoined;

/**
 * An instance of an application that counts the words of approved lines exactly once: it joins lines with their approvals.
 * Its stores are in RocksDB, and their changelogs and the repartition topic are created by the application or by the group
 * coordinator.
 */
final class WordCount implements AutoCloseable {
    static final String APPLICATION = "word-count";
    static final String LINES = "lines";
    static final String APPROVALS = "approvals";
    /** The number of partitions of both topics. */
    static final int PARTITIONS = 4;

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final JoinWindows AN_HOUR =
            JoinWindows.ofTimeDifferenceAndGrace(Duration.ofHours(1), Duration.ofHours(1));

    private final KafkaStreams streams;
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();

    /**
     * Starts an instance.
     *
     * @param protocol the group protocol, classic or streams
     * @param state the folder for its store, different for each instance
     */
    WordCount(String bootstrapServers, String protocol, Path state) {
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                APPLICATION,
                "bootstrap.servers",
                bootstrapServers,
                "group.protocol",
                protocol,
                "state.dir",
                state.toString(),
                "processing.guarantee",
                "exactly_once_v2",
                "commit.interval.ms",
                "100",
                "statestore.cache.max.bytes",
                "0",
                "producer.transaction.timeout.ms",
                "5000",
                "consumer.auto.offset.reset",
                "earliest"));
        streams = new KafkaStreams(topology(), settings);
        streams.setUncaughtExceptionHandler(fault -> {
            faults.add(fault);
            return StreamThreads.replaceCurrent();
        });
        streams.start();
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> approvals = builder.stream(APPROVALS, Consumed.with(Serdes.String(), Serdes.String()));
        builder.stream(LINES, Consumed.with(Serdes.String(), Serdes.String()))
                .join(
                        approvals,
                        (line, approval) -> line,
                        AN_HOUR,
                        StreamJoined.with(Serdes.String(), Serdes.String(), Serdes.String())
                                .withName("approved")
                                .withStoreName("approved"))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with("words", Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts-so-far"))
                .toStream()
                .to(StreamsCounter.COUNTS, Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    /** Returns the number of tasks that this instance processes. */
    int activeTaskCount() {
        return streams.metadataForLocalThreads().stream()
                .mapToInt(thread -> thread.activeTasks().size())
                .sum();
    }

    /** Returns the exceptions that have ended stream threads so far. */
    List<Throwable> faults() {
        return faults;
    }

    boolean isRunning() {
        return streams.state() == KafkaStreams.State.RUNNING;
    }

    /** Stops the instance, which leaves its group. */
    @Override
    public void close() {
        boolean hasEnded = streams.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP)
                .withTimeout(PATIENCE));
        if (!hasEnded) {
            throw new IllegalStateException("Kafka Streams did not end within " + PATIENCE);
        }
    }
}
