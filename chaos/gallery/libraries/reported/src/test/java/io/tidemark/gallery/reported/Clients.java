package io.tidemark.gallery.reported;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The names that all applications use, and the configs of their clients. Each call returns a new map that may be changed. */
final class Clients {
    static final String INPUT = "in";
    static final String OUTPUT = "out";
    static final String GROUP = "shop";

    private Clients() {}

    /** The short heartbeat is the advice of the manual. */
    static Map<String, Object> consumer(String servers) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                servers,
                "group.id",
                GROUP,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false",
                "isolation.level",
                "read_committed",
                "heartbeat.interval.ms",
                "200",
                "key.deserializer",
                StringDeserializer.class.getName(),
                "value.deserializer",
                StringDeserializer.class.getName()));
    }

    static Map<String, Object> cooperativeConsumer(String servers) {
        Map<String, Object> config = consumer(servers);
        config.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
        return config;
    }

    /** Clients before 3.2 need to be told of acks and idempotence. */
    static Map<String, Object> producer(String servers) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                servers,
                "acks",
                "all",
                "enable.idempotence",
                "true",
                "key.serializer",
                StringSerializer.class.getName(),
                "value.serializer",
                StringSerializer.class.getName()));
    }
}
