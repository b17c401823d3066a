package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.controller.FeatureLevels;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.log.directory.MetaProperties;
import io.tidemark.broker.quorum.snapshot.BootstrapSnapshot;
import io.tidemark.broker.quorum.snapshot.SnapshotFiles;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Writes the files that Apache Kafka needs before its first start. Its folders are formatted here, because the tool that
 * comes with Kafka would need a second JVM for each node.
 */
final class NodeFiles {
    /** The folder of the metadata log in a log directory. */
    private static final String METADATA_LOG = InternalTopics.CLUSTER_METADATA + "-0";

    private static final String META_PROPERTIES = "meta.properties";
    private static final String METADATA_VERSION = "metadata.version=";

    /** The file with the first records of a cluster in releases before 4.4 (KIP-1170). */
    private static final String FORMER_BOOTSTRAP = "bootstrap.checkpoint";

    /** The configs of Tidemark that Kafka does not have, because its folders are formatted with them. */
    private static final Set<String> FORMATTED = Set.of(BrokerConfigs.CLUSTER_ID, BrokerConfigs.CLUSTER_FEATURES);

    private static final String SHARE_OFFSET_RESET = "tidemark.share.auto.offset.reset";

    private static final String LOGGING = """
            status = error
            appender.console.name = console
            appender.console.type = Console
            appender.console.layout.type = PatternLayout
            appender.console.layout.pattern = %p %c{1} - %m%n
            rootLogger.level = warn
            rootLogger.appenderRef.console.ref = console
            logger.client.name = org.apache.kafka.clients.NetworkClient
            logger.client.level = error
            logger.fetcher.name = kafka.server.ReplicaFetcherThread
            logger.fetcher.level = error
            logger.config.name = kafka.server.KafkaConfig
            logger.config.level = error
            logger.authorizer.name = kafka.authorizer.logger
            logger.authorizer.level = info
            logger.selector.name = org.apache.kafka.common.network.Selector
            logger.selector.level = info
            """;

    private final Disk disk = FileSystemDisk.withoutForces();
    private final BrokerConfig config;
    private final Map<String, String> properties;
    private final boolean isOldRelease;

    NodeFiles(NodeSpec spec, KafkaJars kafka) {
        check(spec, kafka);
        this.properties = spec.properties();
        this.isOldRelease = kafka.isBefore(4, 4);
        this.config = BrokerConfig.of(
                isOldRelease ? withFeaturesOf(kafka, properties) : properties, BrokerConfig.UnknownNames.REJECT);
    }

    /** Refuses the configs that Tidemark's nodes take, and Apache Kafka with these jars does not. */
    static void check(NodeSpec spec, KafkaJars kafka) {
        Map<String, String> properties = spec.properties();
        if ("earliest".equals(properties.get(SHARE_OFFSET_RESET))) {
            throw new IllegalArgumentException("Config [" + SHARE_OFFSET_RESET + "] does not exist in Apache Kafka; set"
                    + " the config [share.auto.offset.reset] of each share group with Admin.incrementalAlterConfigs");
        }
        if (properties.containsKey(TopicConfigs.SMALL_LOG_SEGMENT_BYTES)) {
            throw new IllegalArgumentException(
                    "Config [log.segment.bytes] is at least 1048576 in Apache Kafka; raise it,"
                            + " or set the config [internal.segment.bytes] of each topic");
        }
        String own = kafka.major() + "." + kafka.minor();
        String release =
                properties.getOrDefault(BrokerConfigs.KAFKA_RELEASE, own).strip();
        if (!release.equals(own)) {
            throw new UnsupportedByBackendException(
                    "apache-kafka",
                    "The jars of Apache Kafka are of release " + own + ", but the config " + BrokerConfigs.KAFKA_RELEASE
                            + " asks for [" + release
                            + "]: use the jars of that release, or run this test on Tidemark");
        }
    }

    /** Sets the newest metadata.version of an old release, unless another one is configured. */
    private static Map<String, String> withFeaturesOf(KafkaJars kafka, Map<String, String> properties) {
        String features = properties.getOrDefault(BrokerConfigs.CLUSTER_FEATURES, "");
        if (features.contains(METADATA_VERSION)) {
            return properties;
        }
        Map<String, String> complete = new TreeMap<>(properties);
        complete.put(
                BrokerConfigs.CLUSTER_FEATURES,
                METADATA_VERSION + kafka.major() + "." + kafka.minor() + (features.isBlank() ? "" : "," + features));
        return complete;
    }

    BrokerConfig config() {
        return config;
    }

    Path metadataLog() {
        return config.metadataLogDir().toAbsolutePath().resolve(METADATA_LOG);
    }

    /**
     * Writes the properties file for the next start, and returns its path.
     *
     * @param spec the configuration of the node behind its proxy
     */
    Path writeProperties(NodeSpec spec) throws IOException {
        Path folder = config.metadataLogDir().toAbsolutePath();
        Path file = folder.resolveSibling(folder.getFileName() + ".properties");
        Properties all = new Properties();
        spec.properties().forEach((name, value) -> all.put(PluginConfigs.withoutPrefix(name), value));
        all.keySet().removeAll(FORMATTED);
        Files.createDirectories(folder);
        // Kafka reads ISO-8859-1. Unlike a writer, a stream gets all other characters as escapes.
        try (OutputStream out = Files.newOutputStream(file)) {
            all.store(out, null);
        }
        return file;
    }

    /** Writes the settings of Log4j, which log the same lines as those of slf4j-simple, and returns their path. */
    Path writeLogging() throws IOException {
        Path folder = config.metadataLogDir().toAbsolutePath();
        return Files.writeString(folder.resolveSibling(folder.getFileName() + ".log4j2.properties"), LOGGING);
    }

    /** Formats the folders that are not formatted yet. */
    void format() throws IOException {
        Set<Path> folders = new LinkedHashSet<>(config.logDirs());
        folders.add(config.metadataLogDir());
        for (Path folder : folders) {
            Files.createDirectories(folder);
            Path identity = folder.resolve(META_PROPERTIES);
            if (MetaProperties.read(disk, identity) == null) {
                new MetaProperties(
                                Objects.requireNonNull(config.clusterId()),
                                config.nodeId(),
                                Uuid.random(new SplittableRandom()))
                        .write(disk, identity);
            }
        }
        boolean isFirstVoter = config.isController() && properties.containsKey(BrokerConfigs.CONTROLLER_QUORUM_VOTERS);
        if (isFirstVoter && !Files.exists(metadataLog())) {
            writeFirstRecords();
        }
    }

    /** Writes the records that the log of a new cluster begins with: the levels of its features. */
    private void writeFirstRecords() throws IOException {
        Files.createDirectories(metadataLog());
        new BootstrapSnapshot(disk, metadataLog())
                .write(FeatureLevels.bootstrapRecords(config.values()), System.currentTimeMillis());
        if (isOldRelease) {
            disk.rename(
                    SnapshotFiles.of(metadataLog(), SnapshotFiles.BOOTSTRAP),
                    metadataLog().resolveSibling(FORMER_BOOTSTRAP));
        }
    }
}
