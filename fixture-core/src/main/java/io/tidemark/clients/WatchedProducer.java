package io.tidemark.clients;

import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** A producer that notes the topic of each record, because the fixture does not see the requests to a running cluster. */
class WatchedProducer<K, V> extends KafkaProducer<K, V> {
    private final LocalClients local;
    private final String clientId;

    WatchedProducer(
            Map<String, Object> settings,
            @Nullable Serializer<K> key,
            @Nullable Serializer<V> value,
            LocalClients local) {
        super(settings, key, value);
        this.local = local;
        this.clientId = String.valueOf(settings.get("client.id"));
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<K, V> record, @Nullable Callback callback) {
        local.noteUse(record.topic());
        local.senders.note(clientId, record.topic());
        return super.send(record, callback);
    }
}
