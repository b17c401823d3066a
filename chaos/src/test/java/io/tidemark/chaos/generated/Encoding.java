package io.tidemark.chaos.generated;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;

/** How real clients write the values of records. No registry knows the binary ones. */
enum Encoding {
    JSON {
        @Override
        void write(Map<String, String> message, ByteArrayOutputStream bytes) {
            bytes.writeBytes(Rows.json(message).getBytes(UTF_8));
        }

        @Override
        void read(byte[] bytes, Map<String, String> message) {
            message.putAll(Rows.parse(new String(bytes, UTF_8)));
        }
    },
    /** Has the usual header of five bytes. The bits of its schema id say which fields follow. */
    AVRO {
        @Override
        void write(Map<String, String> message, ByteArrayOutputStream bytes) throws IOException {
            int schema = message.keySet().stream()
                    .mapToInt(name -> 1 << indexOf(name))
                    .sum();
            bytes.writeBytes(ByteBuffer.allocate(HEADER).putInt(1, schema).array());
            Encoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
            for (String name : fieldsOf(schema)) {
                if (name.equals(AMOUNT)) {
                    out.writeLong(Long.parseLong(message.get(name)));
                } else {
                    out.writeString(message.get(name));
                }
            }
        }

        @Override
        void read(byte[] bytes, Map<String, String> message) throws IOException {
            Decoder in = DecoderFactory.get().binaryDecoder(bytes, HEADER, bytes.length - HEADER, null);
            for (String name : fieldsOf(ByteBuffer.wrap(bytes).getInt(1))) {
                message.put(name, name.equals(AMOUNT) ? Long.toString(in.readLong()) : in.readString());
            }
        }
    },
    /** An id that is a number becomes a varint, in which its digits do not show. */
    PROTOBUF {
        @Override
        void write(Map<String, String> message, ByteArrayOutputStream bytes) throws IOException {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            for (Map.Entry<String, String> field : message.entrySet()) {
                int number = indexOf(field.getKey()) + 1;
                if (!field.getKey().equals(Rows.LIST) && field.getValue().matches("\\d+")) {
                    out.writeInt64(number, Long.parseLong(field.getValue()));
                } else {
                    out.writeString(number, field.getValue());
                }
            }
            out.flush();
        }

        @Override
        void read(byte[] bytes, Map<String, String> message) throws IOException {
            CodedInputStream in = CodedInputStream.newInstance(bytes);
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                message.put(
                        FIELDS.get(WireFormat.getTagFieldNumber(tag) - 1),
                        WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT
                                ? Long.toString(in.readInt64())
                                : in.readString());
            }
        }
    };

    private static final int HEADER = 5;
    private static final String AMOUNT = "amount";
    private static final List<String> FIELDS = List.of(
            "order_id", "customer", AMOUNT, "created_at", "state", Rows.LIST, "invoice", "event_id", "trace_id");

    abstract void write(Map<String, String> message, ByteArrayOutputStream bytes) throws IOException;

    abstract void read(byte[] bytes, Map<String, String> message) throws IOException;

    byte[] encode(Map<String, String> message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(message, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    Map<String, String> decode(byte[] bytes) {
        Map<String, String> message = new LinkedHashMap<>();
        try {
            read(bytes, message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return message;
    }

    String toJson(byte[] bytes) {
        return Rows.json(decode(bytes));
    }

    private static int indexOf(String name) {
        if (!FIELDS.contains(name)) {
            throw new IllegalArgumentException("Add the field " + name + " to Encoding.FIELDS");
        }
        return FIELDS.indexOf(name);
    }

    private static List<String> fieldsOf(int schema) {
        return IntStream.range(0, FIELDS.size())
                .filter(i -> (schema & (1 << i)) != 0)
                .mapToObj(FIELDS::get)
                .toList();
    }
}
