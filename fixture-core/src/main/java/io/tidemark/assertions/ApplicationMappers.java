package io.tidemark.assertions;

import io.tidemark.clients.LocalClients.Application;
import io.tidemark.clients.LocalClients.JsonWriter;
import io.tidemark.state.ReplicaRecord;
import java.util.List;

/** The mappers of Jackson with which the applications of this JVM may have written the keys or values that a test reads as a class. */
record ApplicationMappers(Class<?> type, List<Object> candidates, List<JsonWriter> writers) {
    static ApplicationMappers of(List<Application> applications, Class<?> type, boolean isKey) {
        return new ApplicationMappers(
                type,
                applications.stream()
                        .flatMap(one -> one.jsonMappers(isKey).stream())
                        .toList(),
                applications.stream()
                        .flatMap(one -> one.jsonWriters(isKey).stream())
                        .toList());
    }

    /** Returns the mappers of the serializers that may have written a record, and are declared most closely for the class. */
    List<Object> writersOf(String topic, ReplicaRecord record) {
        if (writers.isEmpty()) {
            return List.of();
        }
        List<JsonWriter> possible = writers.stream()
                .filter(writer -> writer.mayHaveWritten().test(topic, record))
                .toList();
        List<JsonWriter> forType = possible.stream()
                .filter(writer -> writer.type().isAssignableFrom(type))
                .toList();
        if (forType.isEmpty()) {
            // The test may have a class of its own. The serializer of another class counts if it has written to the
            // topic.
            return possible.stream()
                    .filter(writer -> candidates.contains(writer.mapper())
                            || writer.hasWrittenTo().test(topic))
                    .map(JsonWriter::mapper)
                    .toList();
        }
        boolean isDeclared = forType.stream().anyMatch(writer -> writer.type() != Object.class);
        return forType.stream()
                .filter(writer -> !isDeclared || writer.type() != Object.class)
                .map(JsonWriter::mapper)
                .toList();
    }
}
