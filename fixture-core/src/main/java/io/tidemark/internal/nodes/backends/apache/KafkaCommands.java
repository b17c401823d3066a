package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.faults.control.ControlledNode;
import io.tidemark.broker.faults.control.FaultCommand.HealDisk;
import io.tidemark.broker.faults.control.FaultCommand.InjectDiskFault;
import io.tidemark.broker.faults.control.FaultCommand.RouteLinks;
import io.tidemark.broker.faults.control.FaultCommand.SetClock;
import io.tidemark.broker.faults.control.FaultCommand.SkewClock;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeFaults;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.BrokerHeartbeatRequest;
import io.tidemark.broker.types.Metric;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.backends.proxy.NodeProxy;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands from outside a node of Apache Kafka: with requests to it, and with faults in the proxy before it.
 * Commands that need the inside of a node are refused. Thread-safe.
 */
final class KafkaCommands implements ControlledNode, Closeable {
    private final int nodeId;
    private final NodeFaults faults;
    private final NodeProxy proxy;
    private final KafkaCluster cluster;
    private final AtomicBoolean isAskingForCommitted = new AtomicBoolean();
    private final @Nullable NodeClient broker;
    private final @Nullable NodeClient controller;
    private final NodeInspection inspection;
    private volatile @Nullable KafkaMetrics metrics;

    KafkaCommands(
            KafkaCluster cluster,
            BrokerConfig config,
            NodePorts ports,
            Path metadataLog,
            NodeProxy proxy,
            NodeFaults faults) {
        this.cluster = cluster;
        this.nodeId = config.nodeId();
        this.proxy = proxy;
        this.faults = faults;
        this.broker = config.isBroker() ? clientOf(config, ports, config.interBrokerListenerName()) : null;
        this.controller = config.isController()
                ? clientOf(config, ports, config.controllerListenerNames().getFirst())
                : null;
        this.inspection = new NodeInspection(nodeId, broker, controller, metadataLog, cluster);
    }

    /** Returns a client that connects to the node itself, so that faults do not apply to it. */
    private static NodeClient clientOf(BrokerConfig config, NodePorts ports, String listenerName) {
        return config.listeners().stream()
                .filter(bound -> bound.name().equals(listenerName))
                .map(bound -> new NodeClient(ports.addressOf(bound)))
                .findFirst()
                .orElseThrow();
    }

    <R> CompletableFuture<R> execute(NodeCommand<R> command) {
        if (command instanceof InjectDiskFault || command instanceof HealDisk) {
            throw refused("cause faults on the disk");
        }
        if (command instanceof SkewClock || command instanceof SetClock) {
            throw refused("change the clock");
        }
        if (command instanceof RouteLinks routes) {
            proxy.route(routes.ports(), routes.host());
        }
        return command.runOn(this);
    }

    /** Sets the process of the node, whose metrics can then be read. */
    void readMetricsFrom(long pid) {
        metrics = new KafkaMetrics(pid);
    }

    NodeInspection inspection() {
        return inspection;
    }

    @Override
    public NodeFaults faults() {
        return faults;
    }

    @Override
    public CompletableFuture<NodeReport> report() {
        if (cluster.hasOneNode() && broker != null && isAskingForCommitted.compareAndSet(false, true)) {
            // No controller in this JVM has reported it. Without an active controller, the answer comes late.
            answer(inspection::askForCommitted).whenComplete((asked, failure) -> isAskingForCommitted.set(false));
        }
        return answer(inspection::report);
    }

    @Override
    public CompletableFuture<List<Metric>> metrics() {
        KafkaMetrics ofProcess = metrics;
        return ofProcess == null
                ? CompletableFuture.failedFuture(new IllegalStateException("Node " + nodeId + " is not running"))
                : answer(ofProcess::read);
    }

    /** Sends the request to the broker, or to the controller if the node is no broker. */
    @Override
    public CompletableFuture<ApiMessage> call(ApiMessage request) {
        NodeClient client = broker == null || request instanceof BrokerHeartbeatRequest ? controller : broker;
        return client == null
                ? CompletableFuture.failedFuture(new IllegalStateException("Node " + nodeId + " has no role"))
                : answer(() -> client.ask(request));
    }

    private <R> CompletableFuture<R> answer(Callable<R> question) {
        return cluster.requests().ask("Node " + nodeId, question);
    }

    @Override
    public CompletableFuture<Residencies> pageCache(TopicPartition partition, PageCacheAction action) {
        throw refused("control the page cache");
    }

    @Override
    public CompletableFuture<Long> appendUnverified(TopicPartition partition, ByteBuffer batch) {
        throw refused("append records of a transaction that no coordinator knows");
    }

    /** Returns nothing: Kafka has no API for what its leaders know. The share coordinator knows what they have stored. */
    @Override
    public CompletableFuture<List<ShareDeliveries>> shareDeliveries(String groupId, boolean endLocks) {
        if (endLocks) {
            throw refused("end the locks of a share group");
        }
        return CompletableFuture.completedFuture(List.of());
    }

    private UnsupportedOperationException refused(String task) {
        return new UnsupportedOperationException("Cannot " + task + " of node " + nodeId
                + ", which is a process of Apache Kafka; run this test on Tidemark");
    }

    /** Kafka has no such message. Its controllers notice the crash when the session of the broker ends. */
    @Override
    public void onPeerCrash(int otherId) {}

    /** Closes the connections to the node. Requests in progress fail. */
    @Override
    public void close() {
        KafkaMetrics ofProcess = metrics;
        if (ofProcess != null) {
            ofProcess.close();
        }
        for (NodeClient client : new NodeClient[] {broker, controller}) {
            if (client != null) {
                client.close();
            }
        }
    }
}
