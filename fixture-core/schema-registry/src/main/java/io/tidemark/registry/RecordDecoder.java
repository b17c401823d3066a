package io.tidemark.registry;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import io.tidemark.registry.internal.format.ParsedSchema;
import io.tidemark.registry.internal.store.RegistryState;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.schema.SchemaVersion;
import io.tidemark.state.DecodedData;
import io.tidemark.state.ReplicaRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the key and the value of a record by their schema ids. Data that does not fit its schema stays as it is, and the
 * record gets the reason.
 *
 * @param mayBeOfApicurio true if a client of Apicurio's API may have written the record
 * @param wanted the argument of {@link ParsedSchema#interpret}; null to only decode
 */
record RecordDecoder(
        SchemaStore store,
        String topic,
        ReplicaRecord record,
        boolean mayBeOfApicurio,
        @Nullable WantedFields wanted) {
    private static final int ID_PREFIX_BYTES = 5;
    private static final int GUID_PREFIX_BYTES = 17;
    private static final int MAX_LIKELY_ID = 1_000_000;
    private static final int MAX_REASON_CHARS = 300;

    ReplicaRecord decode() {
        List<String> problems = new ArrayList<>();
        ReplicaRecord decoded =
                record.decoded(decode("key", record.key(), problems), decode("value", record.value(), problems));
        return problems.isEmpty() ? decoded : decoded.withDecodingProblem(String.join("; ", problems));
    }

    /** Returns the JSON of the key or the value; empty if it has no schema or cannot be decoded. */
    Optional<String> jsonOf(boolean isKey) {
        return Optional.ofNullable(
                        decode(isKey ? "key" : "value", isKey ? record.key() : record.value(), new ArrayList<>()))
                .map(DecodedData::text);
    }

    private @Nullable DecodedData decode(String part, byte @Nullable [] data, List<String> problems) {
        if (data == null) {
            return null;
        }
        ByteBuffer bytes = withHeader(part, data);
        SchemaVersion version = null;
        String reason;
        try {
            version = readId(store.state(), bytes, topic + "-" + part, bytes.remaining() > data.length);
            if (version == null) {
                return null;
            }
            byte[] payload = new byte[bytes.remaining()];
            bytes.get(payload);
            return new DecodedData(json(store.parsed(version), payload), version.id());
        } catch (IOException | RuntimeException e) {
            reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
        } catch (StackOverflowError e) {
            reason = "it is nested too deeply";
        }
        problems.add("the " + part + " cannot be decoded" + (version == null ? "" : " as " + version) + ": "
                + reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)));
        return null;
    }

    /** Confluent's serializers write a value of the type bytes as it is. Apicurio's write its length first. */
    private String json(ParsedSchema schema, byte[] payload) throws IOException {
        if (!schema.isBytes()) {
            return decode(schema, payload);
        }
        try {
            return mayBeOfApicurio ? decode(schema, payload) : plain(schema, payload);
        } catch (IOException hasNoLength) {
            return plain(schema, payload);
        }
    }

    private String decode(ParsedSchema schema, byte[] payload) throws IOException {
        return wanted != null ? schema.interpret(payload, wanted) : schema.decode(payload);
    }

    private String plain(ParsedSchema schema, byte[] bytes) {
        return JsonValue.of(wanted != null ? schema.meaningOf(bytes) : bytes).toString();
    }

    /** The header has the bytes that would otherwise begin the data. */
    private ByteBuffer withHeader(String part, byte[] data) {
        byte[] prefix = null;
        for (ReplicaRecord.Header header : record.headers()) {
            if (header.name().equals("__" + part + "_schema_id")) {
                prefix = header.value();
            }
        }
        return prefix == null
                ? ByteBuffer.wrap(data)
                : ByteBuffer.allocate(prefix.length + data.length)
                        .put(prefix)
                        .put(data)
                        .flip();
    }

    /**
     * Returns null for data that is not meant to have a schema.
     *
     * @throws IOException if the data is meant to have a schema, and none is found
     */
    private @Nullable SchemaVersion readId(
            RegistryState state, ByteBuffer bytes, String usualSubject, boolean hasHeader) throws IOException {
        Optional<SchemaVersion> found;
        Object wanted = null;
        // A small number begins with a zero too, and binary data may begin with anything.
        boolean expectsSchema = hasHeader;
        if (bytes.remaining() >= ID_PREFIX_BYTES && bytes.get(0) == 0) {
            int id = bytes.position(1).getInt();
            found = state.ofRecord(id, usualSubject);
            wanted = id;
            expectsSchema |= bytes.limit() > Long.BYTES && id > 0 && id < MAX_LIKELY_ID;
        } else if (bytes.remaining() >= GUID_PREFIX_BYTES && bytes.get(0) == 1) {
            UUID guid = new UUID(bytes.position(1).getLong(), bytes.getLong());
            found = state.ofRecord(guid, usualSubject);
            wanted = guid;
        } else {
            found = Optional.empty();
        }
        if (found.isEmpty() && (expectsSchema || state.hasSubject(usualSubject))) {
            throw new IOException(
                    wanted == null
                            ? "it does not begin with a magic byte and the id of a schema"
                            : "the registry has no schema with the " + (wanted instanceof UUID ? "GUID " : "id ")
                                    + wanted);
        }
        return found.orElse(null);
    }
}
