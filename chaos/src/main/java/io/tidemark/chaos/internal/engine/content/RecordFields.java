package io.tidemark.chaos.internal.engine.content;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.internal.content.fields.Fields;
import io.tidemark.state.ReplicaRecord;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Splits records into fields: {@code key}, {@code value} and {@code header.<name>}, each with the paths of its content. */
public final class RecordFields {
    private static final double SMALLEST = 1e-6;
    private static final double GREATEST = 1e15;

    private RecordFields() {}

    /** Returns the fields of the records of one input. Those of all but the first have its index before their path. */
    public static Map<String, List<String>> of(List<ProducerRecord<byte[], byte[]>> records) {
        Map<String, List<String>> fields = new TreeMap<>();
        for (int index = 0; index < records.size(); index++) {
            ProducerRecord<byte[], byte[]> record = records.get(index);
            String prefix = index == 0 ? "" : index + ".";
            fields.put(prefix + "topic", List.of(record.topic()));
            add(fields, prefix + "key", record.key());
            add(fields, prefix + "value", record.value());
            record.headers().forEach(header -> add(fields, prefix + "header." + header.key(), header.value()));
        }
        return fields;
    }

    static Map<String, List<String>> of(
            byte @Nullable [] key, byte @Nullable [] value, List<ReplicaRecord.Header> headers) {
        Map<String, List<String>> fields = new TreeMap<>();
        add(fields, "key", key);
        add(fields, "value", value);
        headers.forEach(header -> add(fields, "header." + header.name(), header.value()));
        return fields;
    }

    /** Returns the fields of a record, with its decoded key and value, and cuts none. */
    public static Map<String, List<String>> whole(ReplicaRecord record) {
        Map<String, List<String>> fields = new TreeMap<>();
        addWhole(fields, "key", record.key(), record.keyText());
        addWhole(fields, "value", record.value(), record.valueText());
        record.headers().forEach(header -> addWhole(fields, "header." + header.name(), header.value(), null));
        return fields;
    }

    private static void addWhole(
            Map<String, List<String>> fields, String path, byte @Nullable [] bytes, @Nullable String decoded) {
        if (bytes != null) {
            byte[] content = RecordDecoding.ofRegistry(bytes, decoded);
            numberIn(content)
                    .<Map<String, List<String>>>map(number -> Map.of(path, List.of(number)))
                    .orElseGet(() -> Fields.whole(
                            path,
                            path.equals("value") ? BinaryValues.ofMessage(content) : BinaryValues.ofCell(content)))
                    .forEach((part, values) -> fields.merge(
                            part,
                            values,
                            (earlier, later) -> Stream.concat(earlier.stream(), later.stream())
                                    .toList()));
        }
    }

    private static void add(Map<String, List<String>> fields, String path, byte @Nullable [] content) {
        if (content != null) {
            fields.putAll(numberIn(content)
                    .<Map<String, List<String>>>map(number -> Map.of(path, List.of(number)))
                    .orElseGet(() -> Fields.of(path, content)));
        }
    }

    /** Returns the number that one of Kafka's serializers has written, unless the bytes are text. */
    public static Optional<String> numberIn(byte[] bytes) {
        boolean isSmall = bytes.length > 0 && (bytes[0] == 0 || bytes[0] == -1);
        if (isSmall && (bytes.length == Integer.BYTES || bytes.length == Long.BYTES)) {
            return Optional.of(new BigInteger(bytes).toString());
        }
        if (bytes.length != Double.BYTES
                || new String(bytes, UTF_8).chars().noneMatch(sign -> sign < ' ' || sign == '\uFFFD')) {
            return Optional.empty();
        }
        double number = ByteBuffer.wrap(bytes).getDouble();
        return Math.abs(number) > SMALLEST && Math.abs(number) < GREATEST
                ? Optional.of(Double.toString(number))
                : Optional.empty();
    }
}
