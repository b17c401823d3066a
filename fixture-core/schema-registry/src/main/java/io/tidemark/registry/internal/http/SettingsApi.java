package io.tidemark.registry.internal.http;

import io.tidemark.registry.internal.store.Mode;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.RegistryError;
import java.util.List;
import java.util.Map;

/** The calls of Confluent's REST API for levels, modes, contexts and the server itself. */
record SettingsApi(SchemaStore store, String clusterId, boolean usesPlain409) {
    void addTo(Routes routes) {
        for (String subject : List.of("", "/*")) {
            routes.add("GET", "/config" + subject, call -> level(call, RegistryError.NO_OWN_LEVEL));
            routes.add("PUT", "/config" + subject, this::setLevel);
            routes.add("DELETE", "/config" + subject, this::deleteLevel);
            routes.add("GET", "/mode" + subject, call -> mode(call, RegistryError.NO_OWN_MODE));
            routes.add("PUT", "/mode" + subject, this::setMode);
            routes.add("DELETE", "/mode" + subject, this::deleteMode);
        }
        routes.add("GET", "/", call -> Map.of());
        routes.add("GET", "/contexts", call -> call.page(store.state().contexts().stream()));
        Map<String, String> clusters = Map.of("kafka-cluster", clusterId, "schema-registry-cluster", "schema-registry");
        routes.add("GET", "/v1/metadata/id", call -> Map.of("scope", Map.of("path", List.of(), "clusters", clusters)));
        routes.add(
                "GET",
                "/v1/metadata/version",
                call -> Map.of("version", usesPlain409 ? "8.0.0" : "8.0.4", "commitId", "tidemark"));
    }

    private Object level(RestCall call, RegistryError ifInherited) {
        requireOwn(call, store.state().hasOwnLevel(call.subject()), ifInherited, "compatibility level");
        return Map.of("compatibilityLevel", store.state().level(call.subject()));
    }

    private Object setLevel(RestCall call) {
        Compatibility level = field(call, "compatibility", Compatibility.values(), RegistryError.INVALID_LEVEL);
        store.setLevel(call.subject(), level);
        return Map.of("compatibility", level);
    }

    private Object deleteLevel(RestCall call) {
        Object before = level(call, RegistryError.SUBJECT_NOT_FOUND);
        store.setLevel(call.subject(), null);
        return before;
    }

    private Object mode(RestCall call, RegistryError ifInherited) {
        requireOwn(call, store.state().hasOwnMode(call.subject()), ifInherited, "mode");
        return Map.of("mode", store.state().mode(call.subject()));
    }

    private Object setMode(RestCall call) {
        Mode mode = field(call, "mode", Mode.values(), RegistryError.INVALID_MODE);
        store.setMode(call.subject(), mode, call.flag("force"));
        return Map.of("mode", mode);
    }

    private Object deleteMode(RestCall call) {
        Object before = mode(call, RegistryError.SUBJECT_NOT_FOUND);
        store.setMode(call.subject(), null, false);
        return before;
    }

    private static <E extends Enum<E>> E field(RestCall call, String name, E[] constants, RegistryError error) {
        return error.unlessOneOf(
                constants, name, call.jsonWithOnly(name).path(name).text());
    }

    private static void requireOwn(RestCall call, boolean hasOwn, RegistryError error, String setting) {
        if (!hasOwn && !call.path().isEmpty() && !call.flag("defaultToGlobal")) {
            throw error.exception("Subject [" + call.subject() + "] has no " + setting
                    + " of its own; defaultToGlobal=true returns the inherited one");
        }
    }
}
