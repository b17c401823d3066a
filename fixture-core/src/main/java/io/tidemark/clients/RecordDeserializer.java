package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import java.util.Objects;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * The deserializers with which an assertion reads the keys and values of a topic. They get the name of the topic and the
 * headers of each record, as in a consumer. Tidemark neither configures nor closes them, and does not call them for a
 * missing key or a tombstone.
 *
 * <pre>{@code
 * var bills = RecordDeserializer.of(new StringDeserializer(), new BillDeserializer());
 * assertThat(cluster.topic("bills")).records(bills).satisfy(records -> records.hasSize(1));
 * }</pre>
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@ApiStatus.Stable
public final class RecordDeserializer<K, V> {
    final Deserializer<K> key;
    final Deserializer<V> value;

    private RecordDeserializer(Deserializer<K> key, Deserializer<V> value) {
        this.key = Objects.requireNonNull(key, "the deserializer of keys");
        this.value = Objects.requireNonNull(value, "the deserializer of values");
    }

    /** Combines two deserializers that are ready for use. */
    public static <K, V> RecordDeserializer<K, V> of(Deserializer<K> key, Deserializer<V> value) {
        return new RecordDeserializer<>(key, value);
    }
}
