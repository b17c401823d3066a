package io.tidemark.conformance.cluster;

import static org.awaitility.Awaitility.await;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.control.BrokerCommand;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.metadata.bootstrap.BootstrapDirectory;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.jspecify.annotations.Nullable;

/** One node, which a case may stop and start again. It uses the folders that the test kit has formatted. */
public final class SuiteNode {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Cases expect that a restart outlasts the backoff of a client's reconnect, as that of Apache Kafka does. */
    private static final Duration LEAST_DOWNTIME = Duration.ofMillis(500);

    private final SuiteCluster cluster;
    private final KafkaConfig config;
    private final NodeListeners listeners;
    private long nextStartNanos = System.nanoTime();
    private volatile @Nullable BootstrapMetadata features;
    private volatile @Nullable BackendNode run;
    private volatile boolean isRunning;
    private volatile NodeReport lastReport;

    SuiteNode(SuiteCluster cluster, SharedServer server) {
        this.cluster = cluster;
        this.config = server.brokerConfig();
        this.listeners = new NodeListeners(server);
        this.lastReport = new NodeReport(config.nodeId(), MetadataReport.EMPTY, Map.of(), -1);
    }

    public int id() {
        return config.nodeId();
    }

    public SuiteCluster cluster() {
        return cluster;
    }

    public Set<String> listenerNames() {
        return listeners.names();
    }

    public int port(String listener) {
        return listeners.port(listener);
    }

    public boolean isRunning() {
        return isRunning;
    }

    boolean isBroker() {
        return config.getList(BrokerConfigs.PROCESS_ROLES).contains("broker");
    }

    boolean isController() {
        return features != null;
    }

    /** Sets the first records of the cluster. The kit gives them to its controllers, and not to their folders. */
    public void formatWith(BootstrapMetadata features) {
        this.features = features;
    }

    /** Starts the node unless it runs, and waits until it is ready. */
    public synchronized void start() {
        if (isRunning) {
            return;
        }
        if (!cluster.startWithHabits()) {
            await().pollInSameThread().pollDelay(Duration.ZERO).until(() -> System.nanoTime() - nextStartNanos >= 0);
            resultOf(newRun(new NodeErrors(id())).start(), "start");
        }
        isRunning = true;
    }

    BackendNode newRun(NodeListener listener) {
        if (run == null && isController()) {
            writeFeatures();
        }
        Map<String, String> settings = NodeSettings.asText(config.originals());
        listeners.addTo(settings);
        listeners.closeSocketsOfKit();
        run = cluster.create(id(), settings, listener);
        return run;
    }

    private void writeFeatures() {
        try {
            new BootstrapDirectory(config.metadataLogDir()).writeBinaryFile(features);
            if (BackendType.DEFAULT.resolved() == BackendType.APACHE_KAFKA) {
                // Without this folder, the backend would write its own levels.
                Files.createDirectories(Path.of(config.metadataLogDir(), "__cluster_metadata-0"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the feature levels of node " + id(), e);
        }
    }

    /** Shuts the node down, and kills it after the timeout. */
    public void stop(Duration timeout) {
        // The kit's own threads only stop nodes to close the cluster. The last ones would wait for a lost quorum.
        if (Thread.currentThread().getName().startsWith("kafka-cluster-test-kit")) {
            cluster.close();
        } else if (HabitCluster.isWanted()) {
            throw new UnsupportedOperationException("A case that stops a node cannot run with habits");
        } else {
            shutDown(timeout);
        }
    }

    private synchronized void shutDown(Duration timeout) {
        if (!isRunning) {
            return;
        }
        report();
        isRunning = false;
        boolean isInTime = run.shutdown()
                .thenApply(ended -> true)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        run.kill();
        nextStartNanos = System.nanoTime() + LEAST_DOWNTIME.toNanos();
        // These are the two ways in which a case lets a broker crash.
        if (!isInTime || !config.getBoolean("controlled.shutdown.enable")) {
            cluster.reportCrash(id());
        }
    }

    /** Returns the state of the node; of a stopped node, the last one. */
    public synchronized NodeReport report() {
        if (isRunning) {
            lastReport = ask(new BrokerCommand.TakeSnapshot());
        }
        return lastReport;
    }

    public <R> R ask(NodeCommand<R> command) {
        return resultOf(run.send(command), "answer " + command);
    }

    void tell(NodeCommand<?> command) {
        if (isRunning) {
            run.send(command);
        }
    }

    /** Kills the node. */
    void close() {
        isRunning = false;
        listeners.close();
        if (run != null) {
            run.kill();
        }
    }

    private <R> R resultOf(CompletableFuture<R> result, String action) {
        try {
            return result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("Node " + id() + " did not " + action, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted before node " + id() + " could " + action, e);
        }
    }
}
