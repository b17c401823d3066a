package io.tidemark.internal.support.protobuf;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A field of a Protocol Buffers message.
 *
 * @param value the number that the field holds; for a length-delimited field, its length
 * @param content the bytes of a length-delimited field, and none for the other types
 */
public record ProtobufField(int number, WireType type, long value, ByteBuffer content) {
    /** The encodings of a value, without the groups of proto2. */
    public enum WireType {
        VARINT,
        FIXED_64,
        LENGTH_DELIMITED,
        FIXED_32
    }

    /** Returns the fields in the order in which they were written; nothing if the bytes are not a message. */
    public static Optional<List<ProtobufField>> parse(ByteBuffer message) {
        ByteBuffer in = message.slice().order(ByteOrder.LITTLE_ENDIAN);
        List<ProtobufField> fields = new ArrayList<>();
        while (in.hasRemaining()) {
            Optional<ProtobufField> field = next(in);
            if (field.isEmpty()) {
                return Optional.empty();
            }
            fields.add(field.get());
        }
        return Optional.of(fields);
    }

    private static Optional<ProtobufField> next(ByteBuffer in) {
        long tag = varint(in).orElse(0);
        WireType type = switch ((int) (tag & 7)) {
            case 0 -> WireType.VARINT;
            case 1 -> WireType.FIXED_64;
            case 2 -> WireType.LENGTH_DELIMITED;
            case 5 -> WireType.FIXED_32;
            default -> null;
        };
        if (type == null || tag < 8 || tag > Integer.MAX_VALUE) {
            return Optional.empty();
        }
        OptionalLong value = switch (type) {
            case VARINT, LENGTH_DELIMITED -> varint(in);
            case FIXED_64 -> in.remaining() < Long.BYTES ? OptionalLong.empty() : OptionalLong.of(in.getLong());
            case FIXED_32 -> in.remaining() < Integer.BYTES ? OptionalLong.empty() : OptionalLong.of(in.getInt());
        };
        long length = type == WireType.LENGTH_DELIMITED ? value.orElse(0) : 0;
        if (value.isEmpty() || length < 0 || length > in.remaining()) {
            return Optional.empty();
        }
        ByteBuffer content = in.slice(in.position(), (int) length);
        in.position(in.position() + (int) length);
        return Optional.of(new ProtobufField((int) (tag >> 3), type, value.getAsLong(), content));
    }

    private static OptionalLong varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte part = in.get();
            value |= (part & 0x7fL) << shift;
            if (part >= 0) {
                return OptionalLong.of(value);
            }
        }
        return OptionalLong.empty();
    }

    /** Returns a copy of the content. */
    public byte[] bytes() {
        byte[] bytes = new byte[content.limit()];
        content.get(0, bytes);
        return bytes;
    }
}
