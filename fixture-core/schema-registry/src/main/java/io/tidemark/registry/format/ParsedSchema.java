package io.tidemark.registry.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A valid schema whose references are resolved. */
public interface ParsedSchema {
    /** Returns the text that the registry stores. It does not depend on white space. */
    String canonical();

    /** Returns a value that is equal for schemas that differ only in notation, such as the order of attributes. */
    Object normalized();

    /** Returns the text with all referenced types in it, if the format has such a form. */
    default Optional<String> resolved() {
        return Optional.empty();
    }

    /** Returns the text for {@code format=serialized}. */
    default String serialized() {
        return canonical();
    }

    /** Returns the reasons why this schema cannot read the data of another one of the same type. */
    List<Violation> violationsReading(ParsedSchema writer);

    /**
     * Decodes the bytes after the schema id. Invalid data may also cause a runtime exception.
     *
     * @throws IOException if they are not exactly one value of this schema
     */
    JsonNode decode(byte[] payload) throws IOException;
}
