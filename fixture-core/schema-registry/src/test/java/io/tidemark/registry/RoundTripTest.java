package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** For random schemas in random notations: what is served means what was registered, and finds the same version. */
class RoundTripTest extends ServedInMemory {
    private static final int SEEDS = Integer.getInteger("io.tidemark.registry.seeds", 40);
    private static final List<String> PIECES = List.of(
            "a",
            "7",
            " ",
            "\\",
            "\"",
            "'",
            "\n",
            "\r",
            "\t",
            "\0",
            "\u007f",
            "//",
            "/*",
            "*/",
            "@0",
            "$1",
            ";",
            "]",
            ",",
            "\u00f6",
            "\u2028",
            "\u0085",
            "\ud83d\ude00");
    private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");

    private Random random;
    private int nameCount;

    @ParameterizedTest
    @EnumSource(SchemaType.class)
    void servedSchemaMeansWhatWasRegistered(SchemaType type) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            random = new Random(seed);
            List<ByteString> strings = new ArrayList<>();
            JsonNode tree = type == SchemaType.AVRO ? avroRecord(3) : jsonSchema(3);
            String text = type == SchemaType.PROTOBUF ? protoFile(strings) : JacksonJson.write(tree);
            try {
                String served = registerAndServe("s" + seed, SchemaSource.of(type, text));

                if (type == SchemaType.PROTOBUF) {
                    assertThat(strings(served)).containsExactlyInAnyOrderElementsOf(strings);
                    assertThat(served.replaceAll(STRING.pattern(), "").split("\\W+"))
                            .containsAll(Pattern.compile("name\\d+")
                                    .matcher(text)
                                    .results()
                                    .map(name -> name.group())
                                    .toList());
                } else {
                    assertThat(meaningOf(served)).isEqualTo(meaningOf(text));
                }
            } catch (AssertionError e) {
                throw new AssertionError("Seed " + seed + " has failed with " + text, e);
            }
        }
    }

    /** Parses JSON with a private character in place of each escaped half of a surrogate pair, which Jackson refuses in a name. */
    private static JsonNode meaningOf(String json) {
        return JacksonJson.parse(json.replaceAll("(?i)\\\\ud800", "\ue000"));
    }

    /** Returns the strings of a file that has no comments, as Protobuf's own library reads them. */
    static List<ByteString> strings(String file) {
        List<ByteString> strings = new ArrayList<>();
        for (String text :
                STRING.matcher(file).results().map(found -> found.group(1)).toList()) {
            try {
                strings.add(TextFormat.unescapeBytes(text));
            } catch (IOException e) {
                throw new AssertionError("protoc would refuse the string " + text, e);
            }
        }
        return strings;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String name() {
        return "name" + ++nameCount;
    }

    private String text() {
        return Stream.generate(() -> oneOf(PIECES)).limit(random.nextInt(6)).collect(Collectors.joining());
    }

    /** JSON can also hold half of a surrogate pair. */
    private String jsonText() {
        return text() + (random.nextInt(8) == 0 ? "\ud800" : "");
    }

    private ObjectNode avroRecord(int depth) {
        ObjectNode record =
                JacksonJson.object().put("type", "record").put("name", name()).put("doc", jsonText());
        ArrayNode fields = record.putArray("fields");
        for (int count = random.nextInt(4); count > 0; count--) {
            ObjectNode field = fields.addObject().put("name", name()).put("note", jsonText());
            switch (random.nextInt(depth == 0 ? 4 : 7)) {
                case 0 -> field.put("type", "string").put("default", jsonText());
                case 1 -> field.put("type", "bytes").put("default", String.valueOf((char) random.nextInt(256)));
                case 2 -> field.put("type", "long").put("default", random.nextLong());
                case 3 -> field.put("type", "double").put("default", random.nextDouble());
                case 4 -> field.putNull("default").putArray("type").add("null").add(avroRecord(depth - 1));
                case 5 -> field.putObject("type").put("type", "map").set("values", avroRecord(depth - 1));
                default -> field.putArray("type").add(record.path("name")).add(avroRecord(depth - 1));
            }
        }
        return record;
    }

    private ObjectNode jsonSchema(int depth) {
        ObjectNode schema = JacksonJson.object().put("title", jsonText());
        switch (random.nextInt(depth == 0 ? 3 : 7)) {
            case 0 -> schema.putArray("enum").add(jsonText()).add(random.nextLong());
            case 1 -> schema.put("multipleOf", BigDecimal.valueOf(1 + random.nextInt(1000), random.nextInt(400)));
            case 2 -> schema.put("type", "string").put("pattern", jsonText());
            case 3 ->
                schema.putArray(oneOf(List.of("anyOf", "oneOf", "allOf")))
                        .add(jsonSchema(depth - 1))
                        .add(jsonSchema(depth - 1));
            case 4 ->
                schema.put("type", "array")
                        .putArray("prefixItems")
                        .add(jsonSchema(depth - 1))
                        .addObject()
                        .put("$ref", "#");
            default -> {
                ObjectNode properties = schema.put("type", "object").putObject("properties");
                for (int count = random.nextInt(4); count > 0; count--) {
                    properties.set(jsonText(), jsonSchema(depth - 1));
                }
            }
        }
        return schema;
    }

    private String protoFile(List<ByteString> strings) {
        strings.add(ByteString.copyFromUtf8("proto2"));
        return "syntax = 'proto2';" + space() + "option php_namespace = " + literal(strings, false) + ";"
                + message(2, strings);
    }

    private String message(int depth, List<ByteString> strings) {
        StringBuilder text = new StringBuilder("message " + name() + space() + "{");
        for (int number = random.nextInt(6); number > 0; number--) {
            String field = name() + " =" + space() + number;
            text.append(space())
                    .append(
                            switch (random.nextInt(depth == 0 ? 6 : 7)) {
                                case 0 -> "optional string " + field + " [default = " + literal(strings, false) + "];";
                                case 1 ->
                                    "optional bytes " + field + " [deprecated = true, default = "
                                            + literal(strings, true) + "];";
                                case 2 ->
                                    "map<string, bool> " + field + " [(rule) = {a: [" + literal(strings, false)
                                            + "] b {c: " + literal(strings, true) + "}}];";
                                case 3 ->
                                    "oneof " + name() + " { int32 " + field + " [json_name = " + literal(strings, false)
                                            + "]; }";
                                case 4 ->
                                    "enum " + name() + " { " + field + " [(label).text = " + literal(strings, false)
                                            + "]; }";
                                case 5 ->
                                    "optional group G" + number + " = " + number + " { optional bytes " + field
                                            + " [default = " + literal(strings, true) + "]; }";
                                default -> message(depth - 1, strings);
                            });
        }
        return text + "}";
    }

    private String space() {
        return oneOf(List.of(" ", "\n", "\r", "\r\n", "\t", " // it's \"\r", " /* \" // */ "));
    }

    /** Writes a random string in a random notation, and adds its value to a list. */
    private String literal(List<ByteString> strings, boolean hasAnyBytes) {
        String quote = oneOf(List.of("\"", "'"));
        StringBuilder source = new StringBuilder(quote);
        ByteString value = ByteString.EMPTY;
        for (int sign : text().codePoints().toArray()) {
            boolean isByte = hasAnyBytes && random.nextBoolean();
            ByteString bytes = isByte
                    ? ByteString.copyFrom(new byte[] {(byte) random.nextInt()})
                    : ByteString.copyFromUtf8(Character.toString(sign));
            value = value.concat(bytes);
            source.append(
                    switch (random.nextInt(isByte ? 2 : 4)) {
                        case 0 -> TextFormat.escapeBytes(bytes);
                        case 1 -> HexFormat.of().withPrefix("\\x").formatHex(bytes.toByteArray());
                        case 2 -> String.format(Locale.ROOT, sign > 0xffff ? "\\U%08x" : "\\u%04x", sign);
                        default -> sign > '~' ? Character.toString(sign) : TextFormat.escapeBytes(bytes);
                    });
            source.append(random.nextInt(5) == 0 ? quote + space() + quote : "");
        }
        strings.add(value);
        return source + quote;
    }
}
