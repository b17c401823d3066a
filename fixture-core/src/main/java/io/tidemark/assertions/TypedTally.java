package io.tidemark.assertions;

import io.tidemark.assertions.RecordReading.Unreadable;
import io.tidemark.state.ReplicaRecord;
import org.jspecify.annotations.Nullable;

/** Judges a claim by deserialized records. A record that cannot be deserialized is its miss. */
abstract class TypedTally<K, V> implements Tally {
    private final String topic;
    private final RecordReading<K, V> reading;
    private @Nullable Unreadable unreadable;

    TypedTally(String topic, RecordReading<K, V> reading) {
        this.topic = topic;
        this.reading = reading;
    }

    /** @param stored the same record as the log has it */
    abstract void take(TypedRecord<K, V> record, ReplicaRecord stored);

    /** Returns null if the claim holds for the records, all of which it has got. */
    abstract @Nullable Miss judge(TopicRecords records);

    @Override
    public final void add(int partition, ReplicaRecord record) {
        try {
            take(reading.read(topic, partition, record), record);
        } catch (Unreadable e) {
            unreadable = e;
        }
    }

    @Override
    public final boolean needsRecords() {
        return unreadable == null;
    }

    @Override
    public final @Nullable Miss miss(TopicRecords records) {
        return unreadable == null ? judge(records) : unreadable.missOf(records);
    }
}
