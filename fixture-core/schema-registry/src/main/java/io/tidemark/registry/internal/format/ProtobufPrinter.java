package io.tidemark.registry.internal.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a descriptor as a .proto file, with full type names and with the fields in the order of their numbers. */
final class ProtobufPrinter {
    private static final Pattern WORD_START = Pattern.compile("_+(\\w?)");

    private final StringJoiner text = new StringJoiner("\n");
    private final boolean isProto3;
    private final boolean sortsMapEntries;

    private ProtobufPrinter(boolean isProto3, boolean sortsMapEntries) {
        this.isProto3 = isProto3;
        this.sortsMapEntries = sortsMapEntries;
    }

    /** @param sortsMapEntries false to keep the indexes of all messages */
    static String print(FileDescriptor file, boolean sortsMapEntries) {
        String syntax =
                file.toProto().getSyntax().isEmpty() ? "proto2" : file.toProto().getSyntax();
        ProtobufPrinter printer = new ProtobufPrinter(syntax.equals("proto3"), sortsMapEntries);
        printer.text.add("syntax = " + quoted(syntax) + ";");
        if (!file.getPackage().isEmpty()) {
            printer.text.add("package " + file.getPackage() + ";");
        }
        file.getDependencies().stream()
                .map(other -> "import " + (file.getPublicDependencies().contains(other) ? "public " : "")
                        + quoted(other.getName()) + ";")
                .sorted()
                .forEach(printer.text::add);
        printer.printOptions(file.getOptions());
        file.getMessageTypes().forEach(printer::printMessage);
        file.getEnumTypes().forEach(printer::printEnum);
        return printer.text.toString();
    }

    static String typeOf(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE, GROUP -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    static String camelCase(String name) {
        return WORD_START.matcher(name).replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    }

    private void printMessage(Descriptor message) {
        text.add("message " + message.getName() + " {");
        printOptions(message.getOptions());
        printFields(message.getFields().stream().filter(field -> field.getRealContainingOneof() == null));
        for (OneofDescriptor oneOf : message.getRealOneofs()) {
            text.add("oneof " + oneOf.getName() + " {");
            printFields(oneOf.getFields().stream());
            text.add("}");
        }
        Set<Descriptor> groups = message.getFields().stream()
                .filter(field -> field.getType() == FieldDescriptor.Type.GROUP)
                .map(FieldDescriptor::getMessageType)
                .collect(Collectors.toSet());
        message.getNestedTypes().stream()
                .filter(nested -> !groups.contains(nested))
                .sorted(Comparator.comparing(
                        nested -> sortsMapEntries && nested.getOptions().getMapEntry() ? nested.getName() : ""))
                .forEach(this::printMessage);
        message.getEnumTypes().forEach(this::printEnum);
        text.add("}");
    }

    private void printFields(Stream<FieldDescriptor> fields) {
        fields.sorted().forEach(field -> {
            if (field.getType() == FieldDescriptor.Type.GROUP) {
                printGroup(field);
                return;
            }
            List<String> options = options(field.getOptions());
            if (field.hasDefaultValue()) {
                options.add("default = " + defaultOf(field));
            }
            if (!field.getJsonName().equals(camelCase(field.getName()))) {
                options.add("json_name = " + quoted(field.getJsonName()));
            }
            text.add(label(field) + typeOf(field) + " " + field.getName() + " = " + field.getNumber()
                    + (options.isEmpty() ? "" : " " + options) + ";");
        });
    }

    private void printGroup(FieldDescriptor field) {
        Descriptor group = field.getMessageType();
        if (!field.getContainingType().equals(group.getContainingType())
                || !group.getNestedTypes().isEmpty()
                || !group.getEnumTypes().isEmpty()
                || !group.getOneofs().isEmpty()
                || group.getFields().stream().anyMatch(inner -> inner.getType() == FieldDescriptor.Type.GROUP)) {
            throw new IllegalArgumentException(
                    "Wire's parser accepts only fields in group [" + field.getFullName() + "]; use a nested message");
        }
        text.add(label(field) + "group " + group.getName() + " = " + field.getNumber() + " {");
        printFields(group.getFields().stream());
        text.add("}");
    }

    private static String defaultOf(FieldDescriptor field) {
        String value = field.toProto().getDefaultValue();
        return switch (field.getType()) {
            case STRING -> quoted(value);
            // A descriptor has bytes with their escapes.
            case BYTES -> ProtobufString.parse(value).toString();
            default -> value;
        };
    }

    private String label(FieldDescriptor field) {
        if (field.isRepeated() || field.isRequired()) {
            return field.isRepeated() ? "repeated " : "required ";
        }
        return field.toProto().getProto3Optional() || !isProto3 && field.getContainingOneof() == null
                ? "optional "
                : "";
    }

    private void printEnum(EnumDescriptor type) {
        text.add("enum " + type.getName() + " {");
        printOptions(type.getOptions());
        type.getValues().forEach(value -> text.add(value.getName() + " = " + value.getNumber() + ";"));
        text.add("}");
    }

    private void printOptions(Message options) {
        options(options).forEach(option -> text.add("option " + option + ";"));
    }

    private static List<String> options(Message options) {
        List<String> all = new ArrayList<>();
        options.getAllFields().forEach((option, value) -> {
            if (value instanceof String || value instanceof Boolean) {
                all.add(option.getName() + " = " + (value instanceof String string ? quoted(string) : value));
            }
        });
        return all;
    }

    private static String quoted(String value) {
        return ProtobufString.of(value).toString();
    }
}
