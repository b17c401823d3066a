package io.tidemark.internal.clients;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;

/**
 * Reads from the metrics of a producer whether it holds records.
 *
 * <pre>{@code
 * boolean isSending = new ProducerBuffer(producer).get().holdsRecords();
 * }</pre>
 */
public final class ProducerBuffer implements Supplier<SendBuffer> {
    private final Producer<?, ?> producer;

    public ProducerBuffer(Producer<?, ?> producer) {
        this.producer = producer;
    }

    @Override
    public SendBuffer get() {
        String clientId = "";
        Set<Object> sizes = new HashSet<>();
        for (var metric : producer.metrics().values()) {
            String name = metric.metricName().name();
            if (name.equals("buffer-total-bytes") || name.equals("buffer-available-bytes")) {
                clientId = metric.metricName().tags().getOrDefault("client-id", "");
                sizes.add(metric.metricValue());
            }
        }
        return new SendBuffer(clientId, sizes.size() > 1);
    }
}
