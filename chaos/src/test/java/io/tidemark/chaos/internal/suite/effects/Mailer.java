package io.tidemark.chaos.internal.suite.effects;

import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Code that creates a producer. */
public final class Mailer implements Function<Map<String, Object>, Producer<String, String>> {
    @Override
    public Producer<String, String> apply(Map<String, Object> config) {
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
