package io.tidemark.internal.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Resource;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.ClusterFiles;
import io.tidemark.internal.content.files.ClusterFolder;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.content.security.ClusterSecurity;
import io.tidemark.internal.nodes.backends.ExistingCluster;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Failover;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.nodes.node.SessionKeeper;
import io.tidemark.internal.observe.inspection.Settling;
import io.tidemark.internal.observe.metrics.MetricReader;
import io.tidemark.internal.observe.metrics.PrometheusEndpoint;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.names.MissingLibraries;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.security.Security;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.settings.TopicSpec;
import io.tidemark.state.EventDetail.Action;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster from its start to its end: its nodes, their files, the declared topics, and the log of what a test does to
 * it. Thread-safe.
 */
public final class RunningCluster {
    private static final Duration KAFKA_SESSION = Duration.ofSeconds(9);

    private final ClusterSpec spec;
    private final ClusterControl control;
    /** The cluster that the fixture only connects to; null if it starts the nodes. */
    private final @Nullable ExistingCluster existing;

    private final String clusterId;
    private final ClusterFiles files;
    private final ClusterSecurity security;
    private final ClusterLayout layout;
    private final ClusterNodes nodes;
    private final UserChanges users;
    private final ClusterMembership membership;
    private final NodeRestarts restarts;
    private final ClusterTopics topics;
    private final LeaderElection election;
    private final ClusterHealing healing;
    private final FaultLog faultLog;
    private final Settling settling;
    private final MetricReader metrics;
    private final PrometheusEndpoint metricsEndpoint;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReadWriteLock calm = new ReentrantReadWriteLock();
    private volatile boolean isResetting;

    /** Exists from the first fault of an address on. */
    private final AtomicReference<@Nullable AddressFaults> addressFaults = new AtomicReference<>();

    /** The topics that exist after the start and after each reset, all with names. */
    private List<TopicSpec> declared = List.of();

    /** The configs of all resources after the start. */
    private Map<Resource, SortedMap<String, String>> firstConfigs = Map.of();

    private FeatureLevels firstFeatures = new FeatureLevels(Map.of());

    private RunningCluster(ClusterSpec spec, NodeRunner backend) {
        this.spec = spec;
        this.control = new ClusterControl(backend);
        SplittableRandom random = new SplittableRandom(spec.seed());
        DeclaredLayout declaredLayout = DeclaredLayout.of(
                spec.config(), spec.brokers(), spec.security().security().protocol());
        this.existing = backend.existing().orElse(null);
        this.clusterId = existing == null ? newClusterId(spec, declaredLayout, random) : existing.clusterId();
        this.files = ClusterFiles.create(spec.parentDirectory(), spec.keepFiles());
        control.keepReachable(files);
        this.security = new ClusterSecurity(spec.security());
        String storeType = spec.config().get(DeclaredLayout.CLIENT_STORES);
        if (storeType != null) {
            writeStores(storeType);
        }
        this.layout = new ClusterLayout(spec, declaredLayout, clusterId, files, security);
        this.nodes = new ClusterNodes(
                existing == null ? layout::voterIds : existing::voterIds,
                wanted -> {
                    requireOpen();
                    return currentView(wanted);
                },
                spec.startTimeout(),
                control::isCut);
        control.watchHalts(nodes);
        this.users = new UserChanges(nodes, security, layout.clientListeners().scramHashes());
        this.faultLog = new FaultLog(control::wallTimeMs);
        this.settling = new Settling(nodes, control, faultLog::warn);
        this.membership = new ClusterMembership(nodes, layout, control, faultLog);
        this.restarts = new NodeRestarts(nodes, layout, control, this::failover, faultLog);
        this.topics = new ClusterTopics(random, nodes, existing != null);
        this.election = new LeaderElection(nodes);
        this.healing = new ClusterHealing(
                nodes,
                control,
                this::failover,
                new SessionRenewal(nodes, control, faultLog, this::controllerConfig),
                faultLog::warn,
                addressFaults);
        this.metrics = new MetricReader(nodes);
        this.metricsEndpoint = new PrometheusEndpoint(metrics::all);
    }

    private static String newClusterId(ClusterSpec spec, DeclaredLayout layout, SplittableRandom random) {
        String asked = layout.clusterId();
        if (spec.source() == null) {
            return asked == null ? Uuid.random(random).toString() : asked;
        }
        String saved = new ClusterFolder(spec.source()).clusterId();
        if (asked != null && !asked.equals(saved)) {
            throw new IllegalArgumentException("Config cluster.id is [" + asked + "], but the data in [" + spec.source()
                    + "] belongs to cluster [" + saved + "]; remove the config");
        }
        return saved;
    }

    /** Starts a cluster. If that fails, nothing of it is left. */
    public static RunningCluster start(ClusterSpec spec, NodeRunner backend) {
        MissingLibraries.ofProject().warnOfLostLog();
        RunningCluster cluster = new RunningCluster(spec, backend);
        try {
            cluster.bringUp();
            cluster.control.journal().errors().open();
            return cluster;
        } catch (RuntimeException | Error e) {
            try {
                cluster.close(() -> {});
            } catch (RuntimeException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }

    private void bringUp() {
        security.warnOfMissingLibraries();
        if (BooleanSetting.isTrue(spec.config().get(TieringConfigs.ENABLE))
                && !spec.config().containsKey(PluginConfigs.REMOTE_STORE)) {
            // Apache Kafka has no default store.
            control.require(Capability.TIERED_STORAGE);
        }
        if (spec.source() != null) {
            ClusterFolder source = new ClusterFolder(spec.source());
            layout.requireFitting(source);
            source.copyTo(layout.folders(), files);
            source.timeMs().ifPresent(timeMs -> control.clock().set(timeMs));
        }
        nodes.add(
                existing == null
                        ? layout.createNodes(control)
                        : new ExistingNodes(existing, spec, control, files).create());
        ClusterStart start = ClusterStart.begin(nodes.all());
        users.prepare();
        start.await(timeoutMs(), () -> Readiness.missing(view(), nodes.brokerIds(), List.of()));
        nodes.all().forEach(node -> node.serving(faultLog));
        createAccess();
        if (!spec.groupConfigs().isEmpty()) {
            GroupConfigs.set(nodes, spec.groupConfigs());
        }
        declared = topics.named(spec.topics());
        requireNew(declared);
        topics.create(declared.stream().filter(topic -> !takeOver(topic)).toList(), timeoutMs());
        MetadataReport metadata = Objects.requireNonNull(nodes.viewOfMetadata().metadata());
        firstConfigs = metadata.configs();
        if (existing == null) {
            firstFeatures = FeatureLevels.of(nodes);
        }
        if (spec.source() != null) {
            Collection<String> all = metadata.topics().keySet();
            Readiness.await(nodes, nodes.brokerIds(), all, timeoutMs());
        }
    }

    /** Refuses declared topics that exist in a cluster that others use too. */
    private void requireNew(List<TopicSpec> wanted) {
        List<String> present = existing == null
                ? List.of()
                : known(wanted.stream()
                        .map(topic -> Objects.requireNonNull(topic.name()))
                        .toList());
        if (!present.isEmpty()) {
            throw new ClusterException("The topics " + present + " already exist in the running cluster at "
                    + nodes.bootstrapServers() + ", and a test may not change them: delete them if they are left from a"
                    + " killed test, or declare topics with other names");
        }
    }

    /** Returns those of the topics that any broker knows. */
    private List<String> known(List<String> names) {
        Collection<NodeReport> reports =
                currentView(new TakeSnapshot()).snapshots().values();
        return names.stream()
                .filter(name ->
                        reports.stream().anyMatch(report -> report.metadata().topic(name) != null))
                .toList();
    }

    /** Creates the declared users and ACLs. */
    private void createAccess() {
        users.restore();
        if (!spec.acls().isEmpty()) {
            aclChanges()
                    .create(spec.acls().stream()
                            .flatMap(acl -> acl.acls().stream())
                            .toList());
        }
    }

    public ClusterSecurity security() {
        return security;
    }

    public UserChanges userChanges() {
        requireManaged();
        return users;
    }

    public AclChanges aclChanges() {
        requireManaged();
        return new AclChanges(nodes);
    }

    /** @throws IllegalStateException if clients do not use TLS */
    public CertificateChanges certificateChanges() {
        requireOpen();
        if (!security.security().isEncrypted()) {
            throw new IllegalStateException("A cluster with security " + security.security()
                    + " has no certificates; start it with Security.TLS or another constant that ends with TLS");
        }
        return new CertificateChanges(nodes, layout.clientListeners().encrypted());
    }

    public QuotaChanges quotaChanges() {
        requireOpen();
        return new QuotaChanges(nodes);
    }

    /** Returns true if a declared topic already exists in the data that the cluster started with. */
    private boolean takeOver(TopicSpec topic) {
        return spec.source() != null && nodes.viewOfMetadata().hasTopic(Objects.requireNonNull(topic.name()));
    }

    /** Returns the current state of all nodes. */
    public ClusterView view() {
        return nodes.view();
    }

    private ClusterView currentView(TakeSnapshot wanted) {
        return ClusterView.of(nodes.all(), wanted, controllerConfig(), spec.seed());
    }

    /** Returns the static configs of the controllers, which a restart may have changed. */
    private Map<String, String> controllerConfig() {
        return layout.configs().typicalOf(layout.voterIds());
    }

    /** Returns the static configs of the brokers, with a release that supports all features that the cluster has had. */
    public Map<String, String> configForAnyInstant() {
        SortedMap<String, String> now = layout.configs().typicalOf(nodes.brokerIds());
        boolean isDowngraded = StaticConfigs.release(now).compareTo(StaticConfigs.release(spec.config())) < 0;
        return isDowngraded ? spec.config() : now;
    }

    public String clusterId() {
        return clusterId;
    }

    /** Returns the settings with which clients connect as a user. */
    public Map<String, String> clientConfig(String user) {
        Map<String, String> config =
                existing == null ? security.clientConfig(user) : new LinkedHashMap<>(existing.clientConfig());
        config.put("bootstrap.servers", nodes.bootstrapServers());
        return config;
    }

    /** Lets the settings of clients name files from now on. Returns false if the fixture has not issued the brokers' certificates. */
    public boolean useStoreFiles() {
        boolean isIssuer = existing == null
                && security.security().isEncrypted()
                && spec.config().keySet().stream().noneMatch(name -> name.endsWith("ssl.keystore.location"));
        if (isIssuer && !security.clientConfig(security.defaultUser()).containsKey("ssl.truststore.password")) {
            writeStores("PKCS12");
        }
        return isIssuer;
    }

    private void writeStores(String type) {
        security.writeStores(type, files.root().resolve("stores"));
    }

    /** Returns the settings with which clients connect as a user, to a listener with this security. */
    public Map<String, String> clientConfig(String user, Security way) {
        requireManaged();
        // A test may want a client of a mechanism that a restart has removed, or has added to only some brokers.
        ClientListeners listeners = Stream.concat(
                        Stream.of(spec.config()), nodes.brokerIds().stream().map(layout.configs()::of))
                .map(layout::clientListeners)
                .filter(some -> some.has(way))
                .findFirst()
                .orElseGet(layout::clientListeners);
        String listener = listeners.with(way);
        Map<String, String> config = security.clientConfig(user, way);
        listeners.scramHashes().stream()
                .filter(hash -> hash.mechanism().equals(way.mechanism()))
                .forEach(users::addMechanism);
        config.put("bootstrap.servers", nodes.bootstrapServers(listener));
        return config;
    }

    /** Returns the settings of clients that have all rights. In a cluster that already ran, these are those of all. */
    public Map<String, String> adminConfig() {
        return existing == null ? nodes.adminConfig() : clientConfig("");
    }

    public ClusterSpec spec() {
        return spec;
    }

    public ClusterControl control() {
        return control;
    }

    public ClusterNodes nodes() {
        return nodes;
    }

    /** Returns the part that adds and removes nodes. */
    public ClusterMembership membership() {
        requireManaged();
        return membership;
    }

    /** Returns the part that restarts nodes with other configs. */
    public NodeRestarts restarts() {
        requireOpen();
        control.require(Capability.RESTART);
        return restarts;
    }

    public Zones zones() {
        requireManaged();
        return new Zones(nodes, layout, control, failover());
    }

    public AddressFaults addressFaults() {
        requireManaged();
        return Objects.requireNonNull(addressFaults.updateAndGet(
                present -> present == null ? new AddressFaults(this, layout, restarts) : present));
    }

    /** Returns the static configs of a node that are not the declared ones. */
    public SortedMap<String, String> changedConfigs(Node node) {
        return layout.configs().changesIn(layout.configs().of(node.id()));
    }

    /** Returns what makes the session of a broker last as long as in Kafka; null if the fixture has not shortened it, or if it is over. */
    public @Nullable SessionKeeper sessionKeeperFor(Node broker) {
        control.require(Capability.KILL);
        String name = BrokerConfigs.BROKER_SESSION_TIMEOUT_MS;
        String shortMs = spec.config().get(name);
        if (shortMs == null
                || spec.declaredConfigs().contains(name)
                || !shortMs.equals(controllerConfig().get(name))) {
            return null;
        }
        MetadataReport metadata = currentView(new TakeSnapshot()).metadata();
        return metadata == null || !metadata.isActive(broker.id())
                ? null
                : new SessionKeeper(
                        nodes,
                        broker.id(),
                        Objects.requireNonNull(metadata.brokerEpochs().get(broker.id())),
                        KAFKA_SESSION.minusMillis(Long.parseLong(shortMs)));
    }

    public LeaderElection election() {
        return election;
    }

    public Failover failover() {
        return new Failover(nodes, control, controllerConfig(), faultLog::warn);
    }

    public ClusterHealing healing() {
        return healing;
    }

    public Settling settling() {
        return settling;
    }

    /** Returns the lock that keeps the looks of assertions, which read, apart from the incidents of a suite, which write. */
    public ReadWriteLock calm() {
        return calm;
    }

    public FaultLog faultLog() {
        return faultLog;
    }

    /** Returns the metrics, if the backend can read them. */
    public MetricReader metrics() {
        requireOpen();
        control.require(Capability.METRICS);
        return metrics;
    }

    /** Returns the endpoint for Prometheus, which serves only when it is started. */
    public PrometheusEndpoint metricsEndpoint() {
        requireOpen();
        control.require(Capability.METRICS);
        return metricsEndpoint;
    }

    /** Returns the folder that contains the folders of the nodes. */
    public Path directory() {
        return files.root();
    }

    /** Creates a topic and returns its name. */
    public String createTopic(TopicSpec topic) {
        requireOpen();
        ClusterSpec.check(topic, nodes.brokerIds(), controllerConfig());
        return topics.create(List.of(topic), timeoutMs()).getFirst();
    }

    /** Returns true if a topic may belong to other users: the cluster already ran, and the fixture has not created the topic. */
    public boolean mayBeOfOthers(String topicId) {
        return existing != null && !topics.hasCreated(topicId);
    }

    /** Ends all faults. On return every node runs, and every broker sees all others unfenced. */
    public void heal() {
        requireOpen();
        healing.healAll();
        faultLog.add(Action.HEAL, "cluster", "healed", "The cluster was healed.");
    }

    /**
     * Returns the cluster to the state after its start.
     *
     * @param clients are closed first
     */
    public void reset(Runnable clients) {
        requireOpen();
        if (spec.source() != null) {
            throw new IllegalStateException(this + " was started from the data in [" + spec.source()
                    + "], which a reset would delete; start a new cluster from it instead");
        }
        isResetting = true;
        try {
            clients.run();
            healing.healAll();
            if (existing == null) {
                restore();
            } else {
                deleteTopics();
            }
            topics.create(declared, timeoutMs());
        } finally {
            isResetting = false;
        }
        faultLog.add(Action.RESET, "cluster", "reset", "The cluster was reset.");
    }

    public boolean isResetting() {
        return isResetting;
    }

    /** Deletes the topics of the test from a cluster that others use too, so that the next test can declare them. */
    private void deleteTopics() {
        List<String> deleted = topics.deleteCreated();
        Readiness.awaitNothing(nodes, () -> known(deleted), "The topics of the test are not deleted", timeoutMs());
    }

    /** Removes everything that was added to the cluster, and adds what was removed, except for the declared topics. */
    private void restore() {
        Readiness.awaitNewestMetadata(nodes);
        restarts.deleteAddedAcls(() -> aclChanges().deleteAll());
        List<String> refusals = firstFeatures.restore(nodes);
        if (restarts.restore()) {
            // Levels are lowered before a node returns to an earlier release, and raised after it returns to a later
            // one.
            refusals = firstFeatures.restore(nodes);
        }
        new ClusterReset(nodes, membership).run(firstConfigs);
        Uninterrupted.run(membership::restore);
        security.healTokenServer();
        users.deleteUndeclared();
        if (spec.hasAuthorizer()) {
            aclChanges().deleteAll();
        }
        createAccess();
        Readiness.awaitNewestMetadata(nodes);
        control.journal().forgetHistories();
        faultLog.beginAfter(
                Objects.requireNonNull(nodes.viewOfMetadata().metadata()).lastOffset());
        refusals.forEach(refusal -> faultLog.warn("cluster", refusal));
    }

    /** Copies the data of all nodes into an empty folder, and pauses the nodes meanwhile. */
    public void saveTo(Path folder) {
        requireOpen();
        List<ReplicaSnapshot> replicas = view().snapshots().values().stream()
                .flatMap(node -> node.partitions().values().stream())
                .toList();
        nodes.whilePaused(() -> new ClusterFolder(folder).copyFrom(updateDataFolders(), replicas));
    }

    /** Returns the folders of the nodes and of the remote store, with their current content on this machine. */
    private List<Path> updateDataFolders() {
        return Stream.concat(
                        nodes.all().stream().map(Node::directory),
                        Stream.of(directory().resolve(TieringConfigs.DEFAULT_FOLDER)))
                .map(control::upToDate)
                .toList();
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** Throws an exception if the cluster is closed, or if the backend only lets a test look at it. */
    public void requireManaged() {
        requireOpen();
        control.require(Capability.MANAGE);
    }

    /** Throws an {@link IllegalStateException} if the cluster is closed. */
    public void requireOpen() {
        if (closed.get()) {
            throw new IllegalStateException("Cluster " + clusterId + " is closed");
        }
    }

    /**
     * Stops the nodes and deletes their files, unless they are to be kept. Calling it again has no effect.
     *
     * @param clients are closed first
     */
    public void close(AutoCloseable clients) {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        control.journal().errors().close();
        Closing closing = new Closing();
        closing.run(clients);
        closing.run(metricsEndpoint);
        AddressFaults ofAddresses = addressFaults.get();
        if (ofAddresses != null) {
            closing.run(ofAddresses);
        }
        if (existing != null && !nodes.all().isEmpty()) {
            closing.run(this::deleteTopics);
        }
        if (spec.keepFiles()) {
            nodes.votersLast().forEach(node -> closing.run(() -> node.close(true)));
            closing.run(this::updateDataFolders);
        } else {
            ClusterShutdown.of(nodes.all(), closing);
        }
        closing.run(control::release);
        closing.run(security);
        closing.run(layout);
        closing.run(files);
        closing.rethrow("close " + this);
    }

    private long timeoutMs() {
        return spec.startTimeout().toMillis();
    }

    /** Returns the cluster's id and its address for clients. */
    @Override
    public String toString() {
        return "Cluster " + clusterId + " at " + nodes.bootstrapServers();
    }
}
