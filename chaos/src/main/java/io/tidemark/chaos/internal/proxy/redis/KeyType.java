package io.tidemark.chaos.internal.proxy.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.chaos.internal.tables.Table;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The types of keys that can be read, and the rows that each gives. */
public enum KeyType {
    STRING("STRLEN"),
    HASH("HLEN"),
    LIST("LLEN"),
    SET("SCARD"),
    ZSET("ZCARD"),
    STREAM("XLEN");

    final String sizeCommand;

    KeyType(String sizeCommand) {
        this.sizeCommand = sizeCommand;
    }

    static Optional<KeyType> named(String name) {
        return Stream.of(values())
                .filter(type -> type.name().equalsIgnoreCase(name))
                .findFirst();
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

    /** Returns rows of a field and a value, with one character for each byte. An element of a list has no field, because its index moves. */
    List<List<String>> rows(Reply content) throws ProtocolException {
        if (this == STRING) {
            return content instanceof Reply.Nil ? List.of() : List.of(List.of("", content.text()));
        }
        List<List<String>> rows = new ArrayList<>();
        for (int index = 0; index < content.elements().size(); index += this == HASH || this == ZSET ? 2 : 1) {
            Reply element = content.element(index);
            rows.add(
                    switch (this) {
                        case HASH, ZSET ->
                            List.of(element.text(), content.element(index + 1).text());
                        case STREAM -> List.of(element.element(0).text(), json(element.element(1)));
                        case SET -> List.of(element.text(), "");
                        case STRING, LIST -> List.of("", element.text());
                    });
        }
        return rows;
    }

    /** Returns the rows as cells of a table: the key, the field and the value. */
    List<List<String>> rows(String key, Reply content) throws ProtocolException {
        String name = cell(key);
        return rows(content).stream()
                .map(row -> List.of(name, cell(row.get(0)), cell(row.get(1))))
                .toList();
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
