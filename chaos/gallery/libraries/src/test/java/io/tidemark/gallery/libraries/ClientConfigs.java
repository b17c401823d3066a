package io.tidemark.gallery.libraries;

import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The configs of the clients of one instance. All others have Kafka's defaults. */
final class ClientConfigs {
    private ClientConfigs() {}

    static Map<String, Object> consumer(String servers) {
        return Map.of(
                "bootstrap.servers", servers,
                "group.id", "billing",
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "key.deserializer", StringDeserializer.class,
                "value.deserializer", StringDeserializer.class);
    }

    static Map<String, Object> producer(String servers, int instance) {
        return Map.of(
                "bootstrap.servers",
                servers,
                "transactional.id",
                "billing-" + instance,
                "key.serializer",
                StringSerializer.class,
                "value.serializer",
                StringSerializer.class);
    }
}
