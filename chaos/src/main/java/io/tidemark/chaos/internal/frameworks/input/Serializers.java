package io.tidemark.chaos.internal.frameworks.input;

import org.apache.kafka.common.header.Headers;

/** Turns objects into bytes as an application does. It stays usable when the instance that it came from has ended. */
@FunctionalInterface
public interface Serializers {
    /** @throws IllegalStateException if the application has no serializer for this object */
    byte[] serialize(String topic, Headers headers, Object content, boolean isKey);
}
