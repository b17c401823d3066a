package kafka.server;

import io.tidemark.conformance.cluster.SuiteCluster;
import io.tidemark.conformance.cluster.SuiteNode;
import io.tidemark.conformance.internals.NodeMetadata;
import io.tidemark.conformance.internals.NodeReplicas;
import io.tidemark.conformance.internals.ServerParts;
import io.tidemark.conformance.internals.UnavailableBrokerParts;
import java.time.Duration;
import kafka.log.LogManager;
import kafka.network.SocketServer;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.metadata.BrokerState;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.authorizer.Authorizer;
import scala.Option;

/** The broker role of a node under test. */
public final class BrokerServer extends UnavailableBrokerParts {
    private final KafkaConfig config;
    private final SuiteNode node;
    private final ServerParts parts;

    public BrokerServer(SharedServer shared) {
        this.config = shared.brokerConfig();
        this.node = SuiteCluster.nodeOf(shared);
        this.parts = new ServerParts(node, shared);
    }

    @Override
    public void startup() {
        node.start();
    }

    @Override
    public void shutdown(Duration timeout) {
        node.stop(timeout);
    }

    /** Returns at once, because {@link #shutdown} has waited. */
    @Override
    public void awaitShutdown() {}

    @Override
    public boolean isShutdown() {
        return !node.isRunning();
    }

    @Override
    public BrokerState brokerState() {
        return node.isRunning() ? BrokerState.RUNNING : BrokerState.NOT_RUNNING;
    }

    @Override
    public KafkaConfig config() {
        return config;
    }

    @Override
    public String clusterId() {
        return node.cluster().id();
    }

    @Override
    public int boundPort(ListenerName listener) {
        return node.port(listener.value());
    }

    public SharedServer sharedServer() {
        return parts.sharedServer();
    }

    @Override
    public SocketServer socketServer() {
        return parts.socketServer();
    }

    @Override
    public KafkaApis dataPlaneRequestProcessor() {
        return parts.apis();
    }

    @Override
    public GroupCoordinator groupCoordinator() {
        return parts.groupCoordinator();
    }

    @Override
    public Option<Plugin<Authorizer>> authorizerPlugin() {
        return parts.authorizer();
    }

    @Override
    public KRaftMetadataCache metadataCache() {
        return NodeMetadata.of(node);
    }

    @Override
    public ReplicaManager replicaManager() {
        return new NodeReplicas(node).replicaManager();
    }

    @Override
    public LogManager logManager() {
        return new NodeReplicas(node).logManager();
    }
}
