package io.tidemark.internal.observe.timeline;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.state.ReplicaRecord;
import org.jspecify.annotations.Nullable;

/**
 * A record of a coordinator's internal topic. Its key starts with a type, its value with a version.
 *
 * @param type the type of the key
 * @param key the key without the type
 * @param value the value, including the version
 */
record CoordinatorRecord(short type, ByteBuf key, ByteBuf value) {
    /** Parses a record. Returns null if it is a tombstone or has no key. */
    static @Nullable CoordinatorRecord of(ReplicaRecord record) {
        byte[] key = record.key();
        byte[] value = record.value();
        if (key == null || value == null) {
            return null;
        }
        ByteBuf typed = Unpooled.wrappedBuffer(key);
        return new CoordinatorRecord(typed.readShort(), typed, Unpooled.wrappedBuffer(value));
    }

    /** Reads the key into a message. */
    <T extends ApiMessage> T key(T message) {
        message.read(new MessageReader(key.duplicate()), (short) 0);
        return message;
    }

    /** Reads the value into a message. */
    <T extends ApiMessage> T value(T message) {
        ByteBuf body = value.duplicate();
        message.read(new MessageReader(body), body.readShort());
        return message;
    }
}
