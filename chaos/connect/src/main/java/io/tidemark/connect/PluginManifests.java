package io.tidemark.connect;

import io.tidemark.internal.support.names.Supertypes;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes service loader manifests (KIP-898), with which a worker finds plugins without a slow scan of all classes. */
final class PluginManifests {
    private static final List<String> TYPES = List.of(
            "org.apache.kafka.connect.sink.SinkConnector",
            "org.apache.kafka.connect.source.SourceConnector",
            "org.apache.kafka.connect.storage.Converter",
            "org.apache.kafka.connect.storage.HeaderConverter",
            "org.apache.kafka.connect.transforms.Transformation",
            "org.apache.kafka.connect.transforms.predicates.Predicate",
            "org.apache.kafka.connect.rest.ConnectRestExtension",
            "org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy",
            "org.apache.kafka.common.config.provider.ConfigProvider");

    private PluginManifests() {}

    static void requirePlugin(Class<?> plugin) {
        if (!Modifier.isPublic(plugin.getModifiers())
                || Modifier.isAbstract(plugin.getModifiers())
                || TYPES.stream().noneMatch(type -> Supertypes.include(plugin, type))) {
            throw new IllegalArgumentException("[" + plugin.getName()
                    + "] is no plugin of Kafka Connect; expected a public, concrete subtype of one of " + TYPES);
        }
    }

    /** Writes the manifests below a folder of the class path. */
    static void write(List<Class<?>> plugins, Path folder) throws IOException {
        Path services = Files.createDirectories(folder.resolve("META-INF").resolve("services"));
        for (String type : TYPES) {
            Files.write(
                    services.resolve(type),
                    plugins.stream()
                            .filter(plugin -> Supertypes.include(plugin, type))
                            .map(Class::getName)
                            .toList());
        }
    }
}
