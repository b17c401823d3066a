package io.tidemark.beside;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;

/**
 * Reads and writes messages of Kafka's protocol as JSON with the field names of their specifications. Names need no
 * quotes, texts may have single ones, and a field that is left out has its default.
 */
public final class MessageJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(
                    JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES,
                    JsonReadFeature.ALLOW_SINGLE_QUOTES,
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .disable(JsonWriteFeature.QUOTE_FIELD_NAMES)
            .visibility(PropertyAccessor.ALL, Visibility.NONE)
            .visibility(PropertyAccessor.FIELD, Visibility.ANY)
            .addModule(new SimpleModule()
                    .addSerializer(Records.class, new RecordsJson.Writer())
                    .addDeserializer(Records.class, new RecordsJson.Reader())
                    .addSerializer(Uuid.class, ToStringSerializer.instance)
                    .addDeserializer(Uuid.class, new UuidReader()))
            .build();

    private MessageJson() {}

    private static final class UuidReader extends StdDeserializer<Uuid> {
        private static final long serialVersionUID = 1;

        UuidReader() {
            super(Uuid.class);
        }

        @Override
        public Uuid deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return Uuid.fromString(parser.getText());
        }
    }

    /** Sets the fields of a message. */
    static ApiMessage read(String json, ApiMessage message) throws JsonProcessingException {
        return MAPPER.readerForUpdating(message).readValue(json);
    }

    public static JsonNode tree(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("[" + json + "] is no JSON", e);
        }
    }

    public static JsonNode tree(ApiMessage message) {
        return MAPPER.valueToTree(message);
    }

    public static String text(JsonNode tree) throws JsonProcessingException {
        return MAPPER.writeValueAsString(tree);
    }
}
