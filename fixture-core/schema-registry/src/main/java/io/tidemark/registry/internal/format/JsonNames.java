package io.tidemark.registry.internal.format;

import static io.tidemark.broker.text.JsonValue.Kind.MISSING;
import static io.tidemark.broker.text.JsonValue.Kind.OBJECT;
import static io.tidemark.broker.text.JsonValue.Kind.STRING;

import io.tidemark.broker.text.JsonValue;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names that one document of JSON Schema gives to its subschemas: ids and anchors, of drafts 4 to 2020-12. */
final class JsonNames {
    private static final Set<String> WITH_DATA = Set.of("const", "enum", "default", "examples");
    private static final Set<String> WITH_NAMED_SCHEMAS =
            Set.of("properties", "patternProperties", "dependentSchemas", "dependencies", "definitions", "$defs");
    private static final Pattern UP_TO_DRAFT_7 = Pattern.compile("json-schema\\.org/draft-0");
    private static final Pattern FROM_DRAFT_6 = Pattern.compile("json-schema\\.org/draft(-0[67]|/)");

    private final Map<String, Resource> byUri = new HashMap<>();
    private final Map<String, Resource> byUriFromRoot = new HashMap<>();
    private final Map<String, JsonValue> allAnchors = new HashMap<>();
    private final Map<JsonValue, Resource> aroundRefs = new IdentityHashMap<>();
    private final boolean hasPlainId;
    private final boolean ignoresIdBesideRef;
    private final Resource root;

    /** A schema with an id. Fragments and relative addresses inside it start from it. */
    final class Resource {
        private final String uri;
        private final JsonValue schema;
        private final @Nullable Resource parent;
        private final Map<String, JsonValue> anchors = new HashMap<>();

        private Resource(String uri, JsonValue schema, @Nullable Resource parent) {
            this.uri = uri;
            this.schema = schema;
            this.parent = parent;
        }

        /** Returns the URI of an address that has no fragment. */
        String resolve(String address) {
            try {
                URI base = URI.create(uri);
                return (base.getAuthority() != null && base.getPath().isEmpty() ? base.resolve("/") : base)
                        .resolve(address)
                        .toString();
            } catch (IllegalArgumentException noUri) {
                return address;
            }
        }

        /** @param fragment a JSON pointer or an anchor */
        Optional<JsonValue> at(String fragment) {
            if (fragment.isEmpty() || fragment.startsWith("/")) {
                return Optional.of(Json.at(
                                schema, URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8)))
                        .filter(found -> !found.is(MISSING));
            }
            return Optional.ofNullable(anchors.getOrDefault(fragment, allAnchors.get(fragment)));
        }
    }

    JsonNames(JsonValue document) {
        String draft = document.path("$schema").text();
        hasPlainId = !FROM_DRAFT_6.matcher(draft).find();
        ignoresIdBesideRef = UP_TO_DRAFT_7.matcher(draft).find();
        root = new Resource(idOf(document)[0], document, null);
        byUri.put(root.uri, root);
        index(document, root);
    }

    Resource root() {
        return root;
    }

    Optional<Resource> withUri(String uri) {
        return Optional.ofNullable(byUri.getOrDefault(uri, byUriFromRoot.get(uri)));
    }

    /**
     * Returns where the {@code $ref} of a schema may start from, the standard's choice first. Many schemas give their
     * parts ids and still mean the whole document by {@code #}.
     */
    List<Resource> basesOf(JsonValue schema) {
        Resource own = aroundRefs.getOrDefault(schema, root);
        Resource outer = own.schema == schema && own.parent != null ? own.parent : own;
        return Stream.of(ignoresIdBesideRef ? outer : own, outer, root)
                .distinct()
                .toList();
    }

    /** Returns the address and the fragment. */
    private String[] idOf(JsonValue schema) {
        JsonValue id = schema.has("$id") || !hasPlainId ? schema.path("$id") : schema.path("id");
        return split(id.is(STRING) ? id.text() : "");
    }

    /** Returns the address and the fragment of a URI; each may be empty. */
    static String[] split(String uri) {
        int hash = uri.indexOf('#');
        return hash < 0 ? new String[] {uri, ""} : new String[] {uri.substring(0, hash), uri.substring(hash + 1)};
    }

    private void index(JsonValue schema, Resource outer) {
        if (!schema.is(OBJECT)) {
            schema.elements().forEach(element -> index(element, outer));
            return;
        }
        String[] id = idOf(schema);
        Resource own = id[0].isEmpty() || schema == root.schema ? outer : enter(schema, id[0], outer);
        for (String anchor : List.of(
                id[1],
                schema.path("$anchor").text(),
                schema.path("$dynamicAnchor").text())) {
            own.anchors.putIfAbsent(anchor, schema);
            allAnchors.putIfAbsent(anchor, schema);
        }
        if (schema.has("$ref")) {
            aroundRefs.put(schema, own);
        }
        for (String keyword : Json.names(schema)) {
            if (WITH_NAMED_SCHEMAS.contains(keyword)) {
                for (JsonValue named : schema.path(keyword).elements()) {
                    index(named, own);
                }
            } else if (!WITH_DATA.contains(keyword)) {
                index(schema.path(keyword), own);
            }
        }
    }

    private Resource enter(JsonValue schema, String address, Resource outer) {
        String uri = outer.resolve(address);
        if (uri.equals(outer.uri)) {
            return outer;
        }
        // Relative ids add up. One that has grown beyond any real URI is only found by its own text.
        Resource resource = new Resource(uri.length() > SchemaLimits.MAX_NAME_CHARS ? address : uri, schema, outer);
        byUri.putIfAbsent(resource.uri, resource);
        byUriFromRoot.putIfAbsent(root.resolve(address), resource);
        return resource;
    }
}
