package com.example;

import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** Counts the orders of each customer. */
class OrderCounts {
    static KafkaStreams start(String servers, Path stateDir) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count()
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to("counts", Produced.with(Serdes.String(), Serdes.String()));

        Properties config = new Properties();
        config.put("application.id", "order-counts");
        config.put("bootstrap.servers", servers);
        config.put("state.dir", stateDir.toString());
        // Without exactly_once_v2, Kafka Streams commits only every 30 seconds. Set commit.interval.ms=100 then if a
        // test uses whenProcessed("orders") to rule out more records, because that waits for a commit.
        config.put("processing.guarantee", "exactly_once_v2");
        // The tests assert every update. With the cache, Kafka Streams may write only the last count of a key.
        config.put("statestore.cache.max.bytes", 0);
        // This needs Kafka Streams 4.2 or later. With the classic protocol, a closed instance stays in its group until
        // its session ends, after 45 seconds by default. Set session.timeout.ms=6000 then if a test restarts it.
        config.put("group.protocol", "streams");

        KafkaStreams streams = new KafkaStreams(builder.build(), config);
        streams.start();
        return streams;
    }
}
