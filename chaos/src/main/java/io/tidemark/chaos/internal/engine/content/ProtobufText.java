package io.tidemark.chaos.internal.engine.content;

import io.tidemark.state.RecordText;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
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

    private final ByteBuffer rest;
    private final int level;
    private boolean isValid = true;
    private boolean hasTimeOrId;

    private ProtobufText(byte[] bytes, int from, int level) {
        this.rest = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(from);
        this.level = level;
    }

    /** Returns nothing unless the bytes are a message with a time or a binary UUID in it. */
    static Optional<String> of(byte[] bytes) {
        int frame = bytes.length > FRAME_BYTES && bytes[0] == 0 && bytes[FRAME_BYTES - 1] == 0 ? FRAME_BYTES : 0;
        return new ProtobufText(bytes, frame, 0)
                .message()
                .map(text ->
                        frame == 0 ? text : "schema " + ByteBuffer.wrap(bytes).getInt(1) + " " + text);
    }

    private Optional<String> message() {
        // One random UUID in some thousands is a message with a time too, but hardly one that begins with its first
        // field.
        if (BinaryValues.uuidOf(rest.array()).isPresent() && rest.get(0) >> 3 != 1) {
            return Optional.empty();
        }
        StringJoiner fields = new StringJoiner(", ", "{", "}");
        while (isValid && rest.hasRemaining()) {
            long tag = varint();
            isValid &= tag >= 8 && tag <= Integer.MAX_VALUE && level < MOST_LEVELS;
            fields.add((tag >> 3) + " " + value((int) (tag & 7)));
        }
        return isValid && hasTimeOrId ? Optional.of(fields.toString()) : Optional.empty();
    }

    private String value(int wireType) {
        return switch (wireType) {
            case 0 -> number(varint());
            case 1 -> has(Long.BYTES) ? number(rest.getLong()) : "";
            case 2 -> content(varint());
            case 5 -> has(Integer.BYTES) ? Integer.toString(rest.getInt()) : "";
            default -> {
                isValid = false;
                yield "";
            }
        };
    }

    private String number(long number) {
        Optional<String> time = BinaryValues.timeOf(number);
        hasTimeOrId |= time.isPresent();
        return time.orElseGet(() -> Long.toString(number));
    }

    private String content(long length) {
        if (!has(length)) {
            return "";
        }
        byte[] bytes = new byte[(int) length];
        rest.get(bytes);
        Optional<String> found = new ProtobufText(bytes, 0, level + 1)
                .message()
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

    private long varint() {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE && has(1); shift += 7) {
            byte next = rest.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
        isValid = false;
        return 0;
    }

    private boolean has(long bytes) {
        isValid &= bytes >= 0 && bytes <= rest.remaining();
        return isValid;
    }
}
