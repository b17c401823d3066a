package io.tidemark.broker;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.BrokerConfig.ListenerConfig;
import io.tidemark.broker.api.RequestGate;
import io.tidemark.broker.api.RequestRouter;
import io.tidemark.broker.api.quota.ConnectionRates;
import io.tidemark.broker.api.quota.QuotaControl;
import io.tidemark.broker.api.security.LoginFilter;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.log.LogFlushes;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.metrics.RequestMetrics;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.quorum.QuorumSettings;
import io.tidemark.broker.quorum.QuorumVoter;
import io.tidemark.broker.security.sasl.LoginSources;
import io.tidemark.broker.security.sasl.SaslSettings;
import io.tidemark.broker.security.tls.TlsContext;
import io.tidemark.broker.tiering.Tiering;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop.Completion;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Listener;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.Metric;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node that runs on its loop: its folders, listeners and roles.
 *
 * <p>Startup binds the listeners, opens the folders, determines the cluster id, formats empty folders, and then starts
 * the controller role and the broker role. Links that are opened meanwhile wait. Used on the node's loop only, except
 * {@link #ports} and {@link #abandon}.
 */
final class Node {
    private static final NodeLog LOG = NodeLog.of(Node.class);

    private final BrokerConfig config;
    private final BrokerEnvironment environment;
    private final NodeHost host;
    private final NodePlugins plugins;
    private final Set<Integer> earlierCrashes;
    private final NodeGuards guards;
    private final Clock clock;
    private final RandomGenerator random;
    private final NodePeers peers;
    private final TokenKeys tokenKeys;
    private final LoginSources logins;
    private final CertificateChanges certificates;
    private final ConnectionRates connectionRates;
    private final ConnectionLimitChanges connectionLimits;
    private final RequestMetrics requests = new RequestMetrics();
    private final LogFlushes flushes;
    private final RequestRouter brokerRouter;
    private final RequestRouter controllerRouter;
    private final Map<String, Listener> listeners = new TreeMap<>();
    private volatile Map<String, Integer> ports = Map.of();
    private volatile @Nullable NodeDirectories directories;
    private @Nullable ControllerRole controller;
    private @Nullable BrokerRole broker;

    /**
     * @param tls the TLS configuration of each listener that uses it, by its name
     * @param earlierCrashes the nodes whose crash was reported before the start
     */
    Node(
            BrokerConfig config,
            BrokerEnvironment environment,
            NodeHost host,
            Map<String, TlsContext> tls,
            NodePlugins plugins,
            Set<Integer> earlierCrashes) {
        this.config = config;
        this.environment = environment;
        this.host = host;
        this.plugins = plugins;
        this.earlierCrashes = earlierCrashes;
        this.clock = environment.clock();
        // The time is part of the seed because a restarted node needs a new incarnation id. The factor keeps the seeds
        // of nodes that start at slightly different times apart.
        this.random =
                new SplittableRandom(environment.seed() + config.nodeId() * 0xBF58476D1CE4E5B9L + clock.wallTimeMs());
        this.peers = new NodePeers(config, host, clock, random);
        this.tokenKeys = new TokenKeys(host.loop(), environment.disk(config.nodeId()));
        this.logins = new LoginSources(this::image, tokenKeys, clock::pushedMs, random);
        this.certificates = new CertificateChanges(config, environment.disk(config.nodeId()), host.loop(), tls);
        this.connectionRates = new ConnectionRates(
                config.nodeId(), config.values(), clock, host.loop(), new HostNameLookup(host.loop()), this::image);
        this.connectionLimits = new ConnectionLimitChanges(config, host);
        this.flushes = new LogFlushes(clock, host.loop());
        boolean looksAhead = config.values().booleanValue(BrokerConfigs.FETCH_EARLY_RESPONSE_ENABLE);
        this.brokerRouter = new RequestRouter(RequestGate.OPEN, host.loop(), clock, requests, looksAhead);
        this.controllerRouter = new RequestRouter(RequestGate.OPEN, host.loop(), clock, requests);
        QuotaControl quotas = new QuotaControl(config.values(), clock, this::image);
        this.guards = new NodeGuards(config, plugins, quotas, host.loop(), this::image, this::controllerImage);
        brokerRouter.guardWith(guards::guardOnBroker);
        controllerRouter.guardWith(guards::guardOnController);
    }

    /**
     * Starts the node.
     *
     * @param onStarted called once, when the node is ready
     * @param onFailure called with the cause if the start fails
     */
    void start(Runnable onStarted, Consumer<Throwable> onFailure) {
        try {
            bind();
        } catch (IOException | RuntimeException e) {
            onFailure.accept(e);
            return;
        }
        tokenKeys.load(() -> open(onStarted, onFailure), onFailure);
    }

    private void open(Runnable onStarted, Consumer<Throwable> onFailure) {
        try {
            NodeDirectories opened =
                    NodeDirectories.open(config, environment.disk(config.nodeId()), host.loop(), flushes);
            directories = opened;
            String clusterId = opened.clusterId();
            if (clusterId == null && isOnlyVoter()) {
                clusterId = Uuid.random(random).toString();
            }
            if (clusterId == null
                    && config.isController()
                    && config.voters().getFirst().nodeId() >= 0) {
                throw new InvalidConfigException("Config " + BrokerConfigs.CLUSTER_ID + " is missing; a cluster"
                        + " with several controllers needs it. Set the same 22 characters of base64 on every node");
            }
            if (clusterId == null) {
                new ClusterIdFinder(
                                host.loop(),
                                peers.controllers(),
                                config.voters(),
                                found -> startRoles(opened, found, onStarted, onFailure))
                        .ask();
            } else {
                startRoles(opened, clusterId, onStarted, onFailure);
            }
        } catch (IOException | RuntimeException e) {
            onFailure.accept(e);
        }
    }

    private void bind() throws IOException {
        Map<String, Integer> bound = new TreeMap<>();
        for (ListenerConfig listener : config.listeners()) {
            String name = listener.name();
            Endpoint address = new Endpoint(name, listener.host(), listener.port(), config.securityProtocol(name));
            Listener opened = host.network().listen(address, handlerOf(name));
            listeners.put(name, opened);
            bound.put(name, opened.port());
        }
        ports = bound;
    }

    private FrameHandler handlerOf(String listenerName) {
        RequestRouter router =
                config.controllerListenerNames().contains(listenerName) ? controllerRouter : brokerRouter;
        ListenerSecurity security = config.securityOf(listenerName);
        FrameHandler handler = security.protocol().hasLogin()
                ? new LoginFilter(router, SaslSettings.of(security, logins), clock, host.loop())
                : router;
        return connectionRates.limit(
                handler,
                listenerName.equals(config.interBrokerListenerName())
                        && config.listeners().size() > 1);
    }

    private void startRoles(
            NodeDirectories opened, String clusterId, Runnable onStarted, Consumer<Throwable> onFailure) {
        try {
            opened.format(clusterId, random);
            QuorumSettings quorum = new QuorumSettings(
                    config.nodeId(),
                    clusterId,
                    NodeDirectories.idOf(opened.metadataDirectory()),
                    config.voters().stream().map(this::quorumVoter).toList(),
                    config.values());
            NodeContext context = new NodeContext(config, quorum, environment, host, peers, random, opened, plugins);
            Runnable onRolesStarted = guards.start(clusterId, endpoints(false), endpoints(true), onStarted, onFailure);
            if (config.isController()) {
                controller = new ControllerRole(context, controllerRouter, endpoints(true));
                controller.quorum().addListener(certificates);
                controller.quorum().addListener(connectionRates);
                controller.quorum().addListener(connectionLimits);
                controller.start(earlierCrashes);
            }
            if (config.isBroker()) {
                broker = new BrokerRole(
                        context,
                        brokerRouter,
                        endpoints(false),
                        controller == null ? null : controller.quorum(),
                        certificates);
                if (controller == null) {
                    broker.metadata().addListener(connectionRates);
                    broker.metadata().addListener(connectionLimits);
                }
                broker.start(onRolesStarted);
            } else {
                onRolesStarted.run();
            }
        } catch (IOException | RuntimeException e) {
            onFailure.accept(e);
        }
    }

    private QuorumVoter quorumVoter(BrokerConfig.Voter voter) {
        boolean isSelf = voter.nodeId() < 0 && isOnlyVoter();
        return new QuorumVoter(isSelf ? config.nodeId() : voter.nodeId(), voter.host(), voter.port());
    }

    /**
     * Returns true if this controller is the only configured voter. With bootstrap servers, which have no node ids,
     * that is the case if the only address is its own; else it joins an existing quorum as an observer until it is
     * added as a voter.
     */
    private boolean isOnlyVoter() {
        if (!config.isController() || config.voters().size() != 1) {
            return false;
        }
        BrokerConfig.Voter voter = config.voters().getFirst();
        return voter.nodeId() == config.nodeId()
                || endpoints(true).stream()
                        .anyMatch(own -> own.host().equals(voter.host()) && own.port() == voter.port());
    }

    private List<Endpoint> endpoints(boolean ofController) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (ListenerConfig listener : config.listeners()) {
            if (config.controllerListenerNames().contains(listener.name()) == ofController) {
                Integer bound = ports.get(listener.name());
                int port = listener.advertisedPort() != 0 || bound == null ? listener.advertisedPort() : bound;
                endpoints.add(new Endpoint(
                        listener.name(), listener.advertisedHost(), port, config.securityProtocol(listener.name())));
            }
        }
        return endpoints;
    }

    /** Returns the bound port of each listener, by name. Callable from any thread. */
    Map<String, Integer> ports() {
        return ports;
    }

    /** Returns the broker role, or null if there is none or it has not been created yet. */
    @Nullable
    BrokerRole broker() {
        return broker;
    }

    /** Returns the controller role, or null if there is none or it has not been created yet. */
    @Nullable
    ControllerRole controller() {
        return controller;
    }

    NodeSnapshot snapshot(@Nullable String topic, int partition) {
        NodeSnapshot snapshot = broker != null
                ? broker.snapshot(topic, partition)
                : new NodeSnapshot(config.nodeId(), image(), Map.of());
        return controller == null
                ? snapshot
                : new NodeSnapshot(
                        snapshot.nodeId(),
                        snapshot.metadata(),
                        snapshot.partitions(),
                        controller.quorum().activeEpoch());
    }

    List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>(requests.metrics());
        metrics.add(flushes.metric());
        if (broker != null) {
            metrics.addAll(broker.metrics());
        }
        if (controller != null) {
            metrics.addAll(NodeGauges.ofController(
                    controller.quorum().image(), controller.quorum().isActive()));
        }
        return metrics;
    }

    List<Metric> metricsOf(TopicPartition partition) {
        return broker == null ? List.of() : broker.metricsOf(partition);
    }

    private MetadataImage image() {
        if (broker != null) {
            return broker.image();
        }
        return controllerImage();
    }

    private MetadataImage controllerImage() {
        return controller == null ? MetadataImage.EMPTY : controller.quorum().image();
    }

    /** Returns the name of a topic, or null if the metadata of this node has no topic with this id. */
    @Nullable
    String topicName(Uuid topicId) {
        TopicImage topic = image().topics().topic(topicId);
        return topic == null ? null : topic.name();
    }

    void call(ApiMessage request, Consumer<@Nullable ApiMessage> done) {
        if (config.isBroker()) {
            brokerRouter.call(request, NodeGuards.IN_PROCESS, config.interBrokerListenerName(), done);
        } else {
            controllerRouter.call(
                    request,
                    NodeGuards.IN_PROCESS,
                    config.controllerListenerNames().getFirst(),
                    done);
        }
    }

    /**
     * Inspects, drops or fills the page cache of a replica's segments.
     *
     * @param done called on the loop when the action is done, unless this method throws
     * @throws IllegalArgumentException if this node hosts no such replica
     */
    void pageCache(TopicPartition partition, PageCacheAction action, Completion<PageCacheReport> done) {
        if (broker == null) {
            throw new IllegalArgumentException(
                    "Node " + config.nodeId() + " hosts no replica of " + partition + ": it is not a broker");
        }
        broker.pageCache(partition, action, done);
    }

    /** @throws IllegalStateException if the node is no broker with tiered storage */
    Tiering tiering() {
        Tiering tiering = broker == null ? null : broker.tiering();
        if (tiering == null) {
            throw new IllegalStateException(
                    "Node " + config.nodeId() + " is no broker with " + TieringConfigs.ENABLE + "=true");
        }
        return tiering;
    }

    List<ShareDeliveries> shareDeliveries(String groupId, boolean endLocks) {
        return broker == null ? List.of() : broker.shareDeliveries(groupId, endLocks);
    }

    /** @throws IllegalArgumentException if this node does not lead the partition, or its log rejects the batch */
    long appendUnverified(TopicPartition partition, ByteBuf batch) {
        if (broker == null) {
            throw new IllegalArgumentException(
                    "Node " + config.nodeId() + " does not lead " + partition + ": it is not a broker");
        }
        return broker.appendUnverified(partition, batch);
    }

    /**
     * Shuts the node down cleanly.
     *
     * @param then called when everything except the links is closed
     */
    void shutdown(Runnable then) {
        BrokerRole stopping = broker;
        if (stopping == null) {
            resign(() -> {
                close(-1);
                then.run();
            });
        } else {
            stopping.shutdown(() -> resign(() -> {
                close(stopping.brokerEpoch());
                then.run();
            }));
        }
    }

    /** Stops the controller role. Called after the broker's controlled shutdown, which may need this controller. */
    private void resign(Runnable then) {
        if (controller == null) {
            then.run();
        } else {
            controller.shutdown(then);
        }
    }

    private void close(long brokerEpoch) {
        listeners.values().forEach(Listener::close);
        if (broker != null) {
            broker.close();
        }
        if (controller != null) {
            controller.close();
        }
        NodeDirectories opened = directories;
        if (opened != null) {
            try {
                opened.close(brokerEpoch);
            } catch (IOException e) {
                LOG.error("Node {} failed to close its folders cleanly", config.nodeId(), e);
            }
        }
    }

    /**
     * Closes every file without writing to it, as a killed process does. Callable from any thread once the loop has
     * halted.
     */
    void abandon() {
        NodeDirectories opened = directories;
        if (opened != null) {
            opened.abandon();
        }
    }
}
