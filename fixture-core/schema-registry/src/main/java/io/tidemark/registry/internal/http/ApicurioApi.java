package io.tidemark.registry.internal.http;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.internal.store.Candidate;
import io.tidemark.registry.internal.store.Registration;
import io.tidemark.registry.internal.store.SchemaJson;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.internal.store.SubjectName;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.RegistryException;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The calls of Apicurio's REST API v3 that its serdes make. An artifact of the default group is the subject with its
 * name, and one of another group is the subject {@code group:artifact}.
 */
record ApicurioApi(SchemaStore store) {
    static final String ROOT = "/apis/registry/v3";
    private static final String DEFAULT_GROUP = "default";

    void addTo(Routes routes) {
        String version = ROOT + "/groups/*/artifacts/*/versions/*";
        routes.add("POST", ROOT + "/groups/*/artifacts", this::create);
        routes.add("POST", ROOT + "/search/versions", this::search);
        routes.add("GET", version, call -> metadata(version(call)));
        addContent(routes, version, "/content", this::version);
        addContent(routes, ROOT + "/ids/contentIds/*", "", call -> store.state().withId(call.id(), SubjectName.of("")));
        addContent(
                routes,
                ROOT + "/ids/globalIds/*",
                "",
                call -> store.state().withGlobalId(call.id(), call.path().toString()));
    }

    /** Returns the body of an error (RFC 9457). */
    static JsonValue problem(RegistryException e) {
        String name = switch (e.error()) {
            case SUBJECT_NOT_FOUND -> "ArtifactNotFoundException";
            case VERSION_NOT_FOUND -> "VersionNotFoundException";
            case SCHEMA_NOT_FOUND -> "ContentNotFoundException";
            case INCOMPATIBLE -> "RuleViolationException";
            default -> e.error().name();
        };
        return problem(status(e), name, e);
    }

    static JsonValue problem(int status, String name, RuntimeException e) {
        return JsonObject.EMPTY
                .with("status", status)
                .with("name", name)
                .with("title", e.getMessage())
                .with("detail", e.getMessage());
    }

    /** Apicurio's clients do not know the status 422. */
    static int status(RegistryException e) {
        return e.error().status() == RegistryError.UNSUPPORTED.status()
                ? RegistryError.BAD_REQUEST.status()
                : e.error().status();
    }

    private void addContent(Routes routes, String path, String content, Function<RestCall, SchemaVersion> find) {
        routes.add("GET", path + content, call -> content(call, find.apply(call)));
        routes.add(
                "GET",
                path + "/references",
                call -> find.apply(call).schema().references().stream()
                        .map(reference -> coordinates(reference.subject(), reference.version())
                                .with("name", reference.name()))
                        .toList());
    }

    private String content(RestCall call, SchemaVersion version) {
        if (!call.parameter("references").equals("DEREFERENCE")
                || version.schema().references().isEmpty()) {
            return version.schema().text();
        }
        return store.parsed(version)
                .resolved()
                .orElseThrow(() -> RegistryError.UNSUPPORTED.exception(
                        "Tidemark's schema registry supports references=DEREFERENCE only for Avro, and not for "
                                + version));
    }

    private Object create(RestCall call) {
        JsonValue body = call.json();
        String subject = subject(call.path().getFirst(), body.path("artifactId").textOr(""));
        List<SchemaVersion> versions = store.state().versions(subject, true);
        String number = Json.at(body, "/firstVersion/version").textOr("latest");
        if (call.parameter("ifExists").equals("CREATE_VERSION") && number.equals("latest") && !versions.isEmpty()) {
            number = String.valueOf(versions.getLast().version() + 1);
        } else if (!call.parameter("ifExists").endsWith("CREATE_VERSION") && !versions.isEmpty()) {
            throw RegistryError.INCOMPATIBLE.exception(
                    "Artifact [" + subject + "] exists; add ifExists=FIND_OR_CREATE_VERSION");
        }
        JsonValue content = Json.at(body, "/firstVersion/content");
        SchemaSource schema = new SchemaSource(
                SchemaJson.type(body.path("artifactType").textOr("")),
                content.path("content").textOr(""),
                content.path("references").elements().stream()
                        .map(ApicurioApi::reference)
                        .toList());
        JsonObject created = metadata(store.register(
                        subject,
                        schema,
                        new Registration(call.flag("canonical"), -1, RestCall.version(number), false, null, false))
                .version());
        return Map.of(
                "version",
                created,
                "artifact",
                Json.only(created, List.of("groupId", "artifactId", "artifactType")::contains));
    }

    private static SchemaReference reference(JsonValue json) {
        return new SchemaReference(
                json.path("name").text(),
                subject(json.path("groupId").textOr(""), json.path("artifactId").text()),
                RestCall.version(json.path("version").textOr("latest")));
    }

    private Object search(RestCall call) {
        if (call.parameter("artifactId").isEmpty()) {
            throw RegistryError.UNSUPPORTED.exception(
                    "Tidemark's schema registry searches only one artifact: add the parameter [artifactId]");
        }
        String subject = subject(call.parameter("groupId"), call.parameter("artifactId"));
        // A search has no references, so the content is read with those of each version. Most versions have the same.
        Map<SchemaSource, Optional<Candidate>> readings = new HashMap<>();
        List<JsonObject> found = store.state().versions(subject, false).stream()
                .filter(version -> readings.computeIfAbsent(
                                new SchemaSource(
                                        version.schema().type(),
                                        call.body(),
                                        version.schema().references()),
                                content -> candidate(subject, content))
                        .flatMap(content -> content.findIn(List.of(version), call.flag("canonical")))
                        .isPresent())
                .sorted(Comparator.comparingInt(SchemaVersion::globalId).reversed())
                .map(ApicurioApi::metadata)
                .toList();
        return Map.of("count", found.size(), "versions", call.page(found.stream()));
    }

    private Optional<Candidate> candidate(String subject, SchemaSource content) {
        try {
            return Optional.of(store.candidate(subject, content));
        } catch (RegistryException invalidWithTheseReferences) {
            return Optional.empty();
        }
    }

    private SchemaVersion version(RestCall call) {
        List<String> path = call.path();
        return store.state()
                .version(
                        subject(path.get(0), path.get(1)),
                        RestCall.version(path.get(2).replace("branch=latest", "latest")),
                        false);
    }

    private static String subject(String group, String artifact) {
        return group.isEmpty() || group.equals(DEFAULT_GROUP) ? artifact : group + ":" + artifact;
    }

    private static JsonObject coordinates(String subject, int version) {
        int colon = subject.indexOf(':');
        JsonObject json = JsonObject.EMPTY.with("version", String.valueOf(version));
        return colon < 1
                ? json.with("artifactId", subject)
                : json.with("groupId", subject.substring(0, colon)).with("artifactId", subject.substring(colon + 1));
    }

    private static JsonObject metadata(SchemaVersion version) {
        return coordinates(version.subject(), version.version())
                .with("artifactType", version.schema().type().name())
                .with("contentId", version.id())
                .with("globalId", version.globalId())
                .with("state", "ENABLED");
    }
}
