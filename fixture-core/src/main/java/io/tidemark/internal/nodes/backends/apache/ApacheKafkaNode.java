package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeFaults;
import io.tidemark.broker.faults.disk.DiskFaults;
import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeEvent.FailureExplained;
import io.tidemark.broker.faults.event.NodeEvent.NodeFailed;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.internal.content.files.FlushPolicy;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.MetadataReports;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.internal.nodes.backends.process.JvmProcess;
import io.tidemark.internal.nodes.backends.proxy.NodeProxy;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.internal.support.waiting.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One run of a node as a process of Apache Kafka. A proxy listens at its addresses. */
final class ApacheKafkaNode implements BackendNode {
    private static final String MAIN_CLASS = "kafka.Kafka";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Warnings and errors, each as its level, the simple name of the class, a dash and the message. */
    private static final List<String> OPTIONS = List.of(
            "-Xmx384m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            // While a leader is down, its followers repeat these warnings all the time.
            "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.clients.NetworkClient=error",
            "-Dorg.slf4j.simpleLogger.log.kafka.server.ReplicaFetcherThread=error",
            // It warns of settings that will move to the controllers in Kafka 5.
            "-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaConfig=error",
            "-Dorg.slf4j.simpleLogger.showThreadName=false",
            "-Dorg.slf4j.simpleLogger.showShortLogName=true");

    private final KafkaCluster cluster;
    private final NodeSpec spec;
    private final NodeFiles files;
    private final NodePorts ports;
    private final NodeProxy proxy;
    private final KafkaCommands commands;
    private final NodeListener listener;

    private volatile @Nullable JvmProcess process;
    private volatile @Nullable Throwable fault;
    private volatile boolean isEnding;

    /**
     * @param spec the configuration of the node, whose listeners are those of its proxy
     */
    ApacheKafkaNode(KafkaCluster cluster, NodeSpec spec, NodeListener listener) {
        this.cluster = cluster;
        this.files = new NodeFiles(spec, cluster.kafka());
        this.listener = listener;
        BrokerConfig config = files.config();
        NodeSpec adapted = KafkaSecurity.adapt(spec, config);
        this.ports = new NodePorts(config, cluster.firstPort());
        this.spec = ports.applyTo(adapted);
        NodeFaults faults = new NodeFaults(
                config.nodeId(),
                new SystemClock(),
                new DiskFaults(),
                listener,
                topicId -> MetadataCopy.topicName(files.metadataLog(), topicId));
        this.proxy = new NodeProxy(faults, new KafkaClientIds(config.controllerListenerNames()), this::onProxyFault);
        this.commands = new KafkaCommands(cluster, config, ports, files.metadataLog(), proxy, faults);
    }

    BrokerConfig config() {
        return files.config();
    }

    @Override
    public CompletableFuture<Void> start() {
        JvmProcess started;
        try {
            files.format();
            Path properties = files.writeProperties(spec);
            proxy.open(ports.byListener());
            started = JvmProcess.start(
                    new JvmCommand(
                                    toString(),
                                    properties.resolveSibling(""),
                                    cluster.kafka().jars(),
                                    options(),
                                    MAIN_CLASS,
                                    List.of(properties.toString()))
                            .withClasses(PluginConfigs.classNames(spec.properties())),
                    this::onLine);
        } catch (IOException | UncheckedIOException e) {
            end();
            return CompletableFuture.failedFuture(new IOException("Cannot start " + this + ": " + e.getMessage(), e));
        }
        process = started;
        commands.readMetricsFrom(started.pid());
        started.exit().thenRun(() -> onExit(started));
        CompletableFuture<Void> ready = new CompletableFuture<>();
        cluster.requests().execute(() -> awaitReady(started, ready));
        return started.failAtExit(ready);
    }

    private List<String> options() throws IOException {
        List<String> options = new ArrayList<>(OPTIONS);
        options.addAll(LogLine.OPTIONS);
        // A distribution of Kafka logs with Log4j, the jars of the build with slf4j-simple.
        options.add("-Dlog4j2.configurationFile=" + files.writeLogging().toUri().toASCIIString());
        String keySet = spec.properties().get(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL);
        if (keySet != null) {
            options.add("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + keySet);
        }
        return options;
    }

    private void awaitReady(JvmProcess started, CompletableFuture<Void> ready) {
        try {
            Wait.withoutLimit("the start of " + this)
                    .every(POLL_INTERVAL)
                    .until(() -> !started.isRunning() || ready.isDone() || (isReady() && ready.complete(null)));
        } catch (RuntimeException e) {
            ready.completeExceptionally(e);
        }
    }

    private boolean isReady() {
        try {
            return commands.inspection().isReady();
        } catch (IOException e) {
            // It does not listen yet.
            return false;
        }
    }

    private void onLine(String line) {
        NodeEvent event = LogLine.event(line);
        if (event != null) {
            listener.onEvent(event);
        }
    }

    private void onExit(JvmProcess exited) {
        if (!isEnding) {
            fault = fault == null ? new IllegalStateException(exited.describeExit()) : fault;
            listener.onEvent(new FailureExplained(String.valueOf(fault)));
            listener.onEvent(new NodeFailed());
        }
        end();
    }

    /** Ends the process too, which no client can reach any more. */
    private void onProxyFault(Throwable cause) {
        fault = new IllegalStateException("The proxy before " + this + " was stopped by an error", cause);
        JvmProcess running = process;
        if (running != null) {
            running.kill();
        }
    }

    /** Closes everything that this JVM has for the node. */
    private void end() {
        proxy.halt();
        commands.close();
        ports.close();
    }

    @Override
    public CompletableFuture<Void> shutdown() {
        JvmProcess running = process;
        if (running == null) {
            return CompletableFuture.completedFuture(null);
        }
        isEnding = true;
        running.terminate();
        // The node may be restarted at once, at the same addresses.
        return running.exit().thenRun(this::end);
    }

    @Override
    public void kill() {
        isEnding = true;
        JvmProcess running = process;
        if (running != null) {
            running.kill();
        }
        end();
    }

    @Override
    public void losePower(long seed) {
        Uninterrupted.run(() -> {
            kill();
            try {
                MetadataReport metadata =
                        new MetadataReports().of(new MetadataCopy(files.metadataLog()).upTo(Long.MAX_VALUE));
                for (Path logDirectory : files.config().logDirs()) {
                    new PowerLoss(seed, topic -> FlushPolicy.of(topic, spec.nodeId(), metadata, spec.properties()))
                            .applyTo(logDirectory);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("Could not simulate a power loss of " + this, e);
            }
        });
    }

    @Override
    public @Nullable Throwable fault() {
        return fault;
    }

    /** In a container, the engine pauses the process as well, and its image may have no shell for signals. */
    @Override
    public void pause() {
        JvmProcess running = process;
        if (running != null && JvmProcess.canPause()) {
            running.pause();
        }
    }

    @Override
    public void resume() {
        JvmProcess running = process;
        if (running != null && JvmProcess.canPause()) {
            running.resume();
        }
    }

    @Override
    public <R> CompletableFuture<R> send(NodeCommand<R> command) {
        return commands.execute(command);
    }

    @Override
    public String toString() {
        return "node " + files.config().nodeId();
    }
}
