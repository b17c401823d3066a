package io.tidemark.registry.schema;

import io.tidemark.broker.types.ApiStatus;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * One version of a subject.
 *
 * <pre>{@code
 * int id = registry.subject("orders-value").latest().id();
 * }</pre>
 *
 * @param version the number within the subject, from 1
 * @param id the id in records, which equal schemas of a context share; Apicurio calls it the content id
 * @param globalId Apicurio's id of this version
 * @param isDeleted true after a soft deletion
 */
@ApiStatus.Stable
public record SchemaVersion(String subject, int version, int id, int globalId, SchemaSource schema, boolean isDeleted) {
    /**
     * Returns an id for the headers of records, which depends only on the schema. The registry knows it, but gives its
     * clients another one if the version has metadata or rules.
     */
    public UUID guid() {
        return UUID.nameUUIDFromBytes(schema.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return subject + " version " + version + " (" + schema.type() + ", id " + id + (isDeleted ? ", deleted)" : ")");
    }
}
