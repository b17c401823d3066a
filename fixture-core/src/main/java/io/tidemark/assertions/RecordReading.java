package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.clients.KafkaReaders;
import io.tidemark.internal.clients.PartReader;
import io.tidemark.internal.content.logged.RootCause;
import io.tidemark.internal.modules.RegistryAccess;
import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.internal.support.json.JsonForms;
import io.tidemark.internal.support.json.ObjectReading;
import io.tidemark.internal.support.names.Supertypes;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.text.ParseException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Deserializes the records of a topic for one assertion. */
final class RecordReading<K, V> implements AutoCloseable {
    private static final Set<Class<?>> OF_KAFKA =
            Set.of(Short.class, Integer.class, Long.class, Float.class, Double.class, UUID.class, Void.class);

    /** Types that Jackson cannot create. They are known by name, because their libraries are optional. */
    private static final Set<String> OF_DESERIALIZERS = Set.of(
            "org.apache.kafka.common.utils.Bytes",
            "org.apache.avro.generic.GenericContainer",
            "com.google.protobuf.Message");

    private static final int MAX_REASON_CHARS = 1_000;

    private final Part keys;
    private final Part values;

    /** The last record and its result, because each outcome of the open transactions asks for it. */
    private @Nullable ReplicaRecord last;

    private @Nullable TypedRecord<K, V> lastTyped;

    /**
     * @param target completes "cannot be read", for example {@code as Bill}
     * @param sizeFactor estimates the memory that a result takes for each byte of the data
     */
    record Part(String target, PartReader reader, int sizeFactor) {
        static final int OBJECT_FACTOR = 4;

        long sizeOf(byte @Nullable [] data) {
            return data == null ? 0 : (long) sizeFactor * data.length;
        }
    }

    /** A record that cannot be deserialized. The message says which one, and why. */
    static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;

        private Unreadable(String message, @Nullable Throwable cause) {
            super(message, cause);
        }

        Miss missOf(TopicRecords records) {
            return new Miss(
                    new Verdict.Never(TopicRecords.counted(records.count()), "a record cannot be deserialized"),
                    () -> String.valueOf(getMessage()),
                    () -> new Mismatch.State(records.name()),
                    getCause());
        }
    }

    RecordReading(Part keys, Part values) {
        this.keys = keys;
        this.values = values;
    }

    /** Chooses how to read a class, as {@link TopicAssert#records(Class, Class)} describes it. */
    static Part partOf(Cluster cluster, Class<?> type, boolean isKey) {
        PartReader reader = readerOf(cluster, type, isKey);
        return new Part(
                "as " + type.getSimpleName(),
                new PartReader() {
                    @Override
                    public @Nullable Object read(String topic, ReplicaRecord record, byte[] bytes) throws Exception {
                        return type.cast(reader.read(topic, record, bytes));
                    }

                    @Override
                    public void close() {
                        reader.close();
                    }
                },
                type == String.class || type == byte[].class || type == ByteBuffer.class ? 1 : Part.OBJECT_FACTOR);
    }

    private static PartReader readerOf(Cluster cluster, Class<?> type, boolean isKey) {
        if (type.isPrimitive()) {
            throw new IllegalArgumentException("Cannot read records as the primitive type [" + type
                    + "]; use its wrapper class, such as Long.class");
        }
        if (type == byte[].class) {
            return (topic, record, bytes) -> bytes;
        }
        if (type == ByteBuffer.class) {
            return (topic, record, bytes) -> ByteBuffer.wrap(bytes);
        }
        if (type == String.class) {
            return (topic, record, bytes) -> textOf(record, isKey);
        }
        if (OF_KAFKA.contains(type) || Supertypes.of(type).map(Class::getName).anyMatch(OF_DESERIALIZERS::contains)) {
            // This call explains what to do if kafka-clients is missing.
            cluster.clients();
            return KafkaReaders.of(
                    cluster,
                    type,
                    isKey,
                    RegistryAccess.of(cluster)
                            .registry()
                            .map(RegistryAccess.Registry::readerConfig)
                            .orElse(Map.of()));
        }
        ApplicationMappers mappers =
                ApplicationMappers.of(ClusterWork.localClients(cluster).applications(), type, isKey);
        ObjectReading objects = new ObjectReading(type, mappers.candidates());
        RegistryAccess access = RegistryAccess.of(cluster);
        return (topic, record, bytes) -> {
            String text = textOf(record, isKey);
            JsonValue forms = formsOf(access, topic, record, isKey, text, WantedFields.ALL);
            ObjectReading.Result result =
                    forms == null ? objects.read(text, mappers.writersOf(topic, record)) : objects.read(forms);
            Set<String> empty = objects.emptyFields(result);
            if (!empty.isEmpty()) {
                throw new IOException(loss(empty));
            }
            return result.value();
        };
    }

    /** Reads the values as JSON, and no key. */
    static RecordReading<Boolean, JsonValue> ofJson(Cluster cluster, WantedFields wanted) {
        RegistryAccess access = RegistryAccess.of(cluster);
        PartReader values = (topic, record, bytes) -> {
            String text = textOf(record, false);
            JsonValue forms = formsOf(access, topic, record, false, text, wanted);
            return forms == null ? JsonReader.read(text) : forms;
        };
        return new RecordReading<>(
                new Part("at all", (topic, record, bytes) -> true, 0), new Part("as JSON", values, Part.OBJECT_FACTOR));
    }

    /** Returns null unless the data has a schema by which it means something else than its stored text. */
    private static @Nullable JsonValue formsOf(
            RegistryAccess access,
            String topic,
            ReplicaRecord record,
            boolean isKey,
            String stored,
            WantedFields wanted) {
        String meant = access.registry()
                .flatMap(registry -> registry.interpret(topic, record, isKey, wanted))
                .orElse(stored);
        try {
            return stored.equals(meant) ? null : JsonForms.both(JsonReader.read(stored), JsonReader.read(meant));
        } catch (ParseException isNestedTooDeeply) {
            return null;
        }
    }

    private static String loss(Set<String> fields) {
        return "the fields " + Difference.shown(fields)
                + " have values in the JSON, but stay empty in the object. Give the class their names with @JsonNaming or @JsonProperty, or pass your own deserializer: records(RecordDeserializer.of(key, value))";
    }

    /** Returns UTF-8 as text, and data with a schema as JSON. */
    static String textOf(ReplicaRecord record, boolean isKey) throws CharConversionException {
        String text = Objects.requireNonNull(isKey ? record.keyText() : record.valueText());
        if (!text.equals(RecordText.exact(isKey ? record.key() : record.value(), text))) {
            throw new CharConversionException("it is not UTF-8 text; byte[].class reads any bytes");
        }
        return text;
    }

    /** Estimates the memory that the key and the value of a record take as objects. */
    long sizeOf(ReplicaRecord record) {
        return keys.sizeOf(record.key()) + values.sizeOf(record.value());
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // The parts were made for these types.
    TypedRecord<K, V> read(String topic, int partition, ReplicaRecord record) throws Unreadable {
        if (lastTyped == null || record != last) {
            lastTyped = new TypedRecord<>(
                    partition,
                    record.offset(),
                    Instant.ofEpochMilli(record.timestampMs()),
                    (K) read(topic, partition, record, true),
                    (V) read(topic, partition, record, false),
                    record.headers());
            last = record;
        }
        return lastTyped;
    }

    private @Nullable Object read(String topic, int partition, ReplicaRecord record, boolean isKey) throws Unreadable {
        byte[] bytes = isKey ? record.key() : record.value();
        if (bytes == null) {
            return null;
        }
        Part part = isKey ? keys : values;
        Exception cause = null;
        try {
            // A deserializer may change the array, for example when it decrypts it.
            Object result = part.reader().read(topic, record, bytes.clone());
            if (result != null) {
                return result;
            }
        } catch (Exception e) {
            cause = e;
        }
        String name = isKey ? "key" : "value";
        String reason = cause == null
                ? "it was read as null, although the record has a " + name + (isKey ? "" : " and is no tombstone")
                : reasonOf(cause);
        throw new Unreadable(
                "The " + name + " at offset " + record.offset() + " of " + topic + "-" + partition + " cannot be read "
                        + part.target() + ":\n  " + reason.replace("\n", "\n  ")
                        + record.decodingProblem()
                                .map(problem -> "\nThe schema registry says: " + problem + ".")
                                .orElse("")
                        + "\nIts " + (bytes.length == 1 ? "only byte is" : bytes.length + " bytes are") + ":\n  "
                        + Difference.shortened(escaped(bytes))
                        + "\nIf the topic is meant to have such records, leave them out with withHeader(name, value) or"
                        + " sinceTestBegan(), or read them as byte[].class.",
                cause);
    }

    /** Deserializers tend to wrap the exception that names the field. */
    private static String reasonOf(Exception failure) {
        StringBuilder reason = new StringBuilder();
        for (Throwable next : CauseChain.of(failure)) {
            String message = Objects.requireNonNullElse(next.getMessage(), next.toString());
            if (reason.indexOf(message) >= 0 && next.getCause() == null) {
                break;
            }
            reason.append(reason.isEmpty() ? "" : "\nbecause: ").append(message);
        }
        // Jackson explains at length why it does not quote the source, which the message shows anyway.
        return RootCause.shortened(
                reason.toString().replaceAll("Source: REDACTED \\([^)]*\\); ", ""), MAX_REASON_CHARS);
    }

    /** Also escapes control characters, such as the magic byte of a schema registry, which are valid UTF-8. */
    private static String escaped(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        RecordText.shown(bytes)
                .chars()
                .limit(MAX_REASON_CHARS)
                .forEach(sign -> text.append(sign < ' ' ? "\\x%02X".formatted(sign) : Character.toString(sign)));
        return text.toString();
    }

    @Override
    public void close() {
        try {
            keys.reader().close();
        } finally {
            values.reader().close();
        }
    }
}
