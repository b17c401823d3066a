package io.tidemark.registry.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Decodes Avro data to JSON. Avro's own reader allocates whatever a length in the data says, and these bytes may be no
 * Avro at all.
 */
final class AvroData {
    /** Limits arrays of values that take no bytes. */
    private static final int MOST_VALUES = 1_000_000;

    private final BinaryDecoder in;
    private final int sizeBytes;
    private int valueCount;

    private AvroData(byte[] payload) {
        in = DecoderFactory.get().binaryDecoder(payload, null);
        sizeBytes = payload.length;
    }

    static JsonNode decode(Schema schema, byte[] payload) throws IOException {
        AvroData data = new AvroData(payload);
        Object value = data.read(schema);
        if (!data.in.isEnd()) {
            throw new IOException("bytes follow the value");
        }
        return Json.of(value);
    }

    private @Nullable Object read(Schema schema) throws IOException {
        if (++valueCount > MOST_VALUES) {
            throw new IOException("more than " + MOST_VALUES + " values");
        }
        return switch (schema.getType()) {
            case NULL -> null;
            case BOOLEAN -> in.readBoolean();
            case INT, LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING -> string();
            case BYTES -> bytes(in.readLong());
            case FIXED -> bytes(schema.getFixedSize());
            case ENUM -> schema.getEnumSymbols().get(in.readEnum());
            case UNION -> read(schema.getTypes().get(in.readIndex()));
            case RECORD -> fields(schema);
            case ARRAY -> array(schema.getElementType());
            case MAP -> map(schema.getValueType());
        };
    }

    private Object fields(Schema record) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (Schema.Field field : record.getFields()) {
            fields.put(field.name(), read(field.schema()));
        }
        return fields;
    }

    private Object array(Schema element) throws IOException {
        List<@Nullable Object> elements = new ArrayList<>();
        for (long left = in.readArrayStart(); left > 0; left = left == 1 ? in.arrayNext() : left - 1) {
            elements.add(read(element));
        }
        return elements;
    }

    private Object map(Schema value) throws IOException {
        Map<String, @Nullable Object> entries = new TreeMap<>();
        for (long left = in.readMapStart(); left > 0; left = left == 1 ? in.mapNext() : left - 1) {
            entries.put(string(), read(value));
        }
        return entries;
    }

    private String string() throws IOException {
        return new String(bytes(in.readLong()), StandardCharsets.UTF_8);
    }

    private byte[] bytes(long length) throws IOException {
        if (length < 0 || length > sizeBytes) {
            throw new IOException("a length of " + length + " in " + sizeBytes + " bytes");
        }
        byte[] bytes = new byte[(int) length];
        in.readFixed(bytes);
        return bytes;
    }
}
