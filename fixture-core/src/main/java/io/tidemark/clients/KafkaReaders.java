package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.clients.PartReader;
import io.tidemark.internal.clients.SerdeTypes;
import io.tidemark.state.ReplicaRecord;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys and values for assertions with Kafka's deserializers. It needs kafka-clients.
 *
 * <pre>{@code
 * PartReader ofKeys = KafkaReaders.of(cluster, Long.class, true, Map.of());
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class KafkaReaders {
    private KafkaReaders() {}

    /** Returns the reader for one of the user's deserializers, which it leaves open. */
    public static PartReader of(RecordDeserializer<?, ?> given, boolean isKey) {
        return new Reader(isKey ? given.key : given.value, false);
    }

    /**
     * Returns a reader with the deserializer that an injected consumer gets for a type.
     *
     * @throws IllegalArgumentException if the type needs a schema registry, and the cluster has none
     */
    public static PartReader of(TargetCluster cluster, Class<?> type, boolean isKey, Map<String, String> overrides) {
        if (SerdeTypes.isKnown(type)) {
            return new Reader(SerdeTypes.of(type).deserializer(), true);
        }
        String setting = isKey ? "key.deserializer" : "value.deserializer";
        Map<String, Object> config = new HashMap<>(cluster.serdeConfig(type, setting));
        if (config.isEmpty()) {
            throw new IllegalArgumentException(
                    "Cannot read records as [" + type.getName() + "], because the cluster has"
                            + " no schema registry. Add schemaRegistry = true to @KafkaCluster, or pass your own deserializer:"
                            + " records(RecordDeserializer.of(key, value))");
        }
        config.putAll(overrides);
        cluster.clientConfig().forEach(config::putIfAbsent);
        ConfigDef definition = new ConfigDef().define(setting, ConfigDef.Type.CLASS, ConfigDef.Importance.HIGH, "");
        Deserializer<?> deserializer =
                new AbstractConfig(definition, config, false).getConfiguredInstance(setting, Deserializer.class);
        deserializer.configure(config, isKey);
        return new Reader(deserializer, true);
    }

    private record Reader(Deserializer<?> deserializer, boolean isOwn) implements PartReader {
        @Override
        public @Nullable Object read(String topic, ReplicaRecord record, byte[] bytes) {
            // Kafka's public API has no other way to create headers.
            Headers headers = new ProducerRecord<>(topic, bytes).headers();
            record.headers().forEach(header -> headers.add(header.name(), header.value()));
            return deserializer.deserialize(topic, headers, bytes);
        }

        @Override
        public void close() {
            if (isOwn) {
                deserializer.close();
            }
        }
    }
}
