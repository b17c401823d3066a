package io.tidemark.registry.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.registry.format.Json;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaType;
import io.tidemark.registry.schema.SchemaVersion;
import io.tidemark.registry.store.Candidate;
import io.tidemark.registry.store.Registration;
import io.tidemark.registry.store.RegistryState;
import io.tidemark.registry.store.SchemaJson;
import io.tidemark.registry.store.SchemaStore;
import io.tidemark.registry.store.SubjectName;
import java.util.List;
import java.util.stream.Stream;

/** The calls of Confluent's REST API for subjects, schemas and compatibility. */
record ConfluentApi(SchemaStore store) {
    private static final String ALL_CONTEXTS = ":*:";

    void addTo(Routes routes) {
        routes.add("GET", "/subjects", this::subjects);
        routes.add("POST", "/subjects/*", this::lookUp);
        routes.add("DELETE", "/subjects/*", call -> store.deleteSubject(call.subject(), call.flag("permanent")));
        routes.add("GET", "/subjects/*/versions", this::versions);
        routes.add("POST", "/subjects/*/versions", this::register);
        routes.add("GET", "/subjects/*/versions/*", call -> json(call, version(call)));
        routes.add(
                "DELETE",
                "/subjects/*/versions/*",
                call -> store.deleteVersion(call.subject(), number(call), call.flag("permanent")));
        routes.add("GET", "/subjects/*/versions/*/schema", call -> text(call, version(call)));
        routes.add("GET", "/subjects/*/versions/*/referencedby", this::referencedBy);
        routes.add("GET", "/schemas/types", call -> SchemaType.values());
        routes.add("GET", "/schemas/ids/*", call -> json(call, withId(call).get(0)));
        routes.add(
                "GET", "/schemas/ids/*/schema", call -> text(call, withId(call).get(0)));
        routes.add(
                "GET",
                "/schemas/ids/*/subjects",
                call -> call.page(usesOfId(call).map(SchemaVersion::subject).distinct()));
        routes.add(
                "GET",
                "/schemas/ids/*/versions",
                call -> call.page(
                        usesOfId(call).map(version -> SchemaJson.of(version).retain("subject", "version"))));
        routes.add("GET", "/schemas/guids/*", this::withGuid);
        routes.add(
                "POST",
                "/compatibility/subjects/*/versions",
                call -> check(call, store.state().versions(call.subject(), false)));
        routes.add("POST", "/compatibility/subjects/*/versions/*", this::checkOneVersion);
    }

    private Object subjects(RestCall call) {
        RegistryState state = store.state();
        String prefix =
                call.query().getOrDefault("subjectPrefix", call.subject().isEmpty() ? ALL_CONTEXTS : "");
        boolean isEverywhere = prefix.startsWith(ALL_CONTEXTS);
        SubjectName start = SubjectName.of(prefix.substring(isEverywhere ? ALL_CONTEXTS.length() : 0), call.context());
        return call.page(state.subjects(call.flag("deleted") || call.flag("deletedOnly")).stream()
                .filter(subject -> !call.flag("deletedOnly")
                        || state.versions(subject, false).isEmpty())
                .map(SubjectName::of)
                .filter(subject -> isEverywhere || subject.context().equals(start.context()))
                .filter(subject -> subject.name().startsWith(start.name()))
                .map(SubjectName::toString));
    }

    private Object versions(RestCall call) {
        return call.page(
                store
                        .state()
                        .existingVersions(call.subject(), call.flag("deleted") || call.flag("deletedOnly"))
                        .stream()
                        .filter(version -> version.isDeleted() || !call.flag("deletedOnly"))
                        .map(SchemaVersion::version));
    }

    private Object register(RestCall call) {
        JsonNode body = body(call);
        Registration registration = new Registration(
                call.flag("normalize"),
                body.path("id").asInt(-1),
                body.path("version").asInt(),
                false);
        return json(call, store.register(call.subject(), SchemaJson.source(body), registration));
    }

    private Object lookUp(RestCall call) {
        List<SchemaVersion> versions = store.state().existingVersions(call.subject(), call.flag("deleted"));
        return candidate(call)
                .findIn(versions, call.flag("normalize"))
                .map(version -> json(call, version))
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.exception(
                        "No version of subject [" + call.subject() + "] has this schema"));
    }

    private Object referencedBy(RestCall call) {
        return call.page(store.state().referencing(version(call), false).stream()
                .map(SchemaVersion::id)
                .distinct()
                .sorted());
    }

    private Object withGuid(RestCall call) {
        String guid = call.path().get(0);
        return json(call, store.state().first("GUID [" + guid + "]", version -> version.guid()
                .toString()
                .equals(guid)));
    }

    private Object checkOneVersion(RestCall call) {
        // Build tools check the first schema of a subject against its latest version too.
        boolean isFirst = number(call) == SchemaReference.LATEST
                && store.state().versions(call.subject(), false).isEmpty();
        return check(call, isFirst ? List.of() : List.of(version(call)));
    }

    private Object check(RestCall call, List<SchemaVersion> versions) {
        List<String> violations = candidate(call).violations(store.state().level(call.subject()), versions);
        ObjectNode answer = Json.object().put("is_compatible", violations.isEmpty());
        return call.flag("verbose") ? answer.set("messages", Json.of(violations)) : answer;
    }

    private Candidate candidate(RestCall call) {
        return store.candidate(call.subject(), SchemaJson.source(body(call)));
    }

    /** Clients may send back all fields of a response. */
    private static JsonNode body(RestCall call) {
        return call.jsonWithOnly(
                "schema", "schemaType", "references", "id", "version", "subject", "guid", "ts", "deleted");
    }

    private static int number(RestCall call) {
        return RestCall.version(call.path().get(1));
    }

    private SchemaVersion version(RestCall call) {
        return store.state().version(call.subject(), number(call), call.flag("deleted"));
    }

    private List<SchemaVersion> withId(RestCall call) {
        return store.state().withId(call.id(), SubjectName.of(call.parameter("subject"), call.context()));
    }

    private Stream<SchemaVersion> usesOfId(RestCall call) {
        return withId(call).stream().filter(version -> call.flag("deleted") || !version.isDeleted());
    }

    private JsonNode json(RestCall call, SchemaVersion version) {
        return SchemaJson.of(version).put("schema", text(call, version));
    }

    private String text(RestCall call, SchemaVersion version) {
        return switch (call.parameter("format")) {
            case "serialized" -> store.parsed(version).serialized();
            case "resolved" ->
                store.parsed(version).resolved().orElse(version.schema().text());
            default -> version.schema().text();
        };
    }
}
