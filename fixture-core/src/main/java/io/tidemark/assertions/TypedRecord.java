package io.tidemark.assertions;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord.Header;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/**
 * A record of a topic, with its key and value deserialized. {@link RecordsAssert} passes such records to AssertJ.
 *
 * <pre>{@code
 * assertThat(record.value().amount()).isEqualTo(30);
 * assertThat(record.header("trace-id")).isEqualTo("t-1");
 * }</pre>
 *
 * @param <K> the type of the key
 * @param <V> the type of the value
 * @param partition the number of the partition
 * @param offset the offset in the partition
 * @param timestamp the time that the producer has set, or the broker with {@code message.timestamp.type=LogAppendTime}
 * @param key the key, or null if there is none
 * @param value the value, or null for a tombstone
 * @param headers all headers in order, with their bytes
 */
@ApiStatus.Stable
@NullUnmarked // As with Kafka's ConsumerRecord, a test that expects a value should not have to check for null.
public record TypedRecord<K, V>(int partition, long offset, Instant timestamp, K key, V value, List<Header> headers) {
    public TypedRecord {
        headers = List.copyOf(headers);
    }

    /**
     * Returns the value of the last header with a name as UTF-8 text, or null if there is none. Bytes that are not UTF-8
     * are written as escapes, such as {@code \xC8}.
     */
    public String header(String name) {
        return headers.stream()
                .filter(header -> header.name().equals(name))
                .reduce((earlier, later) -> later)
                .map(Header::value)
                .map(RecordText::shown)
                .orElse(null);
    }

    /** Returns true if the record has no value, which deletes its key from a compacted topic. */
    public boolean isTombstone() {
        return value == null;
    }

    /** Returns for example {@code order-3=Bill[amount=30] with headers [trace-id=t-1] (partition 0, offset 5)}. */
    @Override
    public String toString() {
        return RecordText.printed(key) + "=" + RecordText.printed(value)
                + (headers.isEmpty() ? "" : " with headers " + headers) + " (partition " + partition + ", offset "
                + offset + ")";
    }
}
