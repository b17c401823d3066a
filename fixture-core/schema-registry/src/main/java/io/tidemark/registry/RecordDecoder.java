package io.tidemark.registry;

import io.tidemark.registry.schema.SchemaVersion;
import io.tidemark.registry.store.SchemaStore;
import io.tidemark.registry.store.SubjectName;
import io.tidemark.state.DecodedData;
import io.tidemark.state.ReplicaRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decodes the key and the value of a record by their schema ids. Data that does not fit its schema stays as it is. */
record RecordDecoder(SchemaStore store, String topic, ReplicaRecord record) {
    private static final int ID_PREFIX_BYTES = 5;
    private static final int GUID_PREFIX_BYTES = 17;

    ReplicaRecord decode() {
        return record.decoded(decode("key", record.key()), decode("value", record.value()));
    }

    private @Nullable DecodedData decode(String part, byte @Nullable [] data) {
        if (data == null) {
            return null;
        }
        ByteBuffer bytes = withHeader("__" + part + "_schema_id", data);
        try {
            SchemaVersion version = readId(bytes, topic + "-" + part);
            if (version == null) {
                return null;
            }
            byte[] payload = new byte[bytes.remaining()];
            bytes.get(payload);
            return new DecodedData(store.parsed(version).decode(payload).toString(), version.id());
        } catch (IOException | RuntimeException | StackOverflowError notOfThisSchema) {
            return null;
        }
    }

    /** The header has the bytes that would otherwise begin the data. */
    private ByteBuffer withHeader(String name, byte[] data) {
        byte[] prefix = record.headers().stream()
                .filter(header -> header.name().equals(name))
                .reduce((earlier, later) -> later)
                .map(ReplicaRecord.Header::value)
                .orElse(null);
        return prefix == null
                ? ByteBuffer.wrap(data)
                : ByteBuffer.allocate(prefix.length + data.length)
                        .put(prefix)
                        .put(data)
                        .flip();
    }

    private @Nullable SchemaVersion readId(ByteBuffer bytes, String usualSubject) {
        Predicate<SchemaVersion> hasId;
        if (bytes.remaining() >= ID_PREFIX_BYTES && bytes.get(0) == 0) {
            int id = bytes.position(1).getInt();
            hasId = version -> version.id() == id || version.globalId() == id;
        } else if (bytes.remaining() >= GUID_PREFIX_BYTES && bytes.get(0) == 1) {
            UUID guid = new UUID(bytes.position(1).getLong(), bytes.getLong());
            hasId = version -> version.guid().equals(guid);
        } else {
            return null;
        }
        // Several contexts may have the id.
        Comparator<SubjectName> likeliestFirst = Comparator.comparing(
                        (SubjectName subject) -> !subject.name().equals(usualSubject))
                .thenComparing(SubjectName::context);
        return store.state()
                .all(true)
                .filter(hasId)
                .min(Comparator.comparing(version -> SubjectName.of(version.subject()), likeliestFirst))
                .orElse(null);
    }
}
