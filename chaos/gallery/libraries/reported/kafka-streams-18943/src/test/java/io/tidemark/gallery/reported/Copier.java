package io.tidemark.gallery.reported;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Copies a topic with {@code exactly_once_v2}, and replaces a thread that fails. */
final class Copier implements AutoCloseable {
    private final KafkaStreams streams;

    Copier(String servers, Path state) {
        var config = new Properties();
        config.put("bootstrap.servers", servers);
        config.put("application.id", Clients.GROUP);
        config.put("processing.guarantee", "exactly_once_v2");
        config.put("state.dir", state.toString());
        config.put("heartbeat.interval.ms", "200");
        var builder = new StreamsBuilder();
        builder.stream(Clients.INPUT, Consumed.with(Serdes.String(), Serdes.String()))
                .to(Clients.OUTPUT, Produced.with(Serdes.String(), Serdes.String()));
        streams = new KafkaStreams(builder.build(), config);
        streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }

    @Override
    public void close() {
        streams.close(Duration.ofSeconds(10));
    }
}
