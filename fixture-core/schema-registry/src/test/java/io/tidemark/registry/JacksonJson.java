package io.tidemark.registry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Pattern;

/** Reads and writes JSON with Jackson, as clients do, so that the registry's own reader does not judge itself. */
final class JacksonJson {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .setNodeFactory(new JsonNodeFactory(true))
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

    private JacksonJson() {}

    static JsonNode parse(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static String write(Object value) {
        try {
            return LONE_SURROGATE
                    .matcher(MAPPER.writeValueAsString(value))
                    .replaceAll(
                            found -> "\\\\u" + Integer.toHexString(found.group().charAt(0)));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    static JsonNode of(Object value) {
        return MAPPER.valueToTree(value);
    }

    static List<JsonNode> elements(JsonNode array) {
        return array.valueStream().toList();
    }
}
