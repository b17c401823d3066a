package io.tidemark.speed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** Sends requests such as {@code GET /subjects} with the JDK's client, and parses the JSON of the responses. */
record Http(String url) {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    JsonNode send(String request) throws IOException, InterruptedException {
        return send(request, "");
    }

    JsonNode send(String request, String body) throws IOException, InterruptedException {
        return send(request, body, 200);
    }

    JsonNode send(String request, String body, int expectedStatus) throws IOException, InterruptedException {
        String[] parts = request.split(" ");
        HttpResponse<byte[]> response = CLIENT.send(
                HttpRequest.newBuilder(URI.create(url + parts[1]))
                        .method(parts[0], BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofByteArray());
        JsonNode json = JSON.readTree(response.body());
        if (response.statusCode() != expectedStatus) {
            throw new IllegalStateException(request + " has the status " + response.statusCode() + ": " + json);
        }
        return json;
    }
}
