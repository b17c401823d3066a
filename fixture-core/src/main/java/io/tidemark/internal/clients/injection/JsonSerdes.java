package io.tidemark.internal.clients.injection;

import io.tidemark.clients.ApplicationSerdes;
import io.tidemark.internal.support.json.ObjectReading;
import io.tidemark.internal.support.json.UserJackson;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Writes and reads a Java record as JSON, with the Jackson of the user. */
record JsonSerdes(Class<?> recordClass) implements ApplicationSerdes {
    @Override
    public Serializer<?> serializer(Type type, boolean isKey) {
        UserJackson jackson = jackson();
        return (topic, value) -> {
            try {
                return value == null ? null : jackson.write(value).getBytes(StandardCharsets.UTF_8);
            } catch (Exception e) {
                throw new SerializationException(
                        "Cannot write a " + recordClass.getName() + " as JSON: " + e.getMessage(), e);
            }
        };
    }

    @Override
    public Deserializer<?> deserializer(Type type, boolean isKey) {
        jackson();
        ObjectReading objects = new ObjectReading(recordClass, List.of());
        return (topic, bytes) -> {
            try {
                return bytes == null ? null : whole(objects, objects.read(new String(bytes, StandardCharsets.UTF_8)));
            } catch (Exception e) {
                throw new SerializationException(
                        "Cannot read JSON as " + recordClass.getName() + ": " + e.getMessage(), e);
            }
        };
    }

    private static @Nullable Object whole(ObjectReading objects, ObjectReading.Result read) throws IOException {
        Set<String> empty = objects.emptyFields(read);
        if (!empty.isEmpty()) {
            throw new IOException("the fields " + empty
                    + " would stay empty; give the record their names with @JsonNaming or @JsonProperty");
        }
        return read.value();
    }

    private UserJackson jackson() {
        try {
            return UserJackson.readerOf(recordClass);
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(
                    "To use JSON for a Java record, add the test dependency jackson-databind, 2.10 or newer", e);
        }
    }
}
