package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.numbered.twins.Write;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TopicWritesIT {
    private static final List<String> OF_STREAMS = List.of(
            "shop-totals-changelog",
            "shop-totals-repartition",
            "shop-join-subscription-response-topic",
            "shop-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic");

    @Test
    void eachTopicIsAWriteWithWhatTheProxyKnowsOfIt() throws Exception {
        try (WatchedInstance instance = new WatchedInstance();
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", instance.gateway.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                instance.gateway.bootstrapServers(),
                                "group.id",
                                "shop",
                                "auto.offset.reset",
                                "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            instance.places.read();
            send(producer, List.of("orders", "hello"));
            consumer.subscribe(List.of("hello"));
            assertThat(consumer.poll(Duration.ofSeconds(50))).isNotEmpty();
            send(producer, OF_STREAMS);
            send(producer, List.of("price-list-changelog", "orders"));

            assertThat(instance.places.readFresh()).containsOnlyKeys("hello", "price-list-changelog");
            assertThat(instance.place("hello").traits()).containsExactly(Place.Trait.READ_BACK);

            assertThat(instance.write("PRODUCE to orders").unread()).contains("input");
            assertThat(instance.places.writes())
                    .filteredOn(write -> write.is(Write.Fact.ONLY_AT_START))
                    .flatExtracting(Write::places)
                    .containsExactly("hello");
            assertThat(instance.places.writes())
                    .filteredOn(write -> write.is(Write.Fact.INTERNAL_TOPIC))
                    .flatExtracting(Write::places)
                    .containsExactlyInAnyOrderElementsOf(OF_STREAMS);
        }
    }

    private static void send(KafkaProducer<String, String> producer, List<String> topics) throws Exception {
        for (String topic : topics) {
            producer.send(new ProducerRecord<>(topic, "1")).get();
        }
    }
}
