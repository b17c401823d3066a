package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.registry.format.Json;
import io.tidemark.registry.schema.SchemaSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Sends requests, given as {@code GET /subjects}. JSON has single quotes. */
record Rest(String url) {
    record Reply(int status, String body) {
        String text() {
            assertThat(status).as(body).isEqualTo(200);
            return body.replace('"', '\'');
        }

        JsonNode at(String pointer) {
            assertThat(status).as(body).isEqualTo(200);
            return Json.parse(body).at(pointer);
        }

        int id() {
            return at("/id").asInt();
        }

        void hasError(int code, String... words) {
            assertThat(Json.parse(body).path("error_code").asInt()).as(body).isEqualTo(code);
            assertThat(String.valueOf(code)).startsWith(String.valueOf(status));
            for (String word : words) {
                assertThat(body).contains(word);
            }
        }
    }

    Reply register(String subject, SchemaSource schema) {
        return send("POST /subjects/" + subject + "/versions", schema);
    }

    Reply send(String request) {
        return send(request, "");
    }

    Reply send(String request, SchemaSource schema) {
        return send(
                request,
                Json.of(Map.of("schema", schema.text(), "schemaType", schema.type(), "references", schema.references()))
                        .toString());
    }

    Reply send(String request, String body) {
        String[] parts = request.split(" ");
        try {
            HttpURLConnection http =
                    (HttpURLConnection) URI.create(url + parts[1]).toURL().openConnection();
            http.setRequestMethod(parts[0]);
            http.setReadTimeout(60_000);
            if (!body.isEmpty()) {
                http.setDoOutput(true);
                http.getOutputStream().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
            try (InputStream in = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
                return new Reply(http.getResponseCode(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
