package io.tidemark.chaos.internal.proxy.service;

import io.tidemark.internal.content.secrets.KnownSecrets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The first line and the headers of a request or an answer, each with its line end. */
record HttpHead(List<String> lines) {
    /** A header such as {@code X-Request-Id} is none: it is for tracing, and a server does the work again. */
    private static final Pattern IDEMPOTENCY_KEY = Pattern.compile(
            "(?:[\\w-]{0,40}idempoten(?:cy|ce|t)(?:[_-]?(?:key|token|id))?|(?:paypal|repeatability)-request-id):",
            Pattern.CASE_INSENSITIVE);

    /** By RFC 9110, these are about the connection, the framing, the login or the moment, and not about what is asked for. */
    private static final Pattern NO_CONTENT = Pattern.compile(
            "(?:host|connection|keep-alive|te|upgrade|http2-settings|expect|content-length|transfer-encoding|date"
                    + "|(?:proxy-)?authorization|cookie):",
            Pattern.CASE_INSENSITIVE);

    static HttpHead peek(Wire wire) throws IOException {
        List<String> lines = new ArrayList<>();
        int position = 0;
        String line;
        do {
            line = wire.peekLine(position);
            lines.add(line);
            position += line.length();
        } while (!line.isBlank());
        return new HttpHead(lines);
    }

    int size() {
        return lines.stream().mapToInt(String::length).sum();
    }

    /** Returns the values of a header in lower case; empty if there is none. */
    String get(String name) {
        return lines.stream()
                .filter(line -> isHeader(line, name))
                .map(line -> line.substring(name.length() + 1).strip().toLowerCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Returns an empty text if there is none. */
    String idempotencyKey() {
        return lines.stream()
                .filter(line -> IDEMPOTENCY_KEY.matcher(line).lookingAt())
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** Returns the headers that a server may act on. */
    List<String> ofContent() {
        return lines.stream()
                .skip(1)
                .filter(line -> line.contains(":") && !NO_CONTENT.matcher(line).lookingAt())
                .map(String::strip)
                .toList();
    }

    /** A report or a log of the application may repeat the values of headers. */
    void noteSecrets() {
        lines.stream()
                .skip(1)
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> KnownSecrets.noteContent(parts[0], parts[1].strip()));
    }

    String without(String name) {
        return lines.stream().filter(line -> !isHeader(line, name)).collect(Collectors.joining());
    }

    private static boolean isHeader(String line, String name) {
        return line.regionMatches(true, 0, name + ":", 0, name.length() + 1);
    }

    /** Passes or drops the body that follows. Returns false if no header says where one ends. */
    boolean consumeBody(Wire wire, boolean drops) throws IOException {
        return consumeBody(wire, drops, part -> {});
    }

    boolean consumeBody(Wire wire, boolean drops, Consumer<ByteBuffer> content) throws IOException {
        if (get("transfer-encoding").endsWith("chunked")) {
            long size;
            do {
                String line = wire.peekLine(0);
                size = Wire.number(line.split(";", 2)[0], 16);
                wire.consume(line.length(), drops);
                wire.consume(size, drops, content);
                wire.consume(size > 0 ? wire.peekLine(0).length() : peek(wire).size(), drops);
            } while (size > 0);
            return true;
        }
        String length = get("content-length");
        if (!length.isEmpty()) {
            wire.consume(Wire.number(length, 10), drops, content);
        }
        return !length.isEmpty();
    }
}
