package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.registry.schema.SchemaSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Sends requests, given as {@code GET /subjects}. JSON has single quotes. */
record Rest(String url) {
    record Reply(int status, String body) {
        String text() {
            assertThat(status).as(body).isEqualTo(200);
            return body.replace('"', '\'');
        }

        JsonNode at(String pointer) {
            assertThat(status).as(body).isEqualTo(200);
            return JacksonJson.parse(body).at(pointer);
        }

        int id() {
            return at("/id").asInt();
        }

        void hasError(int code, String... words) {
            assertThat(JacksonJson.parse(body).path("error_code").asInt())
                    .as(body)
                    .isEqualTo(code);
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
        return send(request, schema, "");
    }

    /** @param fields more members of the body */
    Reply send(String request, SchemaSource schema, String fields) {
        return send(request, bodyOf(schema, fields), http -> {});
    }

    static byte[] bodyOf(SchemaSource schema, String fields) {
        ObjectNode body = (ObjectNode) JacksonJson.parse("{" + fields.replace('\'', '"') + "}");
        body.put("schema", schema.text()).put("schemaType", schema.type().name());
        body.set("references", JacksonJson.of(schema.references()));
        return JacksonJson.write(body).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the text of the latest version. */
    String schemaOf(String subject) {
        return send("GET /subjects/" + subject + "/versions/latest")
                .at("/schema")
                .asText();
    }

    Reply send(String request, String body) {
        return send(request, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), http -> {});
    }

    Reply send(String request, byte[] body, Consumer<HttpURLConnection> settings) {
        String[] parts = request.split(" ");
        try {
            HttpURLConnection http =
                    (HttpURLConnection) URI.create(url + parts[1]).toURL().openConnection();
            http.setRequestMethod(parts[0]);
            http.setReadTimeout(60_000);
            settings.accept(http);
            if (body.length > 0) {
                http.setDoOutput(true);
                http.getOutputStream().write(body);
            }
            try (InputStream in = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
                return new Reply(http.getResponseCode(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
