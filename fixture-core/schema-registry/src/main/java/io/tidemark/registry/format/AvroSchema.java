package io.tidemark.registry.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * An Avro schema. Avro's own library decides what it can read.
 *
 * @param types the named types that it defines or references
 */
record AvroSchema(Schema schema, String canonical, Map<String, Schema> types) implements ParsedSchema {
    // Avro 1.11 has no replacement for these methods.
    @SuppressWarnings("deprecation")
    static ParsedSchema parse(String text, Collection<ParsedSchema> references) {
        Map<String, Schema> referenced = new LinkedHashMap<>();
        references.forEach(reference -> referenced.putAll(((AvroSchema) reference).types));
        // Confluent's registry also accepts invalid defaults, unless it is configured otherwise.
        Schema.Parser parser = new Schema.Parser().setValidateDefaults(false).addTypes(referenced);
        Schema schema = parser.parse(text);
        return new AvroSchema(schema, schema.toString(referenced.values(), false), parser.getTypes());
    }

    @Override
    public Object normalized() {
        return Json.parse(canonical);
    }

    @Override
    public Optional<String> resolved() {
        return Optional.of(schema.toString());
    }

    @Override
    public List<Violation> violationsReading(ParsedSchema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(schema, ((AvroSchema) writer).schema)
                .getResult()
                .getIncompatibilities()
                .stream()
                .map(found ->
                        new Violation(found.getType().name(), found.getLocation() + " (" + found.getMessage() + ")"))
                .toList();
    }

    @Override
    public JsonNode decode(byte[] payload) throws IOException {
        return AvroData.decode(schema, payload);
    }
}
