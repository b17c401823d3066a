package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.input.Serializers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Serializes objects as the producers of a context do, or else with the counterpart of the deserializer of its consumers. */
public final class ConfiguredSerializers implements Serializers {
    private static final Set<String> OF_TEXT =
            Set.of("StringSerializer", "ByteArraySerializer", "BytesSerializer", "ByteBufferSerializer");

    private final List<Serializer<Object>> ofKeys = new ArrayList<>();
    private final List<Serializer<Object>> ofValues = new ArrayList<>();

    public ConfiguredSerializers(ConfigurableApplicationContext context) {
        for (boolean isKey : List.of(true, false)) {
            FactorySerde.ofProducers(context, isKey).forEach(serde -> add(serde, isKey));
            for (FactorySerde serde : FactorySerde.ofConsumers(context, isKey)) {
                String counterpart = serde.className().replace("Deserializer", "Serializer");
                add(new FactorySerde(counterpart, serde.config(), serde.declared()), isKey);
            }
            FactorySerde.ofTemplates(context, isKey).forEach(serde -> add(serde, isKey));
        }
    }

    @SuppressWarnings("unchecked") // An object of another type is refused when it is serialized.
    private void add(FactorySerde serde, boolean isKey) {
        if (OF_TEXT.contains(ClassUtils.getShortName(serde.className()))) {
            return;
        }
        Object serializer = serde.setting();
        if (!(serializer instanceof Serializer<?>)) {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            if (!ClassUtils.isPresent(serde.className(), loader)) {
                return;
            }
            serializer = BeanUtils.instantiateClass(ClassUtils.resolveClassName(serde.className(), loader));
            if (serializer instanceof Serializer<?> created) {
                created.configure(serde.config(), isKey);
            }
        }
        if (serializer instanceof Serializer<?> found) {
            (isKey ? ofKeys : ofValues).add((Serializer<Object>) found);
        }
    }

    @Override
    public byte[] serialize(String topic, Headers headers, Object content, boolean isKey) {
        IllegalStateException failure = new IllegalStateException(
                "The application has no serializer for a " + (isKey ? "key" : "value")
                        + " of the type " + content.getClass().getName()
                        + ". Return text, or pass a serializer for keys and one for values to inputExample(...) or inputRecord(...)");
        for (Serializer<Object> serializer : isKey ? ofKeys : ofValues) {
            try {
                return serializer.serialize(topic, headers, content);
            } catch (ClassCastException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }
}
