package io.tidemark.connect;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.internal.frameworks.InstanceContext;
import io.tidemark.chaos.internal.frameworks.ServiceUrls;
import io.tidemark.chaos.internal.frameworks.SharedRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/**
 * Leads the addresses of a sink connector through the gateway of each worker. The workers share one config, so it has
 * variables in their place (KIP-297), which each worker reads from a file in its own working directory.
 */
final class SinkAddresses {
    private static final String PROVIDER = "tidemark";
    private static final String FILE = "addresses.properties";

    private SinkAddresses() {}

    /** Returns the rerouted settings; none for a source connector or without the defaults of {@code verify()}. */
    static Map<String, String> of(Map<String, String> config, Pipeline.Instance instance) {
        InstanceContext outside = InstanceContext.of(instance);
        Map<String, String> routed = new TreeMap<>();
        boolean isSink = config.containsKey("topics") || config.containsKey("topics.regex");
        if (!isSink || outside.run().filter(SharedRun::findsServices).isEmpty()) {
            return routed;
        }
        config.forEach((key, value) -> {
            // A worker does not resolve a variable in the value of another.
            if (value.contains("${") || key.matches("(key|value|header)\\.converter\\..*")) {
                return;
            }
            String name = ServiceUrls.nameOf(key);
            if (value.startsWith("jdbc:")) {
                String database = name.equals("connection") ? "database" : name;
                try {
                    String url = instance.jdbcUrl(database, value);
                    routed.put(key, url);
                    outside.onDatabase(
                            database,
                            url,
                            config.getOrDefault(name + ".user", config.get(name + ".username")),
                            config.get(name + ".password"));
                } catch (IllegalArgumentException withoutAddress) {
                    // The verdict says that it is not behind the proxy, if it needs its rows.
                    outside.onDatabase(database, value, null, null);
                }
            } else if (ServiceUrls.isService(value)) {
                routed.put(key, ServiceUrls.rerouted(value, (host, port) -> instance.addressOf(name, host, port)));
            }
        });
        return routed;
    }

    static Map<String, String> withVariables(Map<String, String> config, Set<String> keys) {
        Map<String, String> shared = new TreeMap<>(config);
        keys.forEach(key -> shared.put(key, "${" + PROVIDER + ":" + FILE + ":" + key + "}"));
        return shared;
    }

    /** Writes the file of a worker, and adds its provider to the worker's config. */
    static void provide(Map<String, String> addresses, Path workingDirectory, Properties worker) throws IOException {
        Properties file = new Properties();
        addresses.forEach(file::setProperty);
        try (OutputStream out =
                Files.newOutputStream(Files.createDirectories(workingDirectory).resolve(FILE))) {
            file.store(out, null);
        }
        worker.merge("config.providers", PROVIDER, (others, own) -> others + "," + own);
        worker.setProperty(
                "config.providers." + PROVIDER + ".class",
                "org.apache.kafka.common.config.provider.FileConfigProvider");
    }
}
