package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.frameworks.input.Serializers;
import io.tidemark.chaos.internal.numbered.Description;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Serializes input. Unless the test names serializers, it sends text and bytes as they are, and objects as the application does. */
final class InputObjects implements Description.InputRecords {
    private static final Set<Class<?>> OF_KAFKA =
            Set.of(Long.class, Integer.class, Short.class, Double.class, Float.class, UUID.class);

    private final LongFunction<? extends ProducerRecord<?, ?>> records;
    private final @Nullable Serializers named;
    private @Nullable Serializers ofApplication;

    /** @param named the serializers of the test, which get text too; null for none */
    InputObjects(LongFunction<? extends ProducerRecord<?, ?>> records, @Nullable Serializers named) {
        this.records = records;
        this.named = named;
    }

    /** Returns a copy, to which a serializer may add. */
    static Headers headersOf(ProducerRecord<?, ?> record) {
        return new ProducerRecord<>(
                        record.topic(),
                        null,
                        null,
                        "",
                        "",
                        List.of(record.headers().toArray()))
                .headers();
    }

    @Override
    public List<ProducerRecord<byte[], byte[]>> of(long number, Supplier<Program> running) {
        ProducerRecord<?, ?> made = records.apply(number);
        Headers headers = headersOf(made);
        byte[] key = serialize(made.topic(), headers, made.key(), true, running);
        byte[] value = serialize(made.topic(), headers, made.value(), false, running);
        return List.of(new ProducerRecord<>(made.topic(), made.partition(), made.timestamp(), key, value, headers));
    }

    byte @Nullable [] serialize(
            String topic, Headers headers, @Nullable Object content, boolean isKey, Supplier<Program> running) {
        if (content == null || content instanceof byte[]) {
            return (byte[]) content;
        }
        if (named != null) {
            return named.serialize(topic, headers, content, isKey);
        }
        if (content instanceof String text) {
            return text.getBytes(UTF_8);
        }
        if (ofApplication == null) {
            ofApplication = running.get() instanceof PipelineProgram own
                            && own.pipeline() instanceof RunningApplication application
                            && !(application instanceof CloseablePipeline)
                    ? application.bean(Serializers.class)
                    : InputObjects::ofKafka;
        }
        return ofApplication.serialize(topic, headers, content, isKey);
    }

    @SuppressWarnings("unchecked") // The serializer is that of the object's own class.
    private static byte[] ofKafka(String topic, Headers headers, Object content, boolean isKey) {
        if (!OF_KAFKA.contains(content.getClass())) {
            throw new IllegalStateException(
                    "The test cannot serialize a "
                            + content.getClass().getName() + ", because only SpringBootPipeline knows"
                            + " the serializers of an application. Use inputExample(record, keySerializer, valueSerializer), or inputRecord(n -> record, keySerializer, valueSerializer)");
        }
        return Serdes.serdeFrom((Class<Object>) content.getClass()).serializer().serialize(topic, content);
    }
}
