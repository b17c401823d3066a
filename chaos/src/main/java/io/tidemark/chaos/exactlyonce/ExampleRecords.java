package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.frameworks.input.Serializers;
import io.tidemark.chaos.internal.numbered.Description;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** The input of a test that has given an example. An object whose fields show only in its JSON waits for the serializer of a running instance. */
final class ExampleRecords implements Description.InputRecords {
    private final ProducerRecord<?, ?> example;
    private final boolean isKeyedByNumber;
    private final boolean variesAllIds;
    private final @Nullable Serializers serializers;
    private final InputObjects objects;
    private @Nullable InputExample varied;

    /** @param serializers null for those of the application */
    ExampleRecords(
            ProducerRecord<?, ?> example,
            boolean isKeyedByNumber,
            boolean variesAllIds,
            @Nullable Serializers serializers) {
        this.example = example;
        this.isKeyedByNumber = isKeyedByNumber;
        this.variesAllIds = variesAllIds;
        this.serializers = serializers;
        this.objects = new InputObjects(number -> Objects.requireNonNull(varied).apply(number), serializers);
        if (ExamplePart.isReadable(example.key()) && ExamplePart.isReadable(example.value())) {
            varied = new InputExample(example, isKeyedByNumber, variesAllIds);
        }
    }

    ExampleRecords varyingAllIds() {
        return new ExampleRecords(example, isKeyedByNumber, true, serializers);
    }

    @Override
    public List<ProducerRecord<byte[], byte[]>> of(long number, Supplier<Program> running) {
        if (varied == null) {
            Headers headers = InputObjects.headersOf(example);
            Object key = ExamplePart.isReadable(example.key())
                    ? example.key()
                    : objects.serialize(example.topic(), headers, example.key(), true, running);
            Object value = ExamplePart.isReadable(example.value())
                    ? example.value()
                    : objects.serialize(example.topic(), headers, example.value(), false, running);
            varied = new InputExample(
                    new ProducerRecord<>(
                            example.topic(), example.partition(), example.timestamp(), key, value, headers),
                    isKeyedByNumber,
                    variesAllIds);
        }
        return objects.of(number, running);
    }

    @Override
    public Optional<String> describe() {
        return Optional.ofNullable(varied).map(InputExample::describe);
    }
}
