package io.tidemark.registry.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import io.tidemark.registry.schema.SchemaSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A .proto file. Clients send it as text, or as a serialized descriptor in Base64. */
record ProtobufSchema(FileDescriptor file, String canonical) implements ParsedSchema {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+=*");

    static ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        try {
            String source = BASE64.matcher(text).matches()
                    ? ProtobufPrinter.print(link(
                            FileDescriptorProto.parseFrom(Base64.getDecoder().decode(text)), references))
                    : text;
            ProtoFileElement parsed = ProtoParser.Companion.parse(Location.get("schema"), source);
            String withoutComments = parsed.toSchema()
                    .lines()
                    .filter(line -> !line.isBlank() && !line.strip().startsWith("//"))
                    .collect(Collectors.joining("\n", "", "\n"));
            return new ProtobufSchema(link(ProtobufDescriptors.of(parsed), references), withoutComments);
        } catch (InvalidProtocolBufferException | DescriptorValidationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static FileDescriptor link(FileDescriptorProto file, Map<String, ParsedSchema> references)
            throws DescriptorValidationException {
        List<FileDescriptor> imports = new ArrayList<>();
        for (String name : file.getDependencyList()) {
            imports.add(imported(name, references));
        }
        return FileDescriptor.buildFrom(file, imports.toArray(FileDescriptor[]::new));
    }

    private static FileDescriptor imported(String name, Map<String, ParsedSchema> references)
            throws DescriptorValidationException {
        Optional<FileDescriptor> wellKnown =
                wellKnownFiles().filter(file -> file.getName().equals(name)).findFirst();
        if (wellKnown.isPresent()) {
            return wellKnown.get();
        }
        ParsedSchema schema = references.get(name);
        // Serializers do not register these files, because Confluent's registry has them built in.
        if (schema == null && name.matches("(google/type|confluent|confluent/type)/\\w+\\.proto")) {
            schema = parse(SchemaSource.file(name).text(), Map.of());
        }
        if (schema == null) {
            throw new IllegalArgumentException(
                    "import [" + name + "] is not among the references " + references.keySet());
        }
        FileDescriptor file = ((ProtobufSchema) schema).file;
        return FileDescriptor.buildFrom(
                file.toProto().toBuilder().setName(name).build(),
                file.getDependencies().toArray(FileDescriptor[]::new));
    }

    private static Stream<FileDescriptor> wellKnownFiles() {
        return Stream.of(
                AnyProto.getDescriptor(),
                ApiProto.getDescriptor(),
                DescriptorProtos.getDescriptor(),
                DurationProto.getDescriptor(),
                EmptyProto.getDescriptor(),
                FieldMaskProto.getDescriptor(),
                SourceContextProto.getDescriptor(),
                StructProto.getDescriptor(),
                TimestampProto.getDescriptor(),
                TypeProto.getDescriptor(),
                WrappersProto.getDescriptor());
    }

    @Override
    public Object normalized() {
        return ProtobufPrinter.print(file);
    }

    @Override
    public String serialized() {
        FileDescriptorProto.Builder copy = file.toProto().toBuilder();
        file.getMessageTypes().forEach(message -> qualify(message, copy.getMessageTypeBuilder(message.getIndex())));
        return Base64.getEncoder().encodeToString(copy.build().toByteArray());
    }

    /** Libraries of other languages need the full names of types, as protoc writes them. */
    private static void qualify(Descriptor message, DescriptorProto.Builder copy) {
        for (FieldDescriptor field : message.getFields()) {
            FieldDescriptorProto.Builder qualified = copy.getFieldBuilder(field.getIndex())
                    .setType(field.getType().toProto())
                    .setJsonName(field.getJsonName());
            if (qualified.hasTypeName()) {
                qualified.setTypeName(ProtobufPrinter.typeOf(field));
            }
        }
        message.getNestedTypes().forEach(nested -> qualify(nested, copy.getNestedTypeBuilder(nested.getIndex())));
    }

    @Override
    public List<Violation> violationsReading(ParsedSchema writer) {
        return ProtobufComparison.compare(file, ((ProtobufSchema) writer).file);
    }

    @Override
    public JsonNode decode(byte[] payload) throws IOException {
        return ProtobufData.decode(file, payload);
    }
}
