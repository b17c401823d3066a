package io.tidemark.gallery.spring;

import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;

/** Bills the last version of each order. The cache of Kafka Streams holds each result back until the next commit. */
@EnableAutoConfiguration
@EnableKafkaStreams
public class LastVersionApplication {
    @Bean
    KStream<String, String> bills(StreamsBuilder builder) {
        KStream<String, String> bills = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .reduce((earlier, later) -> later, Materialized.as(Stores.inMemoryKeyValueStore("orders")))
                .toStream();
        bills.to("bills", Produced.with(Serdes.String(), Serdes.String()));
        return bills;
    }
}
