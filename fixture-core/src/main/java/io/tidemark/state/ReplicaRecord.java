package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.text.RecordText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record in the log of one broker, committed or not. Two records are equal if their offset, leader epoch, key and
 * value are equal, so the logs of two brokers can be compared. Immutable, except for the content of its arrays.
 *
 * <pre>{@code
 * for (ReplicaRecord record : cluster.partition("orders", 0).recordsOn(1)) {
 *     System.out.println(record.offset() + ": " + record.keyText() + "=" + record.valueText());
 * }
 * }</pre>
 */
@ApiStatus.Stable
public final class ReplicaRecord {
    private final long offset;
    private final int leaderEpoch;
    private final long timestampMs;
    private final long producerId;
    private final short producerEpoch;
    private final TransactionOutcome transactionOutcome;
    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final List<Header> headers;
    private final @Nullable DecodedData decodedKey;
    private final @Nullable DecodedData decodedValue;
    private final @Nullable String decodingProblem;

    /**
     * A header of a record. Two headers are equal if their names and bytes are.
     *
     * @param name the key of the header; a record may have several headers with the same key
     * @param value the value of the header, or null
     */
    @SuppressWarnings("ArrayRecordComponent") // equals compares the bytes.
    public record Header(String name, byte @Nullable [] value) {
        @Override
        public final boolean equals(@Nullable Object other) {
            return other instanceof Header that && name.equals(that.name) && Arrays.equals(value, that.value);
        }

        @Override
        public final int hashCode() {
            return Objects.hash(name, Arrays.hashCode(value));
        }

        @Override
        public final String toString() {
            return name + "=" + RecordText.printed(value);
        }
    }

    /** Creates a record of a log, outside of a transaction. The arrays are not copied. */
    public ReplicaRecord(
            long offset,
            int leaderEpoch,
            long timestampMs,
            long producerId,
            short producerEpoch,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<Header> headers) {
        this.offset = offset;
        this.leaderEpoch = leaderEpoch;
        this.timestampMs = timestampMs;
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.transactionOutcome = TransactionOutcome.PLAIN;
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.decodedKey = null;
        this.decodedValue = null;
        this.decodingProblem = null;
    }

    private ReplicaRecord(
            ReplicaRecord record,
            TransactionOutcome outcome,
            @Nullable DecodedData decodedKey,
            @Nullable DecodedData decodedValue,
            @Nullable String decodingProblem) {
        this.offset = record.offset;
        this.leaderEpoch = record.leaderEpoch;
        this.timestampMs = record.timestampMs;
        this.producerId = record.producerId;
        this.producerEpoch = record.producerEpoch;
        this.transactionOutcome = outcome;
        this.key = record.key;
        this.value = record.value;
        this.headers = record.headers;
        this.decodedKey = decodedKey;
        this.decodedValue = decodedValue;
        this.decodingProblem = decodingProblem;
    }

    /** Returns a record that is in no log, for a service to decode. Its offset, its time and its epochs are -1. */
    public static ReplicaRecord unstored(byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
        return new ReplicaRecord(-1, -1, -1, -1, (short) -1, key, value, headers);
    }

    public ReplicaRecord withOutcome(TransactionOutcome outcome) {
        return outcome == transactionOutcome
                ? this
                : new ReplicaRecord(this, outcome, decodedKey, decodedValue, decodingProblem);
    }

    /** Returns this record with the texts of its key and value. Null stands for data without a schema. */
    public ReplicaRecord decoded(@Nullable DecodedData ofKey, @Nullable DecodedData ofValue) {
        return new ReplicaRecord(this, transactionOutcome, ofKey, ofValue, null);
    }

    /** Returns this record with the reason why its key or value is not decoded. */
    public ReplicaRecord withDecodingProblem(String problem) {
        return new ReplicaRecord(this, transactionOutcome, decodedKey, decodedValue, problem);
    }

    /** Returns why the schema registry cannot decode a key or value that should have a schema. */
    public Optional<String> decodingProblem() {
        return Optional.ofNullable(decodingProblem);
    }

    public long offset() {
        return offset;
    }

    /** Returns the epoch of the leader that appended the record. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Returns the timestamp in milliseconds since 1970, or -1 if there is none. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Returns the id of the idempotent or transactional producer that wrote the record, or -1 for other producers. */
    public long producerId() {
        return producerId;
    }

    /**
     * Returns the epoch of the idempotent or transactional producer that wrote the record, or -1 for other producers.
     */
    public short producerEpoch() {
        return producerEpoch;
    }

    /** Returns the outcome of the record's transaction, according to this log. */
    public TransactionOutcome transactionOutcome() {
        return transactionOutcome;
    }

    /** Returns the key, or null if there is none. */
    public byte @Nullable [] key() {
        return key;
    }

    /** Returns the value, or null for a tombstone. */
    public byte @Nullable [] value() {
        return value;
    }

    /** Returns the headers in order. {@link #equals} ignores them. */
    public List<Header> headers() {
        return headers;
    }

    /** Returns the key as UTF-8 text, or as JSON if the schema registry decodes it; null if there is none. */
    public @Nullable String keyText() {
        return decodedKey != null ? decodedKey.text() : text(key);
    }

    /** Returns the value as UTF-8 text, or as JSON if the schema registry decodes it; null for a tombstone. */
    public @Nullable String valueText() {
        return decodedValue != null ? decodedValue.text() : text(value);
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ReplicaRecord that
                && offset == that.offset
                && leaderEpoch == that.leaderEpoch
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(offset, leaderEpoch, Arrays.hashCode(key), Arrays.hashCode(value));
    }

    /** Returns for example {@code 5 (epoch 1) order-3=30}. */
    @Override
    public String toString() {
        return offset + " (epoch " + leaderEpoch + ") " + (decodedKey == null ? RecordText.printed(key) : decodedKey)
                + "="
                + (decodedValue == null ? RecordText.printed(value) : decodedValue)
                + (decodingProblem == null ? "" : " (" + decodingProblem + ")");
    }
}
