package io.tidemark.registry.internal.http;

import static io.tidemark.broker.text.JsonValue.Kind.NULL;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.internal.support.http.Parameters;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.internal.format.SchemaLimits;
import io.tidemark.registry.internal.store.SubjectName;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An HTTP request.
 *
 * @param path the decoded segments; for a handler, only those at the wildcards of its route
 * @param context the context for subjects that name none
 */
record RestCall(String method, List<String> path, Map<String, List<String>> query, String body, String context) {
    static RestCall of(String method, URI uri, String body) {
        List<String> path = Stream.of(uri.getRawPath().split("/"))
                .filter(segment -> !segment.isEmpty())
                .dropWhile(RegistryServer.OF_ASSERTIONS::equals)
                .map(segment -> decode(segment.replace("+", "%2B")))
                .toList();
        if (path.size() >= 3 && path.subList(0, 2).equals(List.of("apis", "ccompat"))) {
            path = path.subList(3, path.size());
        }
        String context = SubjectName.DEFAULT_CONTEXT;
        if (path.size() >= 3 && path.get(0).equals("contexts")) {
            context = "." + path.get(1).replaceAll("^:?\\.|:", "");
            path = path.subList(2, path.size());
        }
        return new RestCall(method, path, Parameters.all(uri.getRawQuery(), RestCall::decode), body, context);
    }

    private static String decode(String text) {
        // The JDK's server turns each byte that has no escape into one character.
        byte[] bytes = URLDecoder.decode(text, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw RegistryError.BAD_REQUEST.exception("The part [" + text + "] of the URL is not in UTF-8", e);
        }
    }

    /** Returns a query parameter; empty if it is missing. */
    String parameter(String name) {
        return parameter(name, "");
    }

    String parameter(String name, String ifMissing) {
        List<String> values = parameters(name);
        return values.isEmpty() ? ifMissing : values.getLast();
    }

    List<String> parameters(String name) {
        return query.getOrDefault(name, List.of());
    }

    boolean flag(String name) {
        return Boolean.parseBoolean(parameter(name));
    }

    /** Returns the full name of the subject at the first wildcard, or of the context if the route has none. */
    String subject() {
        return SubjectName.of(path.isEmpty() ? "" : path.getFirst(), context).toString();
    }

    /** Returns the id at the first wildcard. */
    int id() {
        return number(path.getFirst(), RegistryError.SCHEMA_NOT_FOUND, "id");
    }

    static int version(String text) {
        int version =
                text.equals("latest") ? SchemaReference.LATEST : number(text, RegistryError.INVALID_VERSION, "version");
        if (version < 1 && version != SchemaReference.LATEST) {
            throw RegistryError.INVALID_VERSION.exception(
                    "The version is [" + text + "]; expected a number from 1, or [latest]");
        }
        return version;
    }

    private static int number(String text, RegistryError error, String name) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw error.exception("The " + name + " is not a number of 32 bits", e);
        }
    }

    /** Returns the part of a list that the parameters {@code offset} and {@code limit} select. */
    List<?> page(Stream<?> all) {
        int offset = number(parameter("offset", "0"), RegistryError.BAD_REQUEST, "offset");
        int limit = number(parameter("limit", "-1"), RegistryError.BAD_REQUEST, "limit");
        return all.skip(Math.max(0, offset))
                .limit(limit < 1 ? Integer.MAX_VALUE : limit)
                .toList();
    }

    JsonValue json() {
        SchemaLimits.requireJson(body, Set.of());
        try {
            return Json.parse(body);
        } catch (IllegalArgumentException e) {
            throw RegistryError.BAD_REQUEST.exception("Cannot read the body of the request", e);
        }
    }

    /** Returns the body, and refuses it if it sets another field than the given ones. */
    JsonValue jsonWithOnly(String... fields) {
        JsonValue json = json();
        for (String name : Json.names(json)) {
            if (!List.of(fields).contains(name) && isSet(json.path(name))) {
                throw RegistryError.UNSUPPORTED.exception("Tidemark's schema registry does not support the field ["
                        + name + "]; it supports " + List.of(fields));
            }
        }
        return json;
    }

    private static boolean isSet(JsonValue value) {
        for (JsonValue element : value.elements()) {
            if (isSet(element)) {
                return true;
            }
        }
        return Json.isScalar(value) && !value.is(NULL) && !value.equals(Json.FALSE);
    }
}
