package io.tidemark.conformance.internals;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.conformance.cluster.SuiteNode;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import kafka.network.SocketServer;
import kafka.raft.KafkaRaftManager;
import kafka.server.KafkaApis;
import kafka.server.SharedServer;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.image.loader.MetadataLoader;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.authorizer.Authorizer;
import org.mockito.stubbing.Answer;
import scala.Option;

/** The parts of a server through which the test kit finds its ports and waits for its state. */
public record ServerParts(SuiteNode node, SharedServer shared) {
    public SharedServer sharedServer() {
        return StandIn.of(
                SharedServer.class,
                Map.of("metaPropsEnsemble", call -> shared.metaPropsEnsemble(), "loader", call -> loader()));
    }

    private MetadataLoader loader() {
        return StandIn.of(
                MetadataLoader.class,
                Map.of("lastAppliedOffset", call -> metadata().lastOffset()));
    }

    public KafkaRaftManager<?> raftManager() {
        Answer<?> endOffset = call -> new LogOffsetMetadata(metadata().lastOffset() + 1);
        RaftLog log = StandIn.of(RaftLog.class, Map.of("endOffset", endOffset));
        return StandIn.of(KafkaRaftManager.class, Map.of("raftLog", call -> log));
    }

    public SocketServer socketServer() {
        Answer<?> port = call -> node.port(call.<ListenerName>getArgument(0).value());
        return StandIn.of(SocketServer.class, Map.of("boundPort", port));
    }

    public KafkaApis apis() {
        boolean hasConsumerProtocol = shared.brokerConfig()
                .getList("group.coordinator.rebalance.protocols")
                .contains("consumer");
        return StandIn.of(
                KafkaApis.class,
                Map.of(
                        "isConsumerGroupProtocolEnabled", call -> hasConsumerProtocol,
                        "metadataCache", call -> NodeMetadata.of(node)));
    }

    public GroupCoordinator groupCoordinator() {
        Properties configs = new Properties();
        configs.putAll(Map.of("cleanup.policy", "compact", "compression.type", "producer"));
        return StandIn.of(GroupCoordinator.class, Map.of("groupMetadataTopicConfigs", call -> configs));
    }

    /** Its brokers are always ready, because the start of each has waited for that. */
    public Controller controller() {
        return StandIn.of(
                Controller.class,
                Map.of(
                        "isActive", call -> node.report().controllerEpoch() >= 0,
                        "waitForReadyBrokers", call -> CompletableFuture.allOf()));
    }

    public Option<Plugin<Authorizer>> authorizer() {
        String config = BrokerConfigs.AUTHORIZER_CLASS_NAME;
        if (shared.brokerConfig().getString(config).isEmpty()) {
            return Option.empty();
        }
        Authorizer authorizer =
                StandIn.of(Authorizer.class, Map.of("acls", call -> NodeAcls.of(node, call.getArgument(0))));
        return Option.apply(Plugin.wrapInstance(authorizer, null, config));
    }

    private MetadataReport metadata() {
        return node.report().metadata();
    }
}
