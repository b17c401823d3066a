package io.tidemark.beside;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/** Asks a broker for every config of each kind of resource, and writes all that it answers as comparable text. */
final class DescribedConfigs {
    private static final List<ConfigResource> RESOURCES = List.of(
            new ConfigResource(ConfigResource.Type.BROKER, "1"),
            new ConfigResource(ConfigResource.Type.TOPIC, "records"),
            new ConfigResource(ConfigResource.Type.GROUP, "any"),
            new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "any"));

    /**
     * The broker configs that Kafka can change at run time and Tidemark reads only at its start: listeners, and the
     * settings of their connections and logins. {@code samples/docs/settings.md} names them.
     */
    private static final Set<String> READ_AT_START = Set.of(
            "listener.security.protocol.map",
            "listeners",
            "sasl.enabled.mechanisms",
            "sasl.jaas.config",
            "sasl.mechanism.inter.broker.protocol",
            "ssl.cipher.suites",
            "ssl.client.auth",
            "ssl.enabled.protocols",
            "ssl.endpoint.identification.algorithm",
            "ssl.keymanager.algorithm",
            "ssl.protocol",
            "ssl.trustmanager.algorithm");

    private DescribedConfigs() {}

    /**
     * Returns the description of each config: value, type, source, synonyms, and whether it is read-only or sensitive.
     */
    static Map<String, String> of(DataFolder folder) throws Exception {
        Map<String, String> described = new TreeMap<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", folder.bootstrapServers()))) {
            admin.describeConfigs(RESOURCES, new DescribeConfigsOptions().includeSynonyms(true))
                    .all()
                    .get(60, SECONDS)
                    .forEach((resource, config) -> config.entries().stream()
                            .filter(entry -> !entry.name().startsWith("tidemark."))
                            .forEach(
                                    entry -> described.put(resource.type() + " " + entry.name(), text(entry, folder))));
        }
        return described;
    }

    private static String text(ConfigEntry entry, DataFolder folder) {
        String synonyms = entry.synonyms().stream()
                .map(synonym -> synonym.name() + "=" + synonym.value() + " from " + synonym.source())
                .collect(Collectors.joining(", "));
        String text = entry.type() + " " + entry.value() + " from " + entry.source()
                + (entry.isSensitive() ? ", sensitive" : "")
                + (entry.isReadOnly() || READ_AT_START.contains(entry.name()) ? ", read-only" : "")
                + ", synonyms [" + synonyms + "]";
        return text.replace(folder.path().getParent().toString(), "<folder>")
                .replaceAll("127\\.0\\.0\\.1:\\d+", "127.0.0.1:<port>");
    }
}
