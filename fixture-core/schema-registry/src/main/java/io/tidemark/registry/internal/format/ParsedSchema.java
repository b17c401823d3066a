package io.tidemark.registry.internal.format;

import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A valid schema whose references are resolved. */
public interface ParsedSchema {
    /** Returns the text that the registry stores. It does not depend on white space. */
    String canonical();

    /** Returns a value that is equal for schemas that differ only in notation, such as the order of attributes. */
    Object normalized();

    /**
     * Returns whether a registered schema with an equal {@link #normalized()} value can take the place of this one, so
     * that nothing is lost if this one is not stored.
     */
    default boolean isServedBy(ParsedSchema registered) {
        return true;
    }

    /** Returns the text to store for a client that has asked for normalization. */
    default String canonicalForNormalizing() {
        return canonical();
    }

    /** Returns the text with the inline tags of another schema of the same type added. */
    String withTagsOf(ParsedSchema previous);

    /** @throws IllegalArgumentException if the default of a field does not fit its type */
    default void requireValidDefaults() {}

    /** Returns true if this is the schema of plain bytes, which Confluent's serializers write without a length. */
    default boolean isBytes() {
        return false;
    }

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
     * Decodes the bytes after the schema id to JSON. Invalid data may also cause a runtime exception.
     *
     * @throws IOException if they are not exactly one value of this schema
     */
    String decode(byte[] payload) throws IOException;

    /** Decodes like {@link #decode}, but shows what logical types mean, and the defaults of fields that are left out. */
    default String interpret(byte[] payload, WantedFields wanted) throws IOException {
        return decode(payload);
    }

    /** Returns what a value of {@linkplain #isBytes() plain bytes} means. */
    default Object meaningOf(byte[] bytes) {
        return bytes;
    }
}
