package io.tidemark.internal.clients.injection;

import io.tidemark.clients.ApplicationSerdes;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Passes an existing serializer or deserializer to a client through its settings, in which Kafka only accepts classes.
 * Every type of client can then have one for its values, and get the one for its keys in the usual way.
 */
public final class GivenSerde implements Serializer<Object>, Deserializer<Object> {
    private static final String KEY = "tidemark.given.key.serde";
    private static final String VALUE = "tidemark.given.value.serde";

    private @Nullable Object given;

    /** @param setting for example {@code value.serializer} */
    static Map<String, Object> settings(ApplicationSerdes application, Type type, String setting) {
        boolean isKey = setting.startsWith("key.");
        return Map.of(
                setting,
                GivenSerde.class,
                isKey ? KEY : VALUE,
                setting.endsWith(".serializer")
                        ? application.serializer(type, isKey)
                        : application.deserializer(type, isKey));
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        given = settings.get(isKey ? KEY : VALUE);
    }

    @Override
    public byte[] serialize(String topic, Object data) {
        return serializer().serialize(topic, data);
    }

    @Override
    public byte[] serialize(String topic, Headers headers, Object data) {
        return serializer().serialize(topic, headers, data);
    }

    @Override
    public Object deserialize(String topic, byte[] data) {
        return deserializer().deserialize(topic, data);
    }

    @Override
    public Object deserialize(String topic, Headers headers, byte[] data) {
        return deserializer().deserialize(topic, headers, data);
    }

    @SuppressWarnings("unchecked") // It was chosen for the type of the producer.
    private Serializer<Object> serializer() {
        return (Serializer<Object>) Objects.requireNonNull(given);
    }

    private Deserializer<?> deserializer() {
        return (Deserializer<?>) Objects.requireNonNull(given);
    }

    @Override
    public void close() {
        if (given instanceof Serializer<?> serializer) {
            serializer.close();
        } else if (given instanceof Deserializer<?> deserializer) {
            deserializer.close();
        }
    }
}
