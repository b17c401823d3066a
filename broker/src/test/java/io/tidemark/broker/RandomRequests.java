package io.tidemark.broker;

import io.tidemark.broker.types.Uuid;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Fills Kafka's schemas of requests with values from a seed. No request waits long, removes node 1, or has the address of
 * anything but that node.
 */
final class RandomRequests {
    private static final List<String> ODD_NAMES =
            List.of("", " ", "*", "1", "unknown", "a/../b", "kafka-cluster", "x".repeat(300));

    private final Random random;
    private final Map<String, Uuid> topics;
    private final int port;
    private final boolean isComplete;

    /**
     * @param topics existing topics, whose names are also used for everything else
     * @param port a port of the node
     * @param isComplete whether to avoid null, empty lists and unknown ids, so that each request asks for something
     */
    RandomRequests(long seed, Map<String, Uuid> topics, int port, boolean isComplete) {
        this.random = new Random(seed);
        this.topics = new TreeMap<>(topics);
        this.port = port;
        this.isComplete = isComplete;
    }

    static MemoryRecords batch() {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
    }

    Struct next(ApiKeys api, short version) {
        return struct(api.messageType.requestSchemas()[version]);
    }

    private Struct struct(Schema schema) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            Type type = field.def.type;
            struct.set(field, type.isNullable() && isOmitted() ? null : value(field.def.name, type));
        }
        return struct;
    }

    private boolean isOmitted() {
        return !isComplete && random.nextInt(5) == 0;
    }

    private Object value(String field, Type type) {
        if (type instanceof TaggedFields) {
            return new TreeMap<Integer, Object>();
        }
        if (type instanceof Schema schema) {
            return struct(schema);
        }
        if (type.isArray()) {
            Type element = type.arrayElementType().orElseThrow();
            return Stream.generate(() -> value(field, element))
                    .limit(isOmitted() ? 0 : pick(List.of(1, 1, 2)))
                    .toArray();
        }
        return switch (type.toString().replace("COMPACT_", "").replace("NULLABLE_", "")) {
            case "BOOLEAN" -> random.nextBoolean();
            case "INT8" -> (byte) number(field);
            case "INT16" -> (short) number(field);
            case "INT32", "UINT16" -> number(field);
            case "INT64" -> (long) number(field);
            case "FLOAT64" -> (double) number(field);
            case "STRING" -> text(field);
            case "UUID" -> org.apache.kafka.common.Uuid.fromString(id().toString());
            case "BYTES" -> ByteBuffer.allocate(random.nextInt(5));
            case "RECORDS" -> batch();
            default -> throw new IllegalArgumentException("Field " + field + " has the unknown type " + type);
        };
    }

    private int number(String field) {
        return switch (field) {
            case "port" -> port;
            case "security_protocol" -> 0;
            case "acks" -> pick(List.of(-1, 1, 1, 2));
            case "broker_id", "controller_id", "voter_id" -> pick(List.of(-1, 7));
            case "resource_type" -> pick(List.of(0, 2, 2, 3, 4, 8, 16, 32));
            case "timeout_ms" -> pick(List.of(0, 10_000, 10_000));
            default -> pick(List.of(0, 0, 0, 0, 1, 1, -1, -1, 2, 3, -2, 9));
        };
    }

    private String text(String field) {
        return switch (field) {
            case "host" -> "127.0.0.1";
            case "entity_type" -> pick(List.of("user", "client-id", ""));
            case "principal_type", "owner_principal_type" -> pick(List.of("User", "User", ""));
            default -> pick(random.nextInt(3) == 0 ? ODD_NAMES : List.copyOf(topics.keySet()));
        };
    }

    private Uuid id() {
        return pick(isOmitted() ? List.of(Uuid.ZERO, new Uuid(4, 4)) : List.copyOf(topics.values()));
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
