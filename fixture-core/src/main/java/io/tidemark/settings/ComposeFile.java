package io.tidemark.settings;

import io.tidemark.broker.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads a properties file whose lines may also be those below {@code environment:} in a compose file, as a map or a list. */
final class ComposeFile {
    private static final Pattern VARIABLE = Pattern.compile(
            "(?<mark>-\\h+|export\\h+)?(?<quote>[\"']?)(?<name>[A-Z][A-Z0-9_][\\w.-]*+)(?<closed>[\"']?)\\h*(?<sign>[:=]|$)(?<value>.*)");
    private static final Pattern HEADER = Pattern.compile("---|environment:(\\h+[&#].*)?");
    private static final Pattern OTHER_YAML = Pattern.compile("(services|image|ports|<<)\\h*:.*|-\\h.*");
    private static final Pattern NO_PROPERTY = Pattern.compile("[^a-z].*|export|environment|services|image|ports");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\$|\\$\\{(\\w++)(?::?-([^${}]*+)|:?\\?[^${}]*+)?}");

    private ComposeFile() {}

    /** Returns true if a file that was read as properties has a line that is none. Only such a file must be Unicode. */
    static boolean hasOtherLines(Map<String, String> properties) {
        return properties.keySet().stream().anyMatch(NO_PROPERTY.asMatchPredicate());
    }

    /** @throws IOException if the text is neither; the message continues "Cannot read [file]: " */
    static SortedMap<String, String> read(byte[] bytes) throws IOException {
        List<String> lines = UserText.decode(bytes).lines().toList();
        SortedMap<String, String> variables = new TreeMap<>();
        StringBuilder properties = new StringBuilder();
        boolean isContinued = false;
        for (int at = 0, next = 1; at < lines.size(); at = next++) {
            String line = UserText.strip(lines.get(at));
            Matcher variable = VARIABLE.matcher(line);
            if (!isContinued && variable.matches() && !isProperty(variable)) {
                // Compose lets a quoted text continue at any indentation.
                String start = UserText.strip(variable.group("value"));
                boolean isOpen = isQuoted(start)
                        && variable.group("quote").equals(variable.group("closed"))
                        && start.indexOf(start.charAt(0), 1) < 0;
                while (next < lines.size() && (isOpen || continues(lines.get(at), lines.get(next)))) {
                    isOpen = isOpen && lines.get(next).indexOf(start.charAt(0)) < 0;
                    next++;
                }
                String value = valueOf(variable, lines.subList(at + 1, next));
                if (value != null) {
                    variables.put(variable.group("name"), value);
                }
            } else if (!isContinued && OTHER_YAML.matcher(line).matches()) {
                throw new IOException(
                        "line " + (at + 1) + " is YAML, and no variable; keep only the variables below the"
                                + " environment: of one broker, with those of an anchor in place of <<");
            } else if (!HEADER.matcher(line).matches()) {
                properties.append(lines.get(at));
                isContinued = line.endsWith("\\") && !line.startsWith("#");
            }
            // An error names the line of the file.
            properties.append("\n".repeat(next - at));
        }
        variables.putAll(UserText.properties(properties.toString().getBytes(StandardCharsets.UTF_8)));
        return variables;
    }

    /** A line without anything of a compose file keeps the escapes of a properties file. */
    private static boolean isProperty(Matcher variable) {
        String value = UserText.strip(variable.group("value"));
        return variable.group("mark") == null
                && variable.group("quote").isEmpty()
                && !isQuoted(value)
                && !value.contains("${")
                && (!variable.group("sign").equals(":") || value.contains("\\"));
    }

    /** The first line of a pasted block has often lost its indentation, so a deeper line may be the next variable. */
    private static boolean continues(String first, String line) {
        String text = UserText.strip(line);
        Matcher variable = VARIABLE.matcher(text);
        boolean isNext =
                variable.matches() && (variable.group("mark") != null || text.matches("[^:=]+(:(\\h.*)?|=.*)"));
        return text.isEmpty() || (!isNext && line.indexOf(text) > first.indexOf(UserText.strip(first)));
    }

    /** Returns null for a variable without a value that the environment does not have either. */
    private static @Nullable String valueOf(Matcher variable, List<String> below) throws IOException {
        String name = variable.group("name");
        String first = UserText.strip(variable.group("value"));
        String rest = below.stream()
                .map(UserText::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .collect(Collectors.joining("\n"));
        String value;
        if (first.matches("[|>][+-]?(\\h+#.*)?")) {
            value = rest;
        } else {
            String opening = variable.group("closed").isEmpty() ? variable.group("quote") : "";
            String text = (opening + first + "\n" + rest).strip();
            if (text.isEmpty() && !variable.group("sign").equals("=")) {
                return System.getenv(name);
            }
            value = isQuoted(text) ? unquoted(name, text) : text.replaceAll("(?:^|\\h)#.*", "");
        }
        // An image writes the value into a properties file, where a backslash continues a line.
        return substituted(value.replace("\\\n", "").replace('\n', ' '));
    }

    private static boolean isQuoted(String text) {
        return text.startsWith("'") || text.startsWith("\"");
    }

    private static String unquoted(String name, String text) throws IOException {
        boolean isSingle = text.startsWith("'");
        Matcher quoted = Pattern.compile(
                        (isSingle ? "'((?:[^']++|'')*+)'" : "\"((?:[^\"\\\\]++|\\\\.)*+)\"") + "\\h*(#.*)?",
                        Pattern.DOTALL)
                .matcher(text);
        if (!quoted.matches()) {
            throw new IOException("the value of " + name + " begins with a quote, and does not end with it");
        }
        return isSingle ? quoted.group(1).replace("''", "'") : quoted.group(1).replaceAll("\\\\([\"\\\\])", "$1");
    }

    /** Fills placeholders from the environment or with their defaults. One that has neither stays. */
    static String substituted(String value) {
        return PLACEHOLDER.matcher(value).replaceAll(found -> {
            String set = found.group(1) == null ? "$" : System.getenv(found.group(1));
            return Matcher.quoteReplacement(
                    set != null && !set.isEmpty() ? set : Objects.requireNonNullElse(found.group(2), found.group()));
        });
    }
}
