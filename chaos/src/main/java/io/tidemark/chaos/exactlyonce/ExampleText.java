package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the fields of a text, and replaces some of them. All other characters stay as they are. */
record ExampleText(List<String> root, String text) {
    /** With an index after it, this stands for a placeholder while the text is read, because one may stand where a number belongs. */
    private static final String MARK = "9182736450918273645";

    private static final Pattern MARKED = Pattern.compile(MARK + "(\\d{6})");

    /** Comments and trailing commas, which some applications accept. */
    private static final Pattern BEYOND_JSON =
            Pattern.compile("(?s)(?<=^|[\\s,{])(?:/\\*.{0,2000}?\\*/|//[^\\n]*+)|,(?=\\s*+[}\\]])");

    /** A brace, a string, or a name with a string or a whole number. */
    private static final Pattern PAIR = Pattern.compile(
            "[{}]|\"((?:[^\"\\\\]++|\\\\.)*+)\"(?:\\s*+:\\s*+(?:\"([^\"\\\\]*+)\"|(\\d++)(?![.\\w])))?");

    private static final String PROBE = "7";
    private static final int NEAR = 200;

    /** Returns the fields in the order of the text. A text without JSON is one field. */
    List<ExampleField> fields() {
        return fields(true);
    }

    private List<ExampleField> fields(boolean acceptsPairs) {
        List<String> placeholders = new ArrayList<>();
        String marked = Placeholders.ANY.matcher(text).replaceAll(found -> {
            placeholders.add(found.group());
            return MARK + String.format(Locale.ROOT, "%06d", placeholders.size() - 1);
        });
        List<ExampleField> fields = new ArrayList<>();
        jsonIn(marked)
                .or(() -> jsonIn(BEYOND_JSON.matcher(marked).replaceAll(" ")))
                .map(Stream::of)
                .orElseGet(() -> marked.lines()
                                .allMatch(line -> line.isBlank() || jsonIn(line).isPresent())
                        ? marked.lines().flatMap(line -> jsonIn(line).stream())
                        : Stream.empty())
                .forEach(json -> add(root, json, fields));
        if (fields.isEmpty() && acceptsPairs) {
            addPairs(marked, fields);
        }
        return fields.isEmpty()
                ? List.of(new ExampleField(root, text))
                : fields.stream()
                        .map(field -> new ExampleField(
                                field.path(),
                                MARKED.matcher(field.text())
                                        .replaceAll(mark -> Matcher.quoteReplacement(
                                                placeholders.get(Integer.parseInt(mark.group(1)))))))
                        .toList();
    }

    /** Adds the fields of an example that only resembles JSON, such as a document that MongoDB's shell has printed. */
    private void addPairs(String marked, List<ExampleField> fields) {
        int depth = 0;
        for (Matcher found = PAIR.matcher(marked); found.find(); ) {
            String value = found.group(2) != null ? found.group(2) : found.group(3);
            if (found.group(1) == null) {
                depth += found.group().equals("{") ? 1 : -1;
            } else if (value != null) {
                fields.add(new ExampleField(
                        ExampleField.below(depth == 1 ? root : ExampleField.below(root, "nested"), found.group(1)),
                        value));
            }
        }
    }

    /** Returns true if a field is a number that begins with a placeholder, as in <code>"id": ${n % 5}</code>. */
    boolean hasAsNumber(ExampleField field) {
        return Placeholders.ANY.matcher(field.text()).lookingAt()
                && Pattern.compile(
                                Pattern.quote('"' + field.name() + '"') + "\\s*+:\\s*+" + Pattern.quote(field.text()))
                        .matcher(text)
                        .find();
    }

    /** Returns why a text that begins like JSON is none; empty if it is, or does not begin so. */
    String flaw() {
        try {
            if (text.stripLeading().startsWith("{")) {
                JsonReader.readLeniently(text);
            }
            return "";
        } catch (ParseException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** The id of a schema or another prefix may stand before an object. */
    private static Optional<JsonValue> jsonIn(String text) {
        int start = text.indexOf('{');
        int end = text.lastIndexOf('}');
        return start < 0 || end < start
                ? Optional.empty()
                : JsonReader.readIfJson(text).or(() -> JsonReader.readIfJson(text.substring(start, end + 1)));
    }

    private static void add(List<String> path, JsonValue value, List<ExampleField> fields) {
        if (value instanceof JsonObject object) {
            object.fields().forEach(field -> add(ExampleField.below(path, field.getKey()), field.getValue(), fields));
        } else if (value instanceof JsonArray array) {
            array.elements().forEach(element -> add(ExampleField.below(path, ExampleField.ELEMENT), element, fields));
        } else if (value instanceof JsonString string) {
            Optional.of(string.text())
                    .filter(content -> content.startsWith("{"))
                    .flatMap(JsonReader::readIfJson)
                    .ifPresentOrElse(
                            inner -> add(ExampleField.below(path, ExampleField.EMBEDDED), inner, fields),
                            () -> fields.add(new ExampleField(path, string.text())));
        } else if (value.toString().matches("-?[0-9].*")) {
            String number = value.toString();
            // A fraction or a negative number is listed, but never varied.
            fields.add(
                    number.matches("[0-9]+") || number.contains(MARK)
                            ? new ExampleField(path, number)
                            : new ExampleField(path, ExampleField.FIXED));
        }
    }

    /** Returns the text with these forms in place of their fields. A field that is written with escapes stays. */
    String with(Map<ExampleField, String> forms) {
        List<ExampleField> fields = fields();
        TreeMap<Integer, ExampleField> found = new TreeMap<>();
        for (ExampleField field :
                fields.stream().distinct().filter(forms::containsKey).toList()) {
            Pattern.compile("(?<![\\w-])" + Pattern.quote(field.text()) + "(?![\\w-])")
                    .matcher(text)
                    .results()
                    .filter(match -> field.isWhole() || isAt(field, match, fields))
                    .limit(Collections.frequency(fields, field))
                    .forEach(match -> found.put(match.start(), field));
        }
        StringBuilder changed = new StringBuilder(text);
        found.descendingMap()
                .forEach((start, field) ->
                        changed.replace(start, start + field.text().length(), forms.get(field)));
        return changed.toString();
    }

    /** Other fields may have the same text. A match is this field if a change there changes it. */
    private boolean isAt(ExampleField field, MatchResult match, List<ExampleField> fields) {
        if (!field.name().equals(ExampleField.ELEMENT)
                && !text.substring(Math.max(0, match.start() - NEAR), match.start())
                        .contains(field.name())) {
            return false;
        }
        ExampleField probed = new ExampleField(field.path(), field.text() + PROBE);
        String changed = text.substring(0, match.end()) + PROBE + text.substring(match.end());
        boolean isJson = fields(false).equals(fields);
        return Collections.frequency(new ExampleText(root, changed).fields(!isJson), probed)
                > Collections.frequency(fields, probed);
    }
}
