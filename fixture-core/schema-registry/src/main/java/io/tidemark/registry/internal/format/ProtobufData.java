package io.tidemark.registry.internal.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a Protobuf message to JSON. Confluent's serializers write the indexes of its type before it, and Apicurio's
 * write a small message with its name.
 */
final class ProtobufData {
    /** The tag of field 1 with a length. */
    private static final int NAME_TAG = 0x0a;

    private ProtobufData() {}

    /** @param wanted null for the stored form */
    static String decode(FileDescriptor file, byte[] payload, @Nullable WantedFields wanted) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(payload);
        boolean hasName =
                payload.length > 3 && payload[1] == NAME_TAG && payload[2] > 0 && payload[0] == payload[2] + 2;
        Descriptor type = hasName ? named(file, in) : indexed(file, in);
        Message message = DynamicMessage.parseFrom(type, in);
        return write(wanted == null ? message : new ProtobufMeaning(wanted).of(message), new DecodedText())
                .toString();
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
        Descriptor type = at(file.getMessageTypes(), count == 0 ? 0 : in.readSInt32());
        for (int level = 1; level < count; level++) {
            type = at(type.getNestedTypes(), in.readSInt32());
        }
        return type;
    }

    private static Descriptor at(List<Descriptor> messages, int index) throws IOException {
        if (index < 0 || index >= messages.size()) {
            throw new IOException("the schema has no message with the index " + index);
        }
        return messages.get(index);
    }

    private static DecodedText write(@Nullable Object value, DecodedText text) throws IOException {
        if (value instanceof Map<?, ?> map) {
            text.add("{");
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                write(entry.getValue(), text.member(String.valueOf(entry.getKey())));
            }
            return text.add("}");
        }
        if (value instanceof Message message) {
            text.add("{");
            for (Map.Entry<FieldDescriptor, Object> field :
                    message.getAllFields().entrySet()) {
                write(field.getValue(), text.member(field.getKey().getName()));
            }
            if (!message.getUnknownFields().asMap().isEmpty()) {
                text.member("unknown fields").value(message.getUnknownFields().toByteArray());
            }
            return text.add("}");
        }
        if (value instanceof List<?> list) {
            text.add("[");
            for (Object element : list) {
                write(element, text.next());
            }
            return text.add("]");
        }
        if (value instanceof ByteString bytes) {
            return text.value(bytes.toByteArray());
        }
        return text.value(
                value == null || value instanceof Number || value instanceof Boolean ? value : value.toString());
    }
}
