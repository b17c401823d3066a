package io.tidemark.chaos.internal.proxy.redis;

import java.net.ProtocolException;
import java.util.List;

/** An answer in RESP2. */
sealed interface Reply {
    /** A string or a number, with one character for each byte. */
    record Text(String value) implements Reply {}

    record Array(List<Reply> values) implements Reply {}

    record Nil() implements Reply {}

    /** An error. Only its code is kept, such as {@code NOPERM}, because the rest may quote a password. */
    record Refusal(String code) implements Reply {}

    default String text() throws ProtocolException {
        if (this instanceof Text text) {
            return text.value();
        }
        throw new ProtocolException("Redis has not answered with a string");
    }

    default long number() throws ProtocolException {
        try {
            return Long.parseLong(text());
        } catch (NumberFormatException e) {
            throw new ProtocolException("Redis has not answered with a number");
        }
    }

    default List<Reply> elements() throws ProtocolException {
        if (this instanceof Array array) {
            return array.values();
        }
        throw new ProtocolException("Redis has not answered with an array");
    }

    default Reply element(int index) throws ProtocolException {
        if (index >= elements().size()) {
            throw new ProtocolException("Redis has answered with too few elements");
        }
        return elements().get(index);
    }
}
