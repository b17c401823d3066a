package io.tidemark.registry.internal.format;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * Decodes Avro data to JSON. Avro's own reader allocates whatever a length in the data says, and these bytes may be no
 * Avro at all.
 */
final class AvroData {
    /** Limits arrays of values that take no bytes. */
    private static final int MOST_VALUES = 1_000_000;

    private final BinaryDecoder in;
    private final DecodedText text = new DecodedText();
    private final int sizeBytes;
    private final boolean interprets;
    private int valueCount;

    private AvroData(byte[] payload, boolean interprets) {
        this.interprets = interprets;
        in = DecoderFactory.get().binaryDecoder(payload, null);
        sizeBytes = payload.length;
    }

    static String decode(Schema schema, byte[] payload, boolean interprets) throws IOException {
        AvroData data = new AvroData(payload, interprets);
        try {
            data.read(schema);
        } catch (EOFException e) {
            throw new IOException("the data ends before the value does", e);
        }
        if (!data.in.isEnd()) {
            throw new IOException("bytes follow the value");
        }
        return data.text.toString();
    }

    private DecodedText read(Schema schema) throws IOException {
        if (++valueCount > MOST_VALUES) {
            throw new IOException("it has more than " + MOST_VALUES + " values");
        }
        return switch (schema.getType()) {
            case NULL -> text.value(null);
            case BOOLEAN -> text.value(in.readBoolean());
            case INT, LONG -> value(schema, in.readLong());
            case FLOAT -> text.value(in.readFloat());
            case DOUBLE -> text.value(in.readDouble());
            case STRING -> text.value(string());
            case BYTES -> value(schema, bytes(in.readLong()));
            case FIXED -> value(schema, bytes(schema.getFixedSize()));
            case ENUM -> text.value(chosen(schema.getEnumSymbols(), "enum [" + schema.getName() + "]"));
            case UNION -> read(chosen(schema.getTypes(), "a union"));
            case RECORD -> fields(schema);
            case ARRAY -> array(schema.getElementType());
            case MAP -> map(schema.getValueType());
        };
    }

    private DecodedText value(Schema schema, Object stored) throws IOException {
        return text.value(interprets ? AvroMeaning.of(schema, stored) : stored);
    }

    private <T> T chosen(List<T> choices, String owner) throws IOException {
        int index = in.readInt();
        if (index < 0 || index >= choices.size()) {
            throw new IOException(owner + " with " + choices.size() + " choices has the index " + index);
        }
        return choices.get(index);
    }

    private DecodedText fields(Schema record) throws IOException {
        text.add("{");
        for (Schema.Field field : record.getFields()) {
            text.member(field.name());
            read(field.schema());
        }
        return text.add("}");
    }

    private DecodedText array(Schema element) throws IOException {
        text.add("[");
        for (long left = in.readArrayStart(); left > 0; left = left == 1 ? in.arrayNext() : left - 1) {
            text.next();
            read(element);
        }
        return text.add("]");
    }

    private DecodedText map(Schema value) throws IOException {
        Map<String, String> sorted = new TreeMap<>();
        for (long left = in.readMapStart(); left > 0; left = left == 1 ? in.mapNext() : left - 1) {
            String key = string();
            int start = text.length();
            sorted.put(key, read(value).takeAside(start));
        }
        text.add("{");
        for (Map.Entry<String, String> entry : sorted.entrySet()) {
            text.member(entry.getKey()).putBack(entry.getValue());
        }
        return text.add("}");
    }

    private String string() throws IOException {
        return new String(bytes(in.readLong()), StandardCharsets.UTF_8);
    }

    private byte[] bytes(long length) throws IOException {
        if (length < 0 || length > sizeBytes) {
            throw new IOException("it has a length of " + length + " in " + sizeBytes + " bytes");
        }
        byte[] bytes = new byte[(int) length];
        in.readFixed(bytes);
        return bytes;
    }
}
