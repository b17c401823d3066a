package io.tidemark.clients;

import io.tidemark.internal.support.failures.Mistake;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * A producer that notes the topic of each record, because the fixture does not see the requests to a running cluster. It also fails the
 * test for a failed assertion in a callback, which would only end Kafka's network thread. An application may throw other
 * exceptions there on purpose, so these are left to Kafka.
 */
class WatchedProducer<K, V> extends KafkaProducer<K, V> {
    private final LocalClients local;
    private final String clientId;
    private final @Nullable Consumer<Mistake> reporter;

    WatchedProducer(
            Map<String, Object> settings,
            @Nullable Serializer<K> key,
            @Nullable Serializer<V> value,
            LocalClients local) {
        super(settings, key, value);
        this.local = local;
        this.clientId = String.valueOf(settings.get("client.id"));
        this.reporter = local.reporters == null ? null : local.reporters.get();
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<K, V> record, @Nullable Callback callback) {
        local.noteUse(record.topic());
        local.senders.note(clientId, record.topic());
        return super.send(record, callback == null || reporter == null ? callback : reporting(callback, reporter));
    }

    private Callback reporting(Callback callback, Consumer<Mistake> mistakes) {
        return (metadata, error) -> {
            try {
                callback.onCompletion(metadata, error);
            } catch (AssertionError e) {
                mistakes.accept(new Mistake("callback of producer " + clientId, "has thrown " + e, e));
            }
        };
    }
}
