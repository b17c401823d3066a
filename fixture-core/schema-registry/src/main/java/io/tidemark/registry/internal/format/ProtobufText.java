package io.tidemark.registry.internal.format;

import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A .proto file as Wire has parsed it. Its tree has placeholders for strings, and belongs to one thread. */
final class ProtobufText {
    /** Wire writes the default of a bytes field without quotes. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\"?@(\\d+)\"?");

    private final ProtoFileElement tree;
    private final List<ProtobufString> strings;
    private final Set<String> words;

    /** @param isLimited true to refuse a file that is beyond the {@link SchemaLimits} */
    ProtobufText(String text, boolean isLimited) {
        ProtobufScanner scanner = new ProtobufScanner(text, isLimited);
        this.tree = ProtoParser.Companion.parse(Location.get("schema"), scanner.masked());
        this.strings = scanner.strings();
        this.words = scanner.words();
        if (isLimited) {
            tree.getTypes().forEach(ProtobufText::requireSmallOneOfs);
        }
    }

    private static void requireSmallOneOfs(TypeElement type) {
        if (type instanceof MessageElement message) {
            SchemaLimits.require(
                    message.getOneOfs().stream()
                            .mapToInt(oneOf -> Math.max(1, oneOf.getFields().size()))
                            .sum(),
                    SchemaLimits.MAX_ONEOF_FIELDS,
                    "fields in the oneofs of a message");
            type.getNestedTypes().forEach(ProtobufText::requireSmallOneOfs);
        }
    }

    ProtoFileElement tree() {
        return tree;
    }

    /** Returns the string that a value of the tree stands for. */
    ProtobufString string(Object value) {
        String text = value.toString();
        return text.startsWith("@") ? strings.get(Integer.parseInt(text.substring(1))) : ProtobufString.of(text);
    }

    /** Returns the value that stands for a string in the tree. */
    String placeholder(ProtobufString string) {
        strings.add(string);
        return "@" + (strings.size() - 1);
    }

    /**
     * Returns the file in Wire's layout, without comments and empty lines.
     *
     * @throws IllegalArgumentException if Wire has left out a declaration
     */
    String print() {
        String masked = tree.toSchema()
                .lines()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("//"))
                .collect(Collectors.joining("\n", "", "\n"));
        requireAllNames(masked);
        return PLACEHOLDER
                .matcher(masked)
                .replaceAll(found -> Matcher.quoteReplacement(
                        strings.get(Integer.parseInt(found.group(1))).toString()));
    }

    private void requireAllNames(String printed) {
        Set<String> kept = Pattern.compile("\\w+")
                .matcher(printed)
                .results()
                .map(found -> found.group())
                .collect(Collectors.toSet());
        List<String> lost = words.stream()
                .filter(word -> !kept.containsAll(List.of(word.split("\\W+"))))
                .limit(10)
                .toList();
        if (!lost.isEmpty()) {
            throw new IllegalArgumentException("Wire's parser drops the declaration with the words " + lost
                    + "; remove it, or replace a group in it with a message");
        }
    }

    /** Moves the messages for the entries of maps behind the other messages, and returns whether one has moved. */
    boolean moveMapEntriesLast() {
        return moveMapEntriesLast(tree.getTypes());
    }

    private static boolean moveMapEntriesLast(List<TypeElement> types) {
        boolean mustMove = types.stream()
                .dropWhile(type -> !isMapEntry(type))
                .anyMatch(type -> type instanceof MessageElement && !isMapEntry(type));
        if (mustMove) {
            types.sort(Comparator.comparing(ProtobufText::isMapEntry));
        }
        for (TypeElement type : types) {
            mustMove |= moveMapEntriesLast(type.getNestedTypes());
        }
        return mustMove;
    }

    static boolean isMapEntry(TypeElement type) {
        return type.getOptions().stream()
                .anyMatch(option -> option.getName().equals("map_entry")
                        && option.getValue().equals("true"));
    }
}
