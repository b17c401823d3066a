package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.disk.TemporaryFolder;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.ClusterFolder;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.recording.RecordedInstant;
import io.tidemark.internal.observe.recording.RecordingFile;
import io.tidemark.internal.observe.recording.RecordingFile.Header;
import io.tidemark.internal.observe.recording.RecordingWriter;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.settings.FixtureDefaults;
import io.tidemark.state.TimelineEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file with the history of a cluster. A new cluster can start from any instant of it, with the committed records, the
 * groups, the transactions and the leaders of that instant. A failed test leaves one in its evidence. It has the
 * records of applications, but no credentials and no secrets of configs. Immutable.
 *
 * <pre>{@code
 * try (Cluster opened = ClusterRecording.read(Path.of("cluster.zip")).open(Duration.ofMillis(1240))) {
 *     new Billing(opened.bootstrapServers()).run();
 * }
 * }</pre>
 *
 * <p>An opened cluster has these limits:
 *
 * <ul>
 *   <li><b>Connectors continue</b> when you start workers with the same {@code group.id} and internal topics. The recording does not
 *       contain their secrets, so a warning names each connector that you must configure again. Another warning names the secret configs
 *       of nodes that were left out. You can give these to the builder in {@code open(at, start)}.
 *   <li>Records above the high watermark are left out, and records that {@code deleteRecords} has only hidden are
 *       visible again.
 *   <li>An open transaction has the rest of its timeout. One that was being committed or aborted is completed.
 *   <li>The recorded members of groups stay until their sessions expire.
 *   <li>A recording has at least the last 8,192 changes of each partition's high watermark, or fewer if those of all
 *       partitions together reach 4 MiB. It cannot be opened at an earlier instant.
 *   <li>A file is refused if one of its entries is too large. The limits are 1/4 of the heap for a log, 1/32 of the
 *       heap for the checksums, 4 MiB for the properties, and 1 MiB for high watermarks.
 *   <li>In a file without checksums, a log that was cut exactly between two batches looks like a shorter log.
 *   <li><b>Times</b> have a resolution of one millisecond. With nodes in processes or containers, a record counts from the moment at
 *       which the test's JVM hears of it. Changes of topics and leaders have the time of the controller, so they are at the wrong
 *       instant if the test has skewed the controller's clock.
 * </ul>
 */
@ApiStatus.Stable
public final class ClusterRecording {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRecording.class);

    /**
     * The configs that an opened cluster does not get: security and plugins need more than the file has, and it has its own
     * addresses and folders. Early recordings also have three configs that no broker knows any more.
     */
    private static final Pattern NOT_OPENED = Pattern.compile(
            "(listener|ssl|sasl|delegation|tidemark\\.plugin)\\..*|.*\\.(class\\.name|assignors)"
                    + "|port|(advertised\\.)?listeners|(node|broker|cluster)\\.id|process\\.roles|controller\\.listener\\.names"
                    + "|(cordoned\\.|metadata\\.)?log\\.dirs?"
                    + "|tidemark\\.(max\\.pipelined\\.produce\\.requests|replica\\.fetch\\.in\\.memory\\.enable|socket\\.busy\\.poll\\.us)");

    private final Path file;
    private final Header header;

    private ClusterRecording(Path file, Header header) {
        this.file = file;
        this.header = header;
    }

    /**
     * Saves the history of a cluster until now. The cluster continues to run, and an existing file is replaced.
     *
     * @throws ClusterException if the file cannot be written
     * @throws UnsupportedOperationException if the nodes are not Tidemark's own
     */
    public static ClusterRecording save(Cluster cluster, Path file) {
        return saveUpTo(Long.MAX_VALUE, cluster, file).orElseThrow();
    }

    /**
     * Saves the history like {@link #save}, unless it is too large.
     *
     * @param mostBytes the limit for the logs of all partitions, without their copies
     */
    public static Optional<ClusterRecording> saveUpTo(long mostBytes, Cluster cluster, Path file) {
        cluster.require(Capability.RECORD);
        Secrets secrets = ClusterSecrets.of(cluster);
        RecordingWriter writer = new RecordingWriter(cluster.members(), cluster.journal(), secrets);
        long endMs = cluster.wallTimeMs();
        long startMs = cluster.timeline().stream()
                .mapToLong(TimelineEvent::timestampMs)
                .findFirst()
                .orElse(endMs);
        Map<String, String> config = opened(cluster.running().configForAnyInstant());
        if (!cluster.running().spec().declaredConfigs().contains(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS)) {
            // In the opened cluster it would count as the test's own, and shorten a silent kill.
            config.remove(
                    BrokerConfigs.BROKER_SESSION_TIMEOUT_MS,
                    FixtureDefaults.forBrokers(1).get(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS));
        }
        Set<String> hidden = new TreeSet<>(config.keySet());
        config.entrySet().removeIf(entry -> SecretRule.hidesOfNode(entry.getKey(), entry.getValue(), secrets));
        hidden.removeAll(config.keySet());
        Header header = new Header(cluster.clusterId(), startMs, endMs, config, hidden);
        try {
            return writer.write(header, file, mostBytes)
                    ? Optional.of(new ClusterRecording(file, header))
                    : Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            throw new ClusterException("Cannot save the recording [" + file + "]: " + e, e);
        }
    }

    /**
     * Returns the recording in a file.
     *
     * @throws ClusterException if the file cannot be read or is no recording
     */
    public static ClusterRecording read(Path file) {
        try (RecordingFile recording = new RecordingFile(file)) {
            return new ClusterRecording(file, recording.header());
        } catch (IOException | IllegalArgumentException e) {
            throw new ClusterException(
                    "Cannot read the recording [" + file + "]: " + e
                            + ". Name the cluster.zip in the evidence of a failed test",
                    e);
        }
    }

    /** Returns the time of the first event by the cluster's clock. The evidence counts its times from it. */
    public Instant start() {
        return Instant.ofEpochMilli(header.startMs());
    }

    /** Returns the time from {@link #start} until the recording was saved. */
    public Duration length() {
        return Duration.ofMillis(header.endMs() - header.startMs());
    }

    /**
     * Starts a cluster with the state of an instant, whose clock continues from there. All its brokers run, it has one
     * controller and no security, and its leader epochs are higher. Records that were gone when the recording was saved
     * are missing: the log and {@link Cluster#timeline()} have a warning for each such partition. They also name
     * the settings of nodes and connectors that the recording has hidden as secrets.
     *
     * @param at the time since {@link #start}, up to {@link #length}
     * @throws IllegalArgumentException if the recording does not have this instant
     * @throws ClusterException if the file is damaged, or the cluster does not start
     */
    public Cluster open(Duration at) {
        return open(at, Cluster.Builder::start);
    }

    /**
     * Starts a cluster like {@link #open(Duration)}, with more settings.
     *
     * @param start gets the builder with the recorded settings, adds its own, and starts the cluster
     */
    public Cluster open(Duration at, Function<Cluster.Builder, Cluster> start) {
        if (at.isNegative() || at.compareTo(length()) > 0) {
            throw new IllegalArgumentException("The recording [" + file + "] has no instant at ["
                    + Deadline.capped(at).toMillis() + " ms]; expected 0 to " + length().toMillis() + " ms");
        }
        try (RecordingFile recording = new RecordingFile(file);
                TemporaryFolder data = TemporaryFolder.create(Path.of(System.getProperty("java.io.tmpdir")))) {
            RecordedInstant instant = written(recording, at, data.path());
            Cluster.Builder builder =
                    Cluster.builder().brokers(instant.brokerCount()).from(data.path());
            opened(header.config()).forEach(builder::config);
            // Clients have the system's time, which may be days later.
            builder.config("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
            return ready(started(builder, start), instant);
        } catch (IOException e) {
            throw new ClusterException("Cannot open the recording [" + file + "]: " + e.getMessage(), e);
        }
    }

    private Cluster started(Cluster.Builder builder, Function<Cluster.Builder, Cluster> start) {
        try {
            return start.apply(builder);
        } catch (ClusterException e) {
            // A remote store may have refused to start without its secret.
            throw lackOfNodes(ClusterSpec.of(builder).config())
                    .map(lack -> new ClusterException(e.getMessage() + "\nThe opened cluster " + lack, e))
                    .orElse(e);
        }
    }

    private Optional<String> lackOfNodes(Map<String, String> config) {
        Set<String> lacking = new TreeSet<>(header.hidden());
        lacking.removeAll(config.keySet());
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of("lacks the configs " + lacking + ", which the recording has hidden as secrets."
                        + " Give them to the builder in ClusterRecording.open(at, start)");
    }

    private RecordedInstant written(RecordingFile recording, Duration at, Path folder) throws IOException {
        try {
            RecordedInstant instant = new RecordedInstant(
                    recording, header.startMs() + Deadline.capped(at).toMillis(), new ClusterFolder(folder));
            instant.write(header.clusterId());
            return instant;
        } catch (RuntimeException e) {
            throw new IOException("it is damaged: " + e, e);
        }
    }

    private static Map<String, String> opened(Map<String, String> config) {
        Map<String, String> kept = new TreeMap<>(config);
        kept.keySet().removeIf(NOT_OPENED.asMatchPredicate());
        return kept;
    }

    private Cluster ready(Cluster cluster, RecordedInstant instant) {
        try {
            Readiness.awaitNothing(
                    cluster.members(),
                    () -> cluster.partitions().stream()
                            .filter(partition -> partition.highWatermark().orElse(-1)
                                    < instant.endOffsets().getOrDefault(partition.name(), 0L))
                            .toList(),
                    "Not all records of the recording can be read",
                    cluster.members().timeoutMs());
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        instant.missing().forEach((partition, reason) -> {
            LOG.warn("Partition {} may lack records of the opened instant: {}", partition, reason);
            cluster.warn(partition, "may lack records of the opened instant: " + reason);
        });
        lackOfNodes(cluster.running().spec().config()).ifPresent(lack -> warn(cluster, "cluster", lack));
        instant.hiddenSettings()
                .forEach((connector, names) -> warn(
                        cluster,
                        "connector " + connector,
                        "lacks the settings " + names + ", which the recording has hidden."
                                + " Give it its whole config again, for example with ConnectorHandle.configure"));
        return cluster;
    }

    private static void warn(Cluster cluster, String subject, String text) {
        LOG.warn("In the opened recording, the {} {}", subject, text);
        cluster.warn(subject, text);
    }
}
