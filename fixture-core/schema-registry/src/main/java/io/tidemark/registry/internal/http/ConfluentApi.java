package io.tidemark.registry.internal.http;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.registry.internal.store.Candidate;
import io.tidemark.registry.internal.store.Contract;
import io.tidemark.registry.internal.store.Registration;
import io.tidemark.registry.internal.store.RegistryState;
import io.tidemark.registry.internal.store.SchemaJson;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.internal.store.StoredVersion;
import io.tidemark.registry.internal.store.SubjectName;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaType;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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
        routes.add("GET", "/subjects/*/versions/*", call -> json(call, state -> version(state, call)));
        routes.add(
                "DELETE",
                "/subjects/*/versions/*",
                call -> store.deleteVersion(call.subject(), number(call), call.flag("permanent")));
        routes.add("GET", "/subjects/*/versions/*/schema", call -> text(call, version(store.state(), call)));
        routes.add("GET", "/subjects/*/versions/*/referencedby", this::referencedBy);
        routes.add("GET", "/subjects/*/metadata", call -> json(call, state -> withMetadata(state, call)));
        routes.add("GET", "/schemas", this::schemas);
        routes.add("GET", "/schemas/types", call -> SchemaType.values());
        routes.add("GET", "/schemas/ids/*", call -> json(call, state -> withId(state, call)));
        routes.add("GET", "/schemas/ids/*/schema", call -> text(call, withId(store.state(), call)));
        routes.add(
                "GET",
                "/schemas/ids/*/subjects",
                call -> call.page(usesOfId(call).map(SchemaVersion::subject).distinct()));
        routes.add(
                "GET",
                "/schemas/ids/*/versions",
                call -> call.page(usesOfId(call)
                        .map(version -> JsonObject.EMPTY
                                .with("subject", version.subject())
                                .with("version", version.version()))));
        routes.add(
                "GET",
                "/schemas/guids/*",
                call -> json(call, state -> state.withGuid(call.path().getFirst())));
        routes.add(
                "POST",
                "/compatibility/subjects/*/versions",
                call -> check(call, store.state().versions(call.subject(), false)));
        routes.add("POST", "/compatibility/subjects/*/versions/*", this::checkOneVersion);
        // No subject is associated with a topic, so serializers use their strategy for names.
        for (String path : List.of("", "/subjects/*", "/resources/*", "/resources/*/*")) {
            routes.add("GET", "/associations" + path, call -> List.of());
        }
    }

    private Object subjects(RestCall call) {
        RegistryState state = store.state();
        return call.page(state.subjects(call.flag("deleted") || call.flag("deletedOnly")).stream()
                .filter(subject -> !call.flag("deletedOnly")
                        || state.versions(subject, false).isEmpty())
                .filter(hasPrefix(call, call.subject().isEmpty() ? ALL_CONTEXTS : "")));
    }

    private static Predicate<String> hasPrefix(RestCall call, String ifMissing) {
        String prefix = call.parameter("subjectPrefix", ifMissing);
        boolean isEverywhere = prefix.startsWith(ALL_CONTEXTS);
        SubjectName start = SubjectName.of(prefix.substring(isEverywhere ? ALL_CONTEXTS.length() : 0), call.context());
        return name -> {
            SubjectName subject = SubjectName.of(name);
            return (isEverywhere || subject.context().equals(start.context()))
                    && subject.name().startsWith(start.name());
        };
    }

    private Object schemas(RestCall call) {
        RegistryState state = store.state();
        boolean needsAssociation = !call.parameters("lifecycle").contains("NONE")
                && Stream.of("resourceType", "associationType", "lifecycle").anyMatch(call.query()::containsKey);
        String ruleType = call.parameter("ruleType");
        return call.page(state.subjects(call.flag("deleted")).stream()
                .filter(hasPrefix(call, "").and(subject -> !needsAssociation))
                .map(subject -> state.versions(subject, call.flag("deleted")))
                .flatMap(versions -> versions.stream().skip(call.flag("latestOnly") ? versions.size() - 1 : 0))
                .map(state::stored)
                .filter(stored -> ruleType.isEmpty() || stored.contract().hasRuleOfType(ruleType))
                .map(SchemaJson::of));
    }

    /** Returns the latest version that has the properties in the parameters {@code key} and {@code value}. */
    private static SchemaVersion withMetadata(RegistryState state, RestCall call) {
        List<String> keys = call.parameters("key");
        List<String> values = call.parameters("value");
        if (keys.size() != values.size()) {
            throw RegistryError.BAD_REQUEST.exception(
                    "The keys are " + keys + " and the values " + values + "; expected one value for each key");
        }
        return state.existingVersions(call.subject(), call.flag("deleted")).stream()
                .filter(version -> IntStream.range(0, keys.size())
                        .allMatch(index ->
                                state.stored(version).contract().hasProperty(keys.get(index), values.get(index))))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.exception("No version of subject [" + call.subject()
                        + "] has the values " + values + " in its properties " + keys));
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
        JsonValue body = body(call);
        Registration registration = new Registration(
                call.flag("normalize"),
                body.path("id").intOr(-1),
                body.path("version").intOr(0),
                false,
                Contract.of(body),
                body.path("propagateSchemaTags").text().equals("true"));
        return json(call, store.register(call.subject(), SchemaJson.source(body), registration));
    }

    private Object lookUp(RestCall call) {
        JsonValue body = body(call);
        return json(
                call,
                store.lookUp(
                        call.subject(),
                        SchemaJson.source(body),
                        Contract.of(body),
                        call.flag("normalize"),
                        call.flag("deleted")));
    }

    private Object referencedBy(RestCall call) {
        return call.page(store.state().referencing(version(store.state(), call), false).stream()
                .map(SchemaVersion::id)
                .distinct()
                .sorted());
    }

    private Object checkOneVersion(RestCall call) {
        // Build tools check the first schema of a subject against its latest version too.
        boolean isFirst = number(call) == SchemaReference.LATEST
                && store.state().versions(call.subject(), false).isEmpty();
        return check(call, isFirst ? List.of() : List.of(version(store.state(), call)));
    }

    private Object check(RestCall call, List<SchemaVersion> versions) {
        List<String> violations = candidate(call).violations(store.state().level(call.subject()), versions);
        JsonObject answer = JsonObject.EMPTY.with("is_compatible", violations.isEmpty());
        return call.flag("verbose") ? answer.with("messages", violations) : answer;
    }

    private Candidate candidate(RestCall call) {
        return store.newCandidate(call.subject(), SchemaJson.source(body(call)), call.flag("normalize"));
    }

    /** Clients may send back all fields of a response. */
    private static JsonValue body(RestCall call) {
        return call.jsonWithOnly(
                "schema",
                "schemaType",
                "references",
                "id",
                "version",
                "subject",
                "guid",
                "ts",
                "deleted",
                "metadata",
                "ruleSet",
                "propagateSchemaTags");
    }

    private static int number(RestCall call) {
        return RestCall.version(call.path().get(1));
    }

    private static SchemaVersion version(RegistryState state, RestCall call) {
        return state.version(call.subject(), number(call), call.flag("deleted"));
    }

    private static SchemaVersion withId(RegistryState state, RestCall call) {
        return state.withId(call.id(), subjectOfId(call));
    }

    private Stream<SchemaVersion> usesOfId(RestCall call) {
        return store.state()
                .usesOfId(call.id(), subjectOfId(call))
                .filter(version -> call.flag("deleted") || !version.isDeleted());
    }

    private static SubjectName subjectOfId(RestCall call) {
        return SubjectName.of(call.parameter("subject"), call.context());
    }

    private JsonValue json(RestCall call, Function<RegistryState, SchemaVersion> find) {
        RegistryState state = store.state();
        return json(call, state.stored(find.apply(state)));
    }

    private JsonValue json(RestCall call, StoredVersion stored) {
        return SchemaJson.of(stored).with("schema", text(call, stored.version()));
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
