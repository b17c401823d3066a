package io.tidemark.registry.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decodes a Protobuf message to JSON. Confluent's serializers write the indexes of its type before it, and Apicurio's
 * write a small message with its name.
 */
final class ProtobufData {
    /** The tag of field 1 with a length. */
    private static final int NAME_TAG = 0x0a;

    private ProtobufData() {}

    static JsonNode decode(FileDescriptor file, byte[] payload) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(payload);
        boolean hasName =
                payload.length > 3 && payload[1] == NAME_TAG && payload[2] > 0 && payload[0] == payload[2] + 2;
        Descriptor type = hasName ? named(file, in) : indexed(file, in);
        return Json.of(plain(DynamicMessage.parseFrom(type, in)));
    }

    private static Descriptor named(FileDescriptor file, CodedInputStream in) throws IOException {
        in.skipRawBytes(2);
        String name = in.readString();
        Descriptor type = file.findMessageTypeByName(name);
        if (type == null) {
            throw new IOException("the schema has no message [" + name + "]");
        }
        return type;
    }

    private static Descriptor indexed(FileDescriptor file, CodedInputStream in) throws IOException {
        int count = in.readSInt32();
        Descriptor type = file.getMessageTypes().get(count == 0 ? 0 : in.readSInt32());
        for (int level = 1; level < count; level++) {
            type = type.getNestedTypes().get(in.readSInt32());
        }
        return type;
    }

    private static Object plain(Object value) {
        if (value instanceof Message message) {
            Map<String, Object> fields = new LinkedHashMap<>();
            message.getAllFields().forEach((field, content) -> fields.put(field.getName(), plain(content)));
            if (!message.getUnknownFields().asMap().isEmpty()) {
                fields.put("unknown fields", message.getUnknownFields().toByteArray());
            }
            return fields;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(ProtobufData::plain).toList();
        }
        if (value instanceof ByteString bytes) {
            return bytes.toByteArray();
        }
        return value instanceof Number || value instanceof Boolean ? value : value.toString();
    }
}
