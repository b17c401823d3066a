package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Topics.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member of a share group that acknowledges each record itself. */
final class ShareSource implements Source {
    /** After a fault, records may be locked by a former member or lie below the start offset, and never come. */
    private static final int POLLS_AFTER_FAULT = 8;

    private final Application application;
    private final KafkaShareConsumer<String, String> consumer;
    private final List<ConsumerRecord<String, String>> unacknowledged = new ArrayList<>();
    private int emptyPolls;

    ShareSource(Application application, Map<String, Object> config) {
        this.application = application;
        config.put("share.acknowledgement.mode", "explicit");
        consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(application.design.role().sources);
    }

    /** Returns one batch, because the client refuses to poll while a record is not acknowledged. */
    @Override
    public List<Entry> poll() {
        if (!unacknowledged.isEmpty()) {
            return List.of();
        }
        emptyPolls = 0;
        Wire.until("records for the share group", () -> {
            pollOnce();
            return !unacknowledged.isEmpty()
                    || ((application.isSteady || application.hasJoined())
                            && (application.uncommitted().isEmpty()
                                    || (application.wasDisturbed && ++emptyPolls > POLLS_AFTER_FAULT)));
        });
        return unacknowledged.stream()
                .map(record -> new Entry(record.topic(), record.partition(), record.offset(), record.value()))
                .toList();
    }

    private void pollOnce() {
        try {
            consumer.poll(Duration.ofMillis(50)).forEach(unacknowledged::add);
        } catch (KafkaException e) {
            // It can fetch a topic that was created again before its group has a state for that.
            if (!application.wasDisturbed) {
                throw e;
            }
        }
    }

    @Override
    public boolean commit() {
        unacknowledged.forEach(record -> consumer.acknowledge(record, AcknowledgeType.ACCEPT));
        unacknowledged.clear();
        var results = consumer.commitSync(Wire.PATIENCE);
        boolean isDone = results.values().stream().allMatch(Optional::isEmpty);
        if (!isDone && !application.wasDisturbed) {
            throw new IllegalStateException("The acknowledgement has failed without a fault: " + results);
        }
        return isDone;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
