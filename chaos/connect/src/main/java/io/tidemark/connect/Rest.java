package io.tidemark.connect;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Sends requests to the REST API of a worker, each on a socket of its own. Of the JDK's clients, one cannot send PATCH,
 * and the threads of the other cannot be ended before Java 21.
 */
final class Rest {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);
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
        return JSON.valueToTree(value).toString();
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new ClusterException("Expected JSON from a Connect worker, but got [" + json + "]", e);
        }
    }

    /** Returns the fields of an object, with whole numbers as {@code Long}; empty for null. */
    static Map<String, Object> toMap(JsonNode object) {
        return object.isObject() ? JSON.convertValue(object, new TypeReference<Map<String, Object>>() {}) : Map.of();
    }

    static Stream<JsonNode> elements(JsonNode container) {
        return StreamSupport.stream(container.spliterator(), false);
    }
}
