package kafka.server;

import io.tidemark.conformance.cluster.SuiteCluster;
import io.tidemark.conformance.cluster.SuiteNode;
import io.tidemark.conformance.internals.ServerParts;
import java.time.Duration;
import kafka.network.SocketServer;
import kafka.raft.KafkaRaftManager;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.metadata.KafkaConfigSchema;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.apache.kafka.server.authorizer.Authorizer;
import scala.Option;

/** The controller role of a node under test. */
public final class ControllerServer {
    private final KafkaConfig config;
    private final SuiteNode node;
    private final ServerParts parts;

    public ControllerServer(SharedServer shared, KafkaConfigSchema unusedSchema, BootstrapMetadata features) {
        this.config = shared.controllerConfig();
        this.node = SuiteCluster.nodeOf(shared);
        this.parts = new ServerParts(node, shared);
        node.formatWith(features);
    }

    public void startup() {
        node.start();
    }

    public void shutdown() {
        node.stop(Duration.ofMinutes(1));
    }

    public KafkaConfig config() {
        return config;
    }

    public String clusterId() {
        return node.cluster().id();
    }

    public SharedServer sharedServer() {
        return parts.sharedServer();
    }

    public SocketServer socketServer() {
        return parts.socketServer();
    }

    public Controller controller() {
        return parts.controller();
    }

    public KafkaRaftManager<?> raftManager() {
        return parts.raftManager();
    }

    public Option<Plugin<Authorizer>> authorizerPlugin() {
        return parts.authorizer();
    }
}
