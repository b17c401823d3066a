package io.tidemark.registry.internal.store;

import io.tidemark.broker.text.JsonValue.JsonObject;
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

    static final StoreRecord NOOP = new StoreRecord(
            JsonObject.EMPTY.with("keytype", "NOOP").with("magic", 0).toString(), null);

    static StoreRecord schema(StoredVersion stored, boolean isDeleted) {
        return new StoreRecord(
                tombstone(stored.version()).key,
                SchemaJson.of(stored)
                        .with("deleted", isDeleted)
                        .with("globalId", stored.version().globalId())
                        .with("format", FORMAT)
                        .toString());
    }

    static StoreRecord tombstone(SchemaVersion version) {
        return new StoreRecord(
                keyOf("SCHEMA", version.subject())
                        .with("version", version.version())
                        .with("magic", 1)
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
                keyOf(type, subject).with("magic", 0).toString(),
                value == null
                        ? null
                        : JsonObject.EMPTY.with(field, value.name()).toString());
    }

    private static JsonObject keyOf(String type, String subject) {
        return JsonObject.EMPTY.with("keytype", type).with("subject", subject.isEmpty() ? null : subject);
    }
}
