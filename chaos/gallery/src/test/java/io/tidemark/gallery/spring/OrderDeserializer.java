package io.tidemark.gallery.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.serialization.Deserializer;

/** Throws at a value that is not the number of an order. */
public final class OrderDeserializer implements Deserializer<String> {
    @Override
    public String deserialize(String topic, byte[] bytes) {
        return Long.toString(Long.parseLong(new String(bytes, UTF_8)));
    }
}
