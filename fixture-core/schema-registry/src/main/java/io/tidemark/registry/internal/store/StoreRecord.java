package io.tidemark.registry.internal.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaVersion;
import org.jspecify.annotations.Nullable;

/**
 * A record of the log, with the keys of Confluent's registry. The last record of each key is enough to restore the
 * state, so the log can be compacted.
 *
 * @param key JSON
 * @param value JSON, or null for a tombstone
 */
public record StoreRecord(String key, @Nullable String value) {
    /** The format of a schema's record. Format 1 has no such field, no metadata or rules, and no escapes in Protobuf. */
    static final int FORMAT = 2;

    static final StoreRecord NOOP =
            new StoreRecord(Json.object().put("keytype", "NOOP").put("magic", 0).toString(), null);

    static StoreRecord schema(StoredVersion stored, boolean isDeleted) {
        return new StoreRecord(
                tombstone(stored.version()).key,
                Json.write(SchemaJson.of(stored)
                        .put("deleted", isDeleted)
                        .put("globalId", stored.version().globalId())
                        .put("format", FORMAT)));
    }

    static StoreRecord tombstone(SchemaVersion version) {
        return new StoreRecord(
                keyOf("SCHEMA", version.subject())
                        .put("version", version.version())
                        .put("magic", 1)
                        .toString(),
                null);
    }

    static StoreRecord level(String subject, @Nullable Compatibility level) {
        return setting("CONFIG", subject, "compatibilityLevel", level);
    }

    static StoreRecord mode(String subject, @Nullable Mode mode) {
        return setting("MODE", subject, "mode", mode);
    }

    private static StoreRecord setting(String type, String subject, String field, @Nullable Enum<?> value) {
        return new StoreRecord(
                keyOf(type, subject).put("magic", 0).toString(),
                value == null ? null : Json.object().put(field, value.name()).toString());
    }

    private static ObjectNode keyOf(String type, String subject) {
        return Json.object().put("keytype", type).put("subject", subject.isEmpty() ? null : subject);
    }
}
