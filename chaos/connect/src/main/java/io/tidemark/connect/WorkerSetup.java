package io.tidemark.connect;

import io.tidemark.Cluster;
import io.tidemark.ClusterSecrets;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.apache.KafkaJars;
import io.tidemark.internal.nodes.backends.process.ClassArchive;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.settings.TopicSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The config, the internal topics and the folder that a group of workers keeps across restarts. Immutable. */
final class WorkerSetup {
    private static final String STRING_CONVERTER = "org.apache.kafka.connect.storage.StringConverter";

    private final Connect settings;
    private final List<Path> jars = KafkaJars.ofConnect().jars();
    private final Map<String, String> config = new TreeMap<>();
    private final Path folder;
    private final Cluster cluster;

    /** Creates the internal topics, and a folder that is deleted with that of the cluster. */
    WorkerSetup(Cluster cluster, Connect settings) {
        this.settings = settings;
        // Not from the seed: runs with the same seed may use one cluster, and must not find each other's state.
        String name = "workers-" + UUID.randomUUID().toString().substring(0, 8);
        this.cluster = cluster;
        this.folder = cluster.directory().toAbsolutePath().resolve(name);
        addDefaults(cluster, name);
        config.putAll(settings.config);
        config.forEach(this::noteSecrets);
        try {
            PluginManifests.write(settings.plugins, folder);
            WorkerLog.writeConfig(folder);
        } catch (IOException e) {
            throw notWritten(e);
        }
        if (settings.isDistributed) {
            Stream.of("config", "offset", "status").forEach(store -> createTopic(cluster, name, store));
        }
    }

    private void addDefaults(Cluster cluster, String name) {
        for (String converter : List.of("key.converter", "value.converter")) {
            config.put(converter, STRING_CONVERTER);
            cluster.services()
                    .all()
                    .forEach(service ->
                            service.clientConfig().forEach((key, value) -> config.put(converter + "." + key, value)));
        }
        config.put("listeners", "http://127.0.0.1:0");
        config.put("offset.flush.interval.ms", "200");
        if (settings.pluginPath.isEmpty()) {
            config.put("plugin.discovery", "service_load");
        } else {
            config.put(
                    "plugin.path",
                    settings.pluginPath.stream().map(Path::toString).collect(Collectors.joining(",")));
        }
        if (settings.isDistributed) {
            config.put("group.id", name);
            config.put("heartbeat.interval.ms", "200");
            config.put("scheduled.rebalance.max.delay.ms", "0");
            // Also for the topics that workers create, for connectors with their own offsets topic.
            config.put("offset.storage.partitions", "1");
            config.put(
                    "offset.storage.replication.factor",
                    Integer.toString(Math.min(3, cluster.brokers().size())));
        } else {
            config.put("offset.storage.file.filename", folder.resolve("offsets").toString());
        }
    }

    /** Creates a topic before any client can have it created without compaction, which workers refuse (KAFKA-9216). */
    private void createTopic(Cluster cluster, String group, String store) {
        String prefix = store + ".storage.";
        String name = config.computeIfAbsent(prefix + "topic", key -> group + "-" + store);
        if (!cluster.topic(name).exists()) {
            cluster.createTopic(name, topic -> {
                config.forEach((key, value) -> {
                    if (key.startsWith(prefix)) {
                        configure(topic, key, key.substring(prefix.length()), value);
                    }
                });
                topic.config("cleanup.policy", "compact");
            });
        }
    }

    /** Applies a config with which a worker would create an internal topic (KIP-605). */
    private static void configure(TopicSpec.Builder topic, String key, String suffix, String value) {
        switch (suffix) {
            case "topic" -> {}
            case "partitions" -> count(key, value).ifPresent(topic::partitions);
            case "replication.factor" -> count(key, value).ifPresent(topic::replicationFactor);
            default -> topic.config(suffix, value);
        }
    }

    private static OptionalInt count(String key, String value) {
        if (!value.matches("-1|[1-9][0-9]{0,3}")) {
            throw new IllegalArgumentException(
                    "[" + key + "] is [" + value + "]; expected 1 to 9999, or -1 for the default");
        }
        return value.equals("-1") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value));
    }

    Cluster cluster() {
        return cluster;
    }

    /** Keeps the secrets of a config out of the evidence, where the output of a worker may repeat them. */
    void noteSecrets(String name, String value) {
        ClusterSecrets.note(cluster, name, value);
    }

    boolean isDistributed() {
        return settings.isDistributed;
    }

    /** Starts the process of a worker whose clients connect with these settings, without waiting for it. */
    WorkerProcess launch(int number, Map<String, String> clientConfig, Map<String, String> addresses) {
        addresses.forEach(this::noteSecrets);
        Path own = addresses.isEmpty() ? folder : folder.resolve("worker-" + number);
        JvmCommand command = new JvmCommand(
                        "Connect worker " + number,
                        own,
                        jars,
                        JvmCommand.NODE_OPTIONS,
                        "org.apache.kafka.connect.cli."
                                + (settings.isDistributed ? "ConnectDistributed" : "ConnectStandalone"),
                        List.of(writeProperties(number, clientConfig, addresses, own)
                                .toString()))
                .withOptions("-Xms128m", "-Xmx1g");
        // The archive has only Kafka's classes, so that it stays valid while the connector is developed.
        ClassArchive archive = new ClassArchive(Path.of(System.getProperty("java.io.tmpdir")), command);
        return new WorkerProcess(
                withPlugins(archive.prepare()).withOptions(kafkaSystemProperties()), archive::onStarted);
    }

    private JvmCommand withPlugins(JvmCommand command) {
        JvmCommand withManifests = command.withClassPath(List.of(folder));
        if (settings.plugins.isEmpty() && !settings.pluginPath.isEmpty()) {
            // The libraries of the test would hide those that a packaged plugin lacks.
            return withManifests;
        }
        return withManifests
                .withClasses(settings.plugins.stream().map(Class::getName).toList())
                .withClassPath(JvmCommand.pathsOfThisJvm());
    }

    /** Returns the options that allow the same token endpoints and login modules as in this JVM. */
    private static String[] kafkaSystemProperties() {
        return System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("org.apache.kafka."))
                .map(name -> "-D" + name + "=" + System.getProperty(name))
                .toArray(String[]::new);
    }

    private Path writeProperties(
            int number, Map<String, String> clientConfig, Map<String, String> addresses, Path own) {
        Properties properties = new Properties();
        for (String client : List.of("", "producer.", "consumer.", "admin.")) {
            clientConfig.forEach((name, value) -> properties.setProperty(client + name, value));
        }
        config.forEach(properties::setProperty);
        Path file = folder.resolve("worker-" + number + ".properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            if (!addresses.isEmpty()) {
                SinkAddresses.provide(addresses, own, properties);
            }
            properties.store(out, null);
        } catch (IOException e) {
            throw notWritten(e);
        }
        return file;
    }

    private ClusterException notWritten(IOException cause) {
        return new ClusterException(
                "Could not write the config of Kafka Connect to [" + folder + "]; is there space?", cause);
    }
}
