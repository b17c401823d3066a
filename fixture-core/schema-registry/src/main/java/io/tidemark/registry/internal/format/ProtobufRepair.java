package io.tidemark.registry.internal.format;

import com.squareup.wire.schema.internal.parser.OptionElement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Restores the escapes in a .proto file of the first format of the registry's topic. That format has Wire's layout, in
 * which each string is the last thing on its line, but has the characters of the string without any escapes. The default
 * of a bytes field also lacks its quotes.
 */
final class ProtobufRepair {
    private static final Pattern PART = Pattern.compile(
            "^(?<indent> *+)(?:(?:syntax =|import|reserved) [^\\n]*+"
                    + "|(?:\\w++ )?(?<type>\\S++) \\w++ = \\d++ \\[$"
                    + "|(?:\\w++ )?bytes \\w++ = \\d++ \\[default = (?<onlyBytes>.*?)(?=];$)"
                    + "|default = (?<value>.*?)(?=,\\n *+json_name = \"|\\n *+];$)"
                    + "|[^\"\\n]*+(?<string>\".*?\")(?=(?:];|;|,)?$))",
            Pattern.DOTALL | Pattern.MULTILINE | Pattern.UNIX_LINES);

    private static final Pattern KNOWN_ESCAPE = Pattern.compile("\\\\[\\\\\"'abfnrtvx0-7]");

    private ProtobufRepair() {}

    static String repair(String stored) {
        StringBuilder text = new StringBuilder();
        boolean isInBytesField = false;
        int position = 0;
        for (Matcher part = PART.matcher(stored); part.find(); ) {
            if (part.group("type") != null) {
                isInBytesField = part.group("type").equals("bytes");
            }
            String group =
                    part.group("onlyBytes") != null ? "onlyBytes" : part.group("value") != null ? "value" : "string";
            String written = part.group(group);
            if (written == null) {
                continue;
            }
            String value = written.replace("\n" + part.group("indent"), "\n");
            text.append(stored, position, part.start(group));
            if (group.equals("onlyBytes") || group.equals("value") && isInBytesField) {
                text.append(ProtobufString.ofBytes(value));
            } else {
                text.append(value.startsWith("\"") ? ProtobufString.of(value.substring(1, value.length() - 1)) : value);
            }
            position = part.end(group);
        }
        String repaired = text + stored.substring(position);
        return repaired.equals(stored) || isWrittenWithEscapes(stored) ? stored : repaired;
    }

    /** Later releases of Wire write escapes. The one on the class path has most likely written a valid file. */
    private static boolean isWrittenWithEscapes(String stored) {
        try {
            return new OptionElement("a", OptionElement.Kind.STRING, "\\", false)
                            .toSchema()
                            .contains("\\\\")
                    && !KNOWN_ESCAPE.matcher(stored).replaceAll("").contains("\\")
                    && !new ProtobufText(stored, false).print().isEmpty();
        } catch (LinkageError | RuntimeException cannotBeRead) {
            return false;
        }
    }
}
