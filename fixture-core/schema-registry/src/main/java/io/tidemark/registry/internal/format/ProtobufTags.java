package io.tidemark.registry.internal.format;

import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies Confluent's tags to the messages and fields with the same names in another .proto file. */
final class ProtobufTags {
    private static final String META_FILE = "confluent/meta.proto";
    private static final String TAGS = "tags";

    private final ProtobufText from;
    private final ProtobufText to;
    private boolean hasCopied;

    private ProtobufTags(ProtobufText from, ProtobufText to) {
        this.from = from;
        this.to = to;
    }

    /** Both texts are canonical. */
    static String copy(String from, String to) {
        String imported = "import \"" + META_FILE + "\";\n";
        ProtobufTags tags = new ProtobufTags(
                new ProtobufText(from, false),
                new ProtobufText(to.contains('"' + META_FILE + '"') ? to : to + imported, false));
        tags.copyTypes(tags.from.tree().getTypes(), tags.to.tree().getTypes());
        return tags.hasCopied ? tags.to.print() : to;
    }

    private void copyTypes(List<TypeElement> sources, List<TypeElement> targets) {
        Map<String, TypeElement> byName = sources.stream()
                .collect(Collectors.toMap(TypeElement::getName, type -> type, (first, second) -> first));
        for (TypeElement type : targets) {
            if (type instanceof MessageElement target && byName.get(type.getName()) instanceof MessageElement source) {
                copyOption("confluent.message_meta", source.getOptions(), target.getOptions());
                Map<String, FieldElement> fields = ProtobufDescriptors.fieldsOf(source)
                        .collect(Collectors.toMap(FieldElement::getName, field -> field, (first, second) -> first));
                target.getFields().replaceAll(field -> tagged(fields, field));
                target.getOneOfs().forEach(oneOf -> oneOf.getFields().replaceAll(field -> tagged(fields, field)));
                copyTypes(source.getNestedTypes(), target.getNestedTypes());
            }
        }
    }

    private FieldElement tagged(Map<String, FieldElement> sources, FieldElement field) {
        List<OptionElement> options = new ArrayList<>(field.getOptions());
        FieldElement source = sources.get(field.getName());
        if (source == null || !copyOption("confluent.field_meta", source.getOptions(), options)) {
            return field;
        }
        return new FieldElement(
                field.getLocation(),
                field.getLabel(),
                field.getType(),
                field.getName(),
                field.getDefaultValue(),
                field.getJsonName(),
                field.getTag(),
                field.getDocumentation(),
                options);
    }

    /** Returns whether a tag was missing. */
    private boolean copyOption(String name, List<OptionElement> source, List<OptionElement> target) {
        List<ProtobufString> present = tags(name, target).map(to::string).toList();
        List<String> missing = tags(name, source)
                .map(from::string)
                .filter(tag -> !present.contains(tag))
                .map(to::placeholder)
                .toList();
        if (missing.isEmpty()) {
            return false;
        }
        // An option can be set as a whole only once, and only before its members.
        Map<Object, Object> whole = new LinkedHashMap<>();
        for (OptionElement option : List.copyOf(target)) {
            if (option.getName().endsWith(name) && option.getValue() instanceof Map<?, ?> members) {
                whole.putAll(members);
                target.remove(option);
            }
        }
        whole.put(
                TAGS,
                Stream.concat(elements(whole.getOrDefault(TAGS, List.of())), missing.stream())
                        .toList());
        target.add(0, new OptionElement(name, OptionElement.Kind.MAP, whole, true));
        hasCopied = true;
        return true;
    }

    private static Stream<Object> tags(String name, List<OptionElement> options) {
        return options.stream()
                .filter(option -> option.getName().endsWith(name))
                .map(option -> option.getValue() instanceof OptionElement member
                        ? Map.of(member.getName(), member.getValue())
                        : option.getValue())
                .flatMap(value -> value instanceof Map<?, ?> members && members.get(TAGS) != null
                        ? elements(members.get(TAGS))
                        : Stream.empty());
    }

    private static Stream<Object> elements(Object value) {
        return value instanceof List<?> list ? list.stream().map(element -> element) : Stream.of(value);
    }
}
