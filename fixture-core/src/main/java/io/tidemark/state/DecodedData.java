package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;

/**
 * The key or value of a record, decoded with its schema.
 *
 * <pre>{@code
 * DecodedData amount = new DecodedData("30", 1); // shown as: 30 (schema id 1)
 * }</pre>
 *
 * @param text JSON on one line
 */
@ApiStatus.Stable
public record DecodedData(String text, int schemaId) {
    @Override
    public String toString() {
        return text + " (schema id " + schemaId + ")";
    }
}
