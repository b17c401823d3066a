package io.tidemark.connect;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonLiteral;
import io.tidemark.broker.text.JsonValue.JsonMissing;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the REST API of a worker, each on a socket of its own. Of the JDK's clients, one cannot send PATCH,
 * and the other starts threads.
 */
final class Rest {
    private static final Pattern HEAD = Pattern.compile("HTTP/1\\.[01] (\\d{3}).*?\r\n\r\n", Pattern.DOTALL);

    private Rest() {}

    static RestResponse send(URI worker, String method, String path, String body, Duration timeout) {
        // With HTTP/1.0, the response has no chunks and ends with the connection.
        String request = method + " " + path + " HTTP/1.0\r\nHost: " + worker.getAuthority()
                + "\r\nContent-Type: application/json\r\nContent-Length: "
                + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(worker.getHost(), worker.getPort()), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Matcher head = HEAD.matcher(response);
            return head.lookingAt()
                    ? new RestResponse(Integer.parseInt(head.group(1)), response.substring(head.end()))
                    : new RestResponse(0, "the connection was closed");
        } catch (IOException e) {
            return new RestResponse(0, e.toString());
        }
    }

    static String pathOf(String connector) {
        return "/connectors/" + encoded(connector);
    }

    static String pathOfPlugin(String className) {
        return "/connector-plugins/" + encoded(className);
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    static String toJson(Object value) {
        return JsonValue.of(value).toString();
    }

    /** Returns the body that sets these offsets. */
    static String bodyOf(ConnectorOffset... offsets) {
        return toJson(Map.of(
                "offsets",
                Stream.of(offsets)
                        .map(one -> Map.of("partition", one.partition(), "offset", one.offset()))
                        .toList()));
    }

    /** Returns a missing value for an empty body. */
    static JsonValue parse(String json) {
        try {
            return json.isBlank() ? JsonMissing.VALUE : JsonReader.readFirst(json);
        } catch (ParseException e) {
            throw new ClusterException("Expected JSON from a Connect worker, but got [" + json + "]", e);
        }
    }

    /** Returns the fields of an object, with whole numbers as {@code Long}; empty for null. */
    static Map<String, @Nullable Object> toMap(JsonValue json) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        if (json instanceof JsonObject object) {
            object.fields().forEach(field -> map.put(field.getKey(), toPlain(field.getValue())));
        }
        return map;
    }

    private static @Nullable Object toPlain(JsonValue json) {
        if (json instanceof JsonLiteral number && number.isDecimal()) {
            return Double.valueOf(number.text());
        }
        return switch (json.kind()) {
            case OBJECT -> toMap(json);
            case ARRAY -> json.elements().stream().map(Rest::toPlain).toList();
            case STRING -> json.text();
            case NUMBER -> Long.valueOf(json.text());
            case BOOLEAN -> Boolean.valueOf(json.text());
            case NULL, MISSING -> null;
        };
    }
}
