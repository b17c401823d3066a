package io.tidemark.registry.internal.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one .proto file, the reader, reads the messages of another, the writer. The rules are those of
 * "Updating a message type" in Protobuf's language guide. Besides, a deserializer finds a message by its full name.
 */
final class ProtobufComparison {
    private final List<Violation> found = new ArrayList<>();
    private final Set<Descriptor> visited = new HashSet<>();

    private ProtobufComparison() {}

    static List<Violation> compare(FileDescriptor reader, FileDescriptor writer) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of(new Violation("PACKAGE_CHANGED", "package [" + writer.getPackage() + "]"));
        }
        ProtobufComparison comparison = new ProtobufComparison();
        writer.getMessageTypes()
                .forEach(
                        written -> comparison.compareMessage(reader.findMessageTypeByName(written.getName()), written));
        return comparison.found;
    }

    private void compareMessage(@Nullable Descriptor reader, Descriptor writer) {
        if (reader == null) {
            found.add(new Violation("MESSAGE_REMOVED", writer.getFullName()));
        } else if (visited.add(writer)) {
            writer.getFields().forEach(written -> compareField(reader.findFieldByNumber(written.getNumber()), written));
            reader.getFields().stream()
                    .filter(read -> read.isRequired() && writer.findFieldByNumber(read.getNumber()) == null)
                    .forEach(read -> add("REQUIRED_FIELD_ADDED", read));
            reader.getRealOneofs().forEach(oneOf -> compareOneOf(oneOf, writer));
            writer.getNestedTypes().stream()
                    .filter(nested -> !nested.getOptions().getMapEntry())
                    .forEach(nested -> compareMessage(reader.findNestedTypeByName(nested.getName()), nested));
        }
    }

    private void compareField(@Nullable FieldDescriptor read, FieldDescriptor written) {
        if (read == null) {
            if (written.isRequired()) {
                add("REQUIRED_FIELD_REMOVED", written);
            }
            return;
        }
        if (isMessage(read) != isMessage(written)) {
            add("FIELD_KIND_CHANGED", read);
        } else if (isMessage(read)) {
            if (read.isMapField() && written.isMapField() || encoding(read).equals(encoding(written))) {
                compareMessage(read.getMessageType(), written.getMessageType());
            } else {
                add("FIELD_NAMED_TYPE_CHANGED", read);
            }
        } else if (!encoding(read).equals(encoding(written))) {
            add("FIELD_SCALAR_KIND_CHANGED", read);
        } else if (isNumber(read)
                && (read.isRepeated() != written.isRepeated() || read.isRequired() != written.isRequired())) {
            add("FIELD_NUMERIC_LABEL_CHANGED", read);
        }
    }

    /** A reader keeps one field of a oneof, so the writer must not be able to set two of them. */
    private void compareOneOf(OneofDescriptor read, Descriptor writer) {
        Set<Integer> numbers =
                read.getFields().stream().map(FieldDescriptor::getNumber).collect(Collectors.toSet());
        List<FieldDescriptor> known = writer.getFields().stream()
                .filter(field -> numbers.contains(field.getNumber()))
                .toList();
        long independent = known.stream()
                .filter(field -> field.getRealContainingOneof() == null)
                .count();
        if (independent > 0 && known.size() > 1) {
            found.add(new Violation(
                    independent > 1 ? "MULTIPLE_FIELDS_MOVED_TO_ONEOF" : "FIELD_MOVED_TO_EXISTING_ONEOF",
                    read.getFullName()));
        }
        writer.getRealOneofs().stream()
                .filter(written -> written.getName().equals(read.getName()))
                .flatMap(written -> written.getFields().stream())
                .filter(field -> !numbers.contains(field.getNumber()))
                .forEach(field -> add("ONEOF_FIELD_REMOVED", field));
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    private static boolean isNumber(FieldDescriptor field) {
        return field.getLiteType().isPackable();
    }

    /** Returns the same name for types that can replace each other. */
    private static String encoding(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> "varint";
            case SINT32, SINT64 -> "zigzag";
            case STRING -> "bytes";
            case SFIXED32 -> "fixed32";
            case SFIXED64 -> "fixed64";
            case GROUP -> "group " + ProtobufPrinter.typeOf(field);
            default -> ProtobufPrinter.typeOf(field);
        };
    }

    private void add(String rule, FieldDescriptor field) {
        found.add(new Violation(rule, field.getFullName() + " = " + field.getNumber()));
    }
}
