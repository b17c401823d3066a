package io.tidemark.internal.clients.injection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the settings that are left out with those that the consumers of kafka-clients refuse. */
class ConsumerProtocolTest {
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void removesWhatConsumersRefuseWithTheProtocol(String protocol) {
        Map<String, Object> defaults = ConsumerConfig.configDef().defaultValues();
        SortedSet<String> refused = new TreeSet<>();
        SortedSet<String> removed = new TreeSet<>();
        for (String name : ConsumerConfig.configNames()) {
            Map<String, Object> settings = new HashMap<>();
            settings.put(name, Objects.requireNonNullElse(defaults.get(name), "uniform"));
            settings.put("group.protocol", protocol);
            if (isRefusedWithProtocol(settings)) {
                refused.add(name);
            }
            ConsumerProtocol.removeRefused(settings);
            if (!settings.containsKey(name)) {
                removed.add(name);
            }
        }

        assertThat(removed).isEqualTo(refused).isNotEmpty();
    }

    private static boolean isRefusedWithProtocol(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("key.deserializer", StringDeserializer.class);
        all.put("value.deserializer", StringDeserializer.class);
        all.putIfAbsent("bootstrap.servers", "127.0.0.1:9092");
        all.put("group.id", "billing");
        try {
            new ConsumerConfig(all);
            return false;
        } catch (ConfigException e) {
            return e.getMessage().contains("group.protocol");
        }
    }
}
