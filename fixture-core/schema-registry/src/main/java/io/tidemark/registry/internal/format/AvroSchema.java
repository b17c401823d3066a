package io.tidemark.registry.internal.format;

import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;

/**
 * An Avro schema.
 *
 * @param types the named types that it defines or references
 */
record AvroSchema(Schema schema, String canonical, Map<String, Schema> types) implements ParsedSchema {
    // Avro 1.11 has no replacement for these methods.
    @SuppressWarnings("deprecation")
    static ParsedSchema parse(String text, Collection<ParsedSchema> references) {
        Map<String, Schema> referenced = new LinkedHashMap<>();
        references.forEach(reference -> referenced.putAll(((AvroSchema) reference).types));
        Schema.Parser parser = newParser().addTypes(references.size() > 1 ? withoutCopies(referenced) : referenced);
        Schema schema = parser.parse(text);
        return new AvroSchema(
                schema, Json.escapeLoneSurrogates(schema.toString(referenced.values(), false)), parser.getTypes());
    }

    /** A schema with an invalid default can be imported, looked up and read. */
    private static Schema.Parser newParser() {
        return new Schema.Parser().setValidateDefaults(false);
    }

    /** Each parser copies the types that it gets. Where references share types, the copies would double at each level. */
    private static Map<String, Schema> withoutCopies(Map<String, Schema> types) {
        Schema.Parser parser = newParser();
        parser.parse(Schema.createUnion(List.copyOf(types.values())).toString());
        return parser.getTypes();
    }

    @Override
    public Object normalized() {
        return Json.parse(canonical);
    }

    @Override
    public String withTagsOf(ParsedSchema previous) {
        return JsonTags.copyInAvro(Json.parse(previous.canonical()), Json.parse(canonical))
                .toString();
    }

    @Override
    public void requireValidDefaults() {
        AvroDefaults.require(schema);
    }

    @Override
    public boolean isBytes() {
        return schema.getType() == Schema.Type.BYTES;
    }

    @Override
    public Optional<String> resolved() {
        return Optional.of(Json.escapeLoneSurrogates(schema.toString()));
    }

    @Override
    public List<Violation> violationsReading(ParsedSchema writer) {
        return AvroComparison.compare(schema, ((AvroSchema) writer).schema);
    }

    @Override
    public String decode(byte[] payload) throws IOException {
        return AvroData.decode(schema, payload, false);
    }

    @Override
    public String interpret(byte[] payload, WantedFields wanted) throws IOException {
        return AvroData.decode(schema, payload, true);
    }

    @Override
    public Object meaningOf(byte[] bytes) {
        return AvroMeaning.of(schema, bytes);
    }
}
