package io.tidemark.registry.internal.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a parsed .proto file into a descriptor. It leaves out services, extensions and custom options. */
final class ProtobufDescriptors {
    private static final Pattern MAP = Pattern.compile("map<\\s*(\\w+)\\s*,\\s*([\\w.]+)\\s*>");
    private static final Pattern SCALAR = Pattern.compile("double|float|bool|string|bytes|([us]?int|s?fixed)(32|64)");

    private final ProtobufText text;

    private ProtobufDescriptors(ProtobufText text) {
        this.text = text;
    }

    static FileDescriptorProto of(ProtobufText text) {
        return new ProtobufDescriptors(text).file(text.tree());
    }

    /** Returns the fields of a message and of its oneofs. */
    static Stream<FieldElement> fieldsOf(MessageElement message) {
        return Stream.concat(
                message.getFields().stream(),
                message.getOneOfs().stream().flatMap(oneOf -> oneOf.getFields().stream()));
    }

    private FileDescriptorProto file(ProtoFileElement parsed) {
        boolean isProto3 = String.valueOf(parsed.getSyntax()).equals("proto3");
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("default")
                .setSyntax(isProto3 ? "proto3" : "proto2")
                .addAllDependency(parsed.getImports().stream().map(this::string).toList());
        parsed.getPublicImports()
                .forEach(name ->
                        file.addPublicDependency(file.getDependencyCount()).addDependency(string(name)));
        Optional.ofNullable(parsed.getPackageName()).ifPresent(file::setPackage);
        setOptions(parsed.getOptions(), file.getOptionsBuilder());
        for (TypeElement type : parsed.getTypes()) {
            if (type instanceof MessageElement message) {
                file.addMessageType(message(message, isProto3));
            } else {
                file.addEnumType(enumeration((EnumElement) type));
            }
        }
        return file.build();
    }

    private DescriptorProto message(MessageElement parsed, boolean isProto3) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(parsed.getName());
        setOptions(parsed.getOptions(), message.getOptionsBuilder());
        for (TypeElement type : parsed.getNestedTypes()) {
            if (type instanceof MessageElement nested) {
                message.addNestedType(message(nested, isProto3));
            } else {
                message.addEnumType(enumeration((EnumElement) type));
            }
        }
        parsed.getGroups().forEach(group -> addGroup(message, group, isProto3));
        for (OneOfElement oneOf : parsed.getOneOfs()) {
            oneOf.getGroups()
                    .forEach(group -> addGroup(message, group, isProto3).setOneofIndex(message.getOneofDeclCount()));
            oneOf.getFields().forEach(field -> addField(message, field).setOneofIndex(message.getOneofDeclCount()));
            message.addOneofDeclBuilder().setName(oneOf.getName());
        }
        for (FieldElement field : parsed.getFields()) {
            FieldDescriptorProto.Builder added = addField(message, field);
            if (isProto3 && field.getLabel() == Field.Label.OPTIONAL) {
                added.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + field.getName());
            }
        }
        return message.build();
    }

    /** A group is a nested message and a field with its name in lower case. */
    private FieldDescriptorProto.Builder addGroup(
            DescriptorProto.Builder message, GroupElement group, boolean isProto3) {
        if (isProto3) {
            throw new IllegalArgumentException("proto3 has no groups; make [" + group.getName() + "] a nested message");
        }
        DescriptorProto.Builder type = message.addNestedTypeBuilder().setName(group.getName());
        group.getFields().forEach(field -> addField(type, field));
        return addField(message, group.getName().toLowerCase(Locale.ROOT), group.getTag(), group.getName())
                .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setLabel(label(group.getLabel()));
    }

    private static FieldDescriptorProto.Label label(Field.@Nullable Label label) {
        if (label == Field.Label.REPEATED) {
            return FieldDescriptorProto.Label.LABEL_REPEATED;
        }
        return label == Field.Label.REQUIRED
                ? FieldDescriptorProto.Label.LABEL_REQUIRED
                : FieldDescriptorProto.Label.LABEL_OPTIONAL;
    }

    private FieldDescriptorProto.Builder addField(DescriptorProto.Builder message, FieldElement parsed) {
        Matcher map = MAP.matcher(parsed.getType());
        String type =
                map.matches() ? addMapEntry(message, parsed.getName(), map.group(1), map.group(2)) : parsed.getType();
        FieldDescriptorProto.Builder field = addField(message, parsed.getName(), parsed.getTag(), type);
        field.setLabel(label(map.matches() ? Field.Label.REPEATED : parsed.getLabel()));
        Optional.ofNullable(parsed.getDefaultValue())
                .map(text::string)
                .map(value -> type.equals("bytes") ? TextFormat.escapeBytes(value.bytes()) : value.value())
                .ifPresent(field::setDefaultValue);
        Optional.ofNullable(parsed.getJsonName()).map(this::string).ifPresent(field::setJsonName);
        setOptions(parsed.getOptions(), field.getOptionsBuilder());
        return field;
    }

    private static FieldDescriptorProto.Builder addField(
            DescriptorProto.Builder message, String name, int number, String type) {
        FieldDescriptorProto.Builder field = message.addFieldBuilder()
                .setName(name)
                .setNumber(number)
                .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL);
        return SCALAR.matcher(type).matches()
                ? field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
                : field.setTypeName(type);
    }

    /** A map is a repeated message with a key and a value. Returns the name of that message. */
    private static String addMapEntry(DescriptorProto.Builder message, String field, String key, String value) {
        DescriptorProto.Builder entry =
                message.addNestedTypeBuilder().setName(ProtobufPrinter.camelCase("_" + field) + "Entry");
        entry.getOptionsBuilder().setMapEntry(true);
        addField(entry, "key", 1, key);
        addField(entry, "value", 2, value);
        return entry.getName();
    }

    private EnumDescriptorProto enumeration(EnumElement parsed) {
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(parsed.getName());
        setOptions(parsed.getOptions(), type.getOptionsBuilder());
        parsed.getConstants()
                .forEach(constant ->
                        type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag()));
        return type.build();
    }

    private void setOptions(List<OptionElement> parsed, Message.Builder options) {
        for (OptionElement option : parsed) {
            FieldDescriptor known = options.getDescriptorForType().findFieldByName(option.getName());
            if (known == null || known.isRepeated() || option.isParenthesized()) {
                continue;
            }
            String value = string(option.getValue());
            if (known.getType() == FieldDescriptor.Type.BOOL) {
                options.setField(known, Boolean.valueOf(value));
            } else if (known.getType() == FieldDescriptor.Type.STRING) {
                options.setField(known, value);
            }
        }
    }

    private String string(Object value) {
        return text.string(value).value();
    }
}
