package io.tidemark.spring.internal;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;

/**
 * Tells from the metrics of its producers to which topics a producer factory of Spring Kafka has written.
 *
 * @param all the factories of the application
 */
record FactoryTopics(Object factory, Collection<?> all) {
    boolean hasWritten(String topic) {
        return producers()
                .flatMap(producer -> producer.metrics().keySet().stream())
                .anyMatch(metric -> topic.equals(metric.tags().get("topic")));
    }

    /** Returns true if only other factories have written to a topic. A producer in a transaction, or of one thread, is out of sight. */
    boolean isRuledOut(String topic) {
        return ByName.field(factory, "transactionIdPrefix") == null
                && Boolean.FALSE.equals(ByName.field(factory, "producerPerThread"))
                && !hasWritten(topic)
                && all.stream().anyMatch(other -> new FactoryTopics(other, all).hasWritten(topic));
    }

    private Stream<Producer<?, ?>> producers() {
        Stream<?> betweenTransactions = ByName.field(factory, "cache") instanceof Map<?, ?> cache
                ? cache.values().stream()
                        .flatMap(queue -> queue instanceof Collection<?> idle ? idle.stream() : Stream.empty())
                : Stream.empty();
        return Stream.concat(Stream.ofNullable(ByName.field(factory, "producer")), betweenTransactions)
                .filter(Producer.class::isInstance)
                .map(producer -> (Producer<?, ?>) producer);
    }
}
