package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.registry.internal.format.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The text of a schema decides its id and GUID, so it must be the text that Jackson makes, as in stored schemas. */
class JsonBesideJacksonTest {
    private static final List<String> SCALARS = List.of(
            ("0 -0 1 1.0 1.00 -0.0 0.0 1e3 1E+3 1000.0 0.0000001 12e-1 01 1. +1 12345678901234567890123 true false null nul"
                            + " \"a\" \"\\u0061\" \"\\u001f\\b\\f\\n\\r\\t\\/\\\\\\\"\" \"\\ud800\" \"\\ud83d\\ude00\u00e9\\u007f\""
                            + " \"\t\" \"\\x\" /**/1 1,")
                    .split(" "));

    private final Random random = new Random(1);

    @Test
    void acceptsWritesAndComparesTheSameTextsAsJackson() {
        List<String> accepted = new ArrayList<>();
        for (int run = 0; run < 3000; run++) {
            String text = text(2);

            String written = orRefused(() -> Json.parse(text).toString());

            assertThat(written).as(text).isEqualTo(orRefused(() -> JacksonJson.write(JacksonJson.parse(text))));
            if (!written.equals("refused")) {
                accepted.add(text);
            }
        }
        assertThat(accepted).hasSizeBetween(1000, 2900);
        List<String> compared =
                new ArrayList<>(accepted.stream().distinct().limit(80).toList());
        compared.addAll(List.of("{\"a\":1.0,\"b\":2}", "{\"b\":2,\"a\":1.00}", "{\"a\":1,\"b\":2}"));
        for (String one : compared) {
            for (String other : compared) {
                assertThat(new HashSet<>(List.of(Json.parse(one))).contains(Json.parse(other)))
                        .as("%s equals %s", one, other)
                        .isEqualTo(JacksonJson.parse(one).equals(JacksonJson.parse(other)));
            }
        }
    }

    @Test
    void writesPlainValuesAsJacksonDoes() {
        List<Object> values = List.of(
                1.1f,
                1e21,
                Double.NaN,
                Float.NEGATIVE_INFINITY,
                new BigDecimal("1.10"),
                new byte[] {-5, -1},
                Thread.State.NEW);

        assertThat(JsonValue.of(values)).hasToString(JacksonJson.write(values));
    }

    private static String orRefused(Supplier<String> written) {
        try {
            return written.get();
        } catch (IllegalArgumentException e) {
            return "refused";
        }
    }

    private String text(int depth) {
        int kind = random.nextInt(depth == 0 ? 1 : 3);
        if (kind == 0) {
            return SCALARS.get(random.nextInt(SCALARS.size()));
        }
        List<String> parts = new ArrayList<>();
        for (int count = random.nextInt(4); count > 0; count--) {
            parts.add((kind == 1 ? "" : "\"" + "abc".charAt(random.nextInt(3)) + "\" :\n") + text(depth - 1));
        }
        return (kind == 1 ? "[%s]" : "{%s}").formatted(String.join(", ", parts));
    }
}
