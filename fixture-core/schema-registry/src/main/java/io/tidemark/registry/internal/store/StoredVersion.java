package io.tidemark.registry.internal.store;

import io.tidemark.registry.schema.SchemaVersion;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * A version with all that the log has about it.
 *
 * @param guid the id that clients get for the headers of records
 */
public record StoredVersion(SchemaVersion version, Contract contract, UUID guid) {
    /** Schemas that differ only in their contracts have different GUIDs. */
    static StoredVersion of(SchemaVersion version, Contract contract) {
        UUID guid = contract.isEmpty()
                ? version.guid()
                : UUID.nameUUIDFromBytes((version.guid() + " " + contract).getBytes(StandardCharsets.UTF_8));
        return new StoredVersion(version, contract, guid);
    }
}
