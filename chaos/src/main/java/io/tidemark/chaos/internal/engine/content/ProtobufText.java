package io.tidemark.chaos.internal.engine.content;

import io.tidemark.internal.support.protobuf.ProtobufField;
import io.tidemark.internal.support.text.RecordText;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads Protobuf without its schema, as for example <code>{1 "order-1", 2 1767225600000}</code>. The size of a timestamp varies with its
 * nanoseconds, and so does the length before each message around it. So it is not enough to replace the bytes of the time.
 */
final class ProtobufText {
    private static final int MOST_LEVELS = 32;

    /** A schema registry's magic byte, the id of the schema, and the index of its first message. */
    private static final int FRAME_BYTES = 6;

    /** {@code google.protobuf.Timestamp}. A small second number is more likely an amount. */
    private static final Pattern TIMESTAMP = Pattern.compile("\\{1 (\\d{10})(?:, 2 (\\d{4,9}))?}");

    private final int level;
    private boolean hasTimeOrId;

    private ProtobufText(int level) {
        this.level = level;
    }

    /** Returns nothing unless the bytes are a message with a time or a binary UUID in it. */
    static Optional<String> of(byte[] bytes) {
        int frame = bytes.length > FRAME_BYTES && bytes[0] == 0 && bytes[FRAME_BYTES - 1] == 0 ? FRAME_BYTES : 0;
        return new ProtobufText(0)
                .message(bytes, frame)
                .map(text ->
                        frame == 0 ? text : "schema " + ByteBuffer.wrap(bytes).getInt(1) + " " + text);
    }

    private Optional<String> message(byte[] bytes, int from) {
        // One random UUID in some thousands is a message with a time too, but hardly one that begins with its first
        // field.
        if (level >= MOST_LEVELS || (BinaryValues.uuidOf(bytes).isPresent() && bytes[0] >> 3 != 1)) {
            return Optional.empty();
        }
        StringJoiner fields = new StringJoiner(", ", "{", "}");
        for (ProtobufField field :
                ProtobufField.parse(ByteBuffer.wrap(bytes).position(from)).orElse(List.of())) {
            fields.add(field.number() + " " + value(field));
        }
        return hasTimeOrId ? Optional.of(fields.toString()) : Optional.empty();
    }

    private String value(ProtobufField field) {
        return switch (field.type()) {
            case VARINT, FIXED_64 -> number(field.value());
            case LENGTH_DELIMITED -> content(field.bytes());
            case FIXED_32 -> Long.toString(field.value());
        };
    }

    private String number(long number) {
        Optional<String> time = BinaryValues.timeOf(number);
        hasTimeOrId |= time.isPresent();
        return time.orElseGet(() -> Long.toString(number));
    }

    private String content(byte[] bytes) {
        Optional<String> found = new ProtobufText(level + 1)
                .message(bytes, 0)
                .map(ProtobufText::asTimestamp)
                .or(() -> BinaryValues.uuidOf(bytes));
        hasTimeOrId |= found.isPresent();
        return found.orElseGet(() -> '"' + RecordText.shown(bytes) + '"');
    }

    private static String asTimestamp(String message) {
        Matcher time = TIMESTAMP.matcher(message);
        return time.matches()
                ? Instant.ofEpochSecond(
                                Long.parseLong(time.group(1)), Long.parseLong(Objects.toString(time.group(2), "0")))
                        .toString()
                : message;
    }
}
