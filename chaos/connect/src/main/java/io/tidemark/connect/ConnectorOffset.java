package io.tidemark.connect;

import io.tidemark.broker.types.ApiStatus;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A committed offset of a connector (KIP-875). Whole numbers become {@code Long}, so that 3 and 3L are the same offset.
 *
 * <pre>{@code
 * ConnectorOffset ofSource = new ConnectorOffset(Map.of("table", "orders"), Map.of("row", 3));
 * ConnectorOffset ofSink = ConnectorOffset.ofSink("orders", 0, 3);
 * }</pre>
 *
 * @param partition the source partition, as the connector defines it
 * @param offset the source offset, as the connector defines it
 */
@ApiStatus.Stable
public record ConnectorOffset(Map<String, ?> partition, Map<String, ?> offset) {
    public ConnectorOffset {
        partition = normalized(partition);
        offset = normalized(offset);
    }

    /** Returns the offset of the next record that a sink connector reads from a partition. */
    public static ConnectorOffset ofSink(String topic, int partition, long offset) {
        return new ConnectorOffset(
                Map.of("kafka_topic", topic, "kafka_partition", partition), Map.of("kafka_offset", offset));
    }

    private static Map<String, ?> normalized(Map<String, ?> fields) {
        return Collections.unmodifiableMap(new TreeMap<>(Rest.toMap(Rest.parse(Rest.toJson(fields)))));
    }

    @Override
    public String toString() {
        return partition + " at " + offset;
    }
}
