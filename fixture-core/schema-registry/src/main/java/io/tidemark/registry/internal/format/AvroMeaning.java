package io.tidemark.registry.internal.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Interprets the logical types of Avro. They are known by name, because older versions of Avro lack some. */
final class AvroMeaning {
    private static final int UUID_BYTES = 16;

    private AvroMeaning() {}

    /** Returns a decimal, the text of a time or a UUID, or else the stored value. */
    static Object of(Schema schema, Object stored) {
        String type = String.valueOf(schema.getProp("logicalType"));
        try {
            return stored instanceof byte[] bytes ? ofBytes(type, schema, bytes) : ofNumber(type, (Long) stored);
        } catch (DateTimeException | ArithmeticException | NumberFormatException | IOException isNoValueOfItsType) {
            return stored;
        }
    }

    private static Object ofNumber(String type, long number) {
        return switch (type) {
            case "date" -> LocalDate.ofEpochDay(number).toString();
            case "time-millis", "time-micros" ->
                LocalTime.ofNanoOfDay(durationOf(type, number).toNanos()).toString();
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" ->
                Instant.EPOCH.plus(durationOf(type, number)).toString();
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                LocalDate.EPOCH.atStartOfDay().plus(durationOf(type, number)).toString();
            default -> number;
        };
    }

    private static Duration durationOf(String type, long number) {
        return Duration.of(
                number,
                ChronoUnit.valueOf(type.substring(type.lastIndexOf('-') + 1).toUpperCase(Locale.ROOT)));
    }

    private static Object ofBytes(String type, Schema schema, byte[] bytes) throws IOException {
        if (type.equals("uuid") && bytes.length == UUID_BYTES) {
            ByteBuffer halves = ByteBuffer.wrap(bytes);
            return new UUID(halves.getLong(), halves.getLong()).toString();
        }
        if (type.equals("big-decimal")) {
            BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, null);
            byte[] unscaled = new byte[Math.max(0, Math.min(in.readInt(), bytes.length))];
            in.readFixed(unscaled);
            return new BigDecimal(new BigInteger(unscaled), in.readInt());
        }
        return type.equals("decimal")
                ? new BigDecimal(
                        new BigInteger(bytes), schema.getObjectProp("scale") instanceof Integer scale ? scale : 0)
                : bytes;
    }
}
