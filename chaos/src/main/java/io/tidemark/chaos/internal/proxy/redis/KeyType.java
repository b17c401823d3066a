package io.tidemark.chaos.internal.proxy.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.internal.content.tables.Table;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The types of keys that can be read, and the rows that each gives. */
public enum KeyType {
    STRING,
    HASH,
    LIST,
    SET,
    ZSET,
    STREAM;

    static Optional<KeyType> named(String name) {
        return Stream.of(values())
                .filter(type -> type.name().equalsIgnoreCase(name))
                .findFirst();
    }

    String sizeCommand() {
        return switch (this) {
            case STRING -> "STRLEN";
            case HASH -> "HLEN";
            case LIST -> "LLEN";
            case SET -> "SCARD";
            case ZSET -> "ZCARD";
            case STREAM -> "XLEN";
        };
    }

    List<String> contentCommand(String key) {
        return switch (this) {
            case STRING -> List.of("GET", key);
            case HASH -> List.of("HGETALL", key);
            case LIST -> List.of("LRANGE", key, "0", "-1");
            case SET -> List.of("SMEMBERS", key);
            case ZSET -> List.of("ZRANGE", key, "0", "-1", "WITHSCORES");
            case STREAM -> List.of("XRANGE", key, "-", "+");
        };
    }

    /** @param from {@code 0} for the first page */
    List<String> pageCommand(String key, String from, int size) {
        String count = Integer.toString(size);
        return switch (this) {
            case STRING -> contentCommand(key);
            case HASH -> List.of("HSCAN", key, from, "COUNT", count);
            case SET -> List.of("SSCAN", key, from, "COUNT", count);
            case ZSET -> List.of("ZSCAN", key, from, "COUNT", count);
            case LIST -> List.of("LRANGE", key, from, Long.toString(Long.parseLong(from) + size - 1));
            case STREAM -> List.of("XRANGE", key, from, "+", "COUNT", count);
        };
    }

    /** Returns where the next page begins; {@code 0} if this was the last one. */
    String afterPage(String from, Reply page, int size) throws ProtocolException {
        return switch (this) {
            case STRING -> "0";
            case HASH, SET, ZSET -> page.element(0).text();
            case LIST -> page.elements().size() < size ? "0" : Long.toString(Long.parseLong(from) + size);
            case STREAM ->
                page.elements().size() < size
                        ? "0"
                        : "(" + page.element(size - 1).element(0).text();
        };
    }

    /** Returns rows of a key, a field and a value. An element of a list has no field, because its index moves. */
    List<List<String>> rows(String key, Reply content) throws ProtocolException {
        return rows(key, content, KeyType::cell);
    }

    /** @param cell turns bytes, with one character for each, into the text of a cell */
    List<List<String>> rows(String key, Reply content, UnaryOperator<String> cell) throws ProtocolException {
        String name = cell.apply(key);
        if (this == STRING) {
            return content instanceof Reply.Nil ? List.of() : List.of(List.of(name, "", cell.apply(content.text())));
        }
        List<List<String>> rows = new ArrayList<>();
        boolean hasPairs = this == HASH || this == ZSET;
        for (int index = 0; index < content.elements().size(); index += hasPairs ? 2 : 1) {
            Reply element = content.element(index);
            if (hasPairs) {
                rows.add(List.of(
                        name,
                        cell.apply(element.text()),
                        cell.apply(content.element(index + 1).text())));
            } else if (this == STREAM) {
                rows.add(List.of(name, cell.apply(element.element(0).text()), cell.apply(json(element.element(1)))));
            } else {
                rows.add(
                        this == SET
                                ? List.of(name, cell.apply(element.text()), "")
                                : List.of(name, "", cell.apply(element.text())));
            }
        }
        return rows;
    }

    private static String json(Reply pairs) throws ProtocolException {
        StringJoiner object = new StringJoiner(",", "{", "}");
        for (int index = 0; index < pairs.elements().size(); index += 2) {
            object.add(quoted(pairs.element(index)) + ":" + quoted(pairs.element(index + 1)));
        }
        return object.toString();
    }

    private static String quoted(Reply word) throws ProtocolException {
        return "\"" + word.text().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }

    static String cell(String bytes) {
        return Table.cellOf(bytes.getBytes(ISO_8859_1));
    }
}
