package io.tidemark.registry.internal.format;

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
import com.google.protobuf.Message;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import io.tidemark.registry.schema.SchemaSource;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A .proto file. Clients send it as text, or as a serialized descriptor in Base64.
 *
 * @param hasDetails false if it came as a descriptor, of which the {@link ProtobufDetails} are not kept
 */
record ProtobufSchema(FileDescriptor file, String canonical, boolean hasDetails) implements ParsedSchema {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+=*");

    /** @param isLimited true to refuse a file that is beyond the {@link SchemaLimits} */
    static ParsedSchema parse(String source, Map<String, ParsedSchema> references, boolean isLimited) {
        try {
            boolean isText = !BASE64.matcher(source).matches();
            ProtobufText text = new ProtobufText(
                    isText ? source : ProtobufPrinter.print(link(deserialize(source), references), false), isLimited);
            FileDescriptorProto file = ProtobufDescriptors.of(text);
            return new ProtobufSchema(link(isLimited ? withinLimits(file) : file, references), text.print(), isText);
        } catch (InvalidProtocolBufferException | DescriptorValidationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static FileDescriptorProto deserialize(String base64) throws InvalidProtocolBufferException {
        byte[] bytes = Base64.getDecoder().decode(base64);
        SchemaLimits.require(bytes.length, SchemaLimits.MAX_DESCRIPTOR_BYTES, "bytes in a serialized descriptor");
        FileDescriptorProto file = FileDescriptorProto.parseFrom(bytes);
        if (file.getSyntax().equals("editions")) {
            throw ProtobufScanner.editionsAreRefused();
        }
        int count = declarationCount(file, file.getPackage().length());
        SchemaLimits.require(count, SchemaLimits.MAX_PROTOBUF_DECLARATIONS, "declarations");
        return withinLimits(file);
    }

    /** Linking builds the full name of each declaration, and a descriptor for each import. */
    private static FileDescriptorProto withinLimits(FileDescriptorProto file) {
        declarationCount(file, file.getPackage().length());
        SchemaLimits.require(file.getDependencyCount(), SchemaLimits.MAX_REFERENCES, "imports");
        return file;
    }

    /** Counts the named parts of a descriptor, and refuses a full name that is too long. */
    private static int declarationCount(Message declaration, int nameChars) {
        SchemaLimits.require(nameChars, SchemaLimits.MAX_NAME_CHARS, "characters in a name");
        int count = 0;
        for (Object value : declaration.getAllFields().values()) {
            for (Object element : value instanceof List<?> list ? list : List.of()) {
                if (element instanceof Message part
                        && part.getDescriptorForType().findFieldByName("name") != null) {
                    Object name = part.getField(part.getDescriptorForType().findFieldByName("name"));
                    count += 1
                            + declarationCount(
                                    part, nameChars + 1 + name.toString().length());
                }
            }
        }
        return count;
    }

    private static FileDescriptor link(FileDescriptorProto file, Map<String, ParsedSchema> references)
            throws DescriptorValidationException {
        Map<String, FileDescriptor> imports = new HashMap<>();
        for (String name : file.getDependencyList()) {
            if (!imports.containsKey(name)) {
                imports.put(name, imported(name, references));
            }
        }
        return FileDescriptor.buildFrom(
                file, file.getDependencyList().stream().map(imports::get).toArray(FileDescriptor[]::new));
    }

    private static FileDescriptor imported(String name, Map<String, ParsedSchema> references)
            throws DescriptorValidationException {
        Optional<FileDescriptor> wellKnown =
                wellKnownFiles().filter(file -> file.getName().equals(name)).findFirst();
        if (wellKnown.isPresent()) {
            return wellKnown.get();
        }
        ParsedSchema schema = references.get(name);
        if (schema == null && name.matches("(google/type|confluent|confluent/type)/\\w+\\.proto")) {
            String text = ProtobufBuiltIns.find(name)
                    .orElseGet(() -> SchemaSource.file(name).text());
            schema = parse(text, Map.of(), false);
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
        return ProtobufPrinter.print(file, true);
    }

    @Override
    public boolean isServedBy(ParsedSchema registered) {
        ProtobufText other = new ProtobufText(registered.canonical(), false);
        return !other.moveMapEntriesLast()
                && (!hasDetails
                        || ProtobufDetails.of(new ProtobufText(canonical, false))
                                .equals(ProtobufDetails.of(other)));
    }

    /** A serializer that normalizes does not count the entries of maps in the indexes of a message. */
    @Override
    public String canonicalForNormalizing() {
        ProtobufText text = new ProtobufText(canonical, false);
        return text.moveMapEntriesLast() ? text.print() : canonical;
    }

    @Override
    public String withTagsOf(ParsedSchema previous) {
        return ProtobufTags.copy(previous.canonical(), canonical);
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
    public String decode(byte[] payload) throws IOException {
        return ProtobufData.decode(file, payload, null);
    }

    @Override
    public String interpret(byte[] payload, WantedFields wanted) throws IOException {
        return ProtobufData.decode(file, payload, wanted);
    }
}
