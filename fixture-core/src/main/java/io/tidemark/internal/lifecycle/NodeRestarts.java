package io.tidemark.internal.lifecycle;

import io.netty.buffer.ByteBuf;
import io.tidemark.backend.Capability;
import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.controller.ControllerFeatures;
import io.tidemark.broker.metadata.FeatureRange;
import io.tidemark.broker.protocol.MetadataRecordSerde;
import io.tidemark.broker.protocol.metadata.RegisterControllerRecord;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Failover;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.settings.ConfigChange;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Restarts nodes with other static configs, as an operator does. Whatever can be checked is checked before the first node
 * stops. Changes are made one at a time.
 */
public final class NodeRestarts {
    private static final Duration DOWNTIME_CHECK = Duration.ofMillis(50);

    private final ClusterNodes nodes;
    private final ClusterLayout layout;
    private final StaticConfigs configs;
    private final ClusterControl control;
    private final Supplier<Failover> failover;
    private final FaultLog faultLog;

    /** The last authorizer that a restart has turned on since the reset; empty if there was none. */
    private String addedAuthorizer = "";

    NodeRestarts(
            ClusterNodes nodes,
            ClusterLayout layout,
            ClusterControl control,
            Supplier<Failover> failover,
            FaultLog faultLog) {
        this.nodes = nodes;
        this.layout = layout;
        this.configs = layout.configs();
        this.control = control;
        this.failover = failover;
        this.faultLog = faultLog;
    }

    /** Stops a node if it runs, and starts it with some configs changed. */
    public synchronized void restart(Node node, Map<String, String> changes) {
        if (nodes.all().stream().noneMatch(node::equals)) {
            throw new IllegalStateException("Cannot restart " + node + ": it was removed from the cluster");
        }
        restartAs(node, checked(node, changes), Duration.ZERO);
    }

    /** Restarts all nodes with some configs changed, each when the cluster has recovered from the one before. */
    public synchronized void roll(Map<String, String> changes, Duration downtime) {
        roll(nodes.all(), changes, downtime);
    }

    /** Restarts the brokers like {@link #roll(Map, Duration)}, with the configs that they have. Separate controllers keep running. */
    public synchronized void rollBrokers(Duration downtime) {
        roll(nodes.brokers(), Map.of(), downtime);
    }

    private void roll(List<Node> rolled, Map<String, String> changes, Duration downtime) {
        if (downtime == null || downtime.isNegative()) {
            throw new IllegalArgumentException(
                    "The downtime of a rolling restart is [" + downtime + "]; expected zero or more");
        }
        Map<Node, SortedMap<String, String>> planned = new HashMap<>();
        for (Node node : rolled) {
            if (node.state() != NodeState.RUNNING) {
                throw new IllegalStateException("Cannot begin a rolling restart: " + node + " is [" + node.state()
                        + "]; heal the cluster first");
            }
            planned.put(node, checked(node, changes));
        }
        awaitWhole("The rolling restart cannot begin: the cluster is not in sync");
        for (Node node :
                inOrder(nodes.all().stream().filter(planned::containsKey).toList())) {
            restartAs(node, Objects.requireNonNull(planned.get(node)), downtime);
            awaitWhole("The rolling restart ends with " + node + ": the cluster is not in sync again");
        }
    }

    /**
     * Restarts the nodes whose configs were changed with the declared ones. Returns false if there are none.
     *
     * @throws ClusterException if the declared release does not support the finalized features
     */
    synchronized boolean restore() {
        List<Node> changed = nodes.all().stream()
                .filter(node -> !configs.of(node.id()).equals(configs.declared()))
                .toList();
        for (Node node : changed) {
            unsupportedFeature(node, configs.declared()).ifPresent(reason -> {
                throw new ClusterException("The cluster cannot be reset: " + reason + "; start a new cluster");
            });
        }
        for (Node node : inOrder(changed)) {
            restartAs(node, configs.declared(), Duration.ZERO);
            awaitWhole("The cluster cannot be reset: since the restart of " + node + ", it is not in sync");
        }
        return !changed.isEmpty();
    }

    /** Deletes the ACLs of an authorizer that a restart has added. They outlast it, and only nodes that have it can delete them. */
    synchronized void deleteAddedAcls(Runnable deletion) {
        if (addedAuthorizer.isEmpty()) {
            return;
        }
        for (Node node : inOrder(nodes.all())) {
            if (StaticConfigs.authorizer(configs.of(node.id())).isEmpty()) {
                restart(node, Map.of(BrokerConfigs.AUTHORIZER_CLASS_NAME, addedAuthorizer));
                awaitWhole("The cluster cannot be reset: since the restart of " + node + ", it is not in sync");
            }
        }
        deletion.run();
        addedAuthorizer = "";
    }

    /** Separate controllers come before brokers, and the active one is the last of its kind, so that it changes only once. */
    private List<Node> inOrder(List<Node> some) {
        if (some.isEmpty()) {
            return some;
        }
        Node active = nodes.controller();
        return some.stream()
                .sorted(Comparator.comparing(Node::isBroker).thenComparing(active::equals))
                .toList();
    }

    /** Returns the configs of a node with the changes, if it can start with them. */
    private SortedMap<String, String> checked(Node node, Map<String, String> changes) {
        SortedMap<String, String> before = configs.of(node.id());
        SortedMap<String, String> after = ConfigChange.apply(before, changes);
        requireFittingAuthorizer(node, after, changes);
        if (!StaticConfigs.release(after).equals(StaticConfigs.release(before))) {
            control.require(Capability.CHANGE_RELEASE);
        }
        unsupportedFeature(node, after).ifPresent(reason -> {
            throw new IllegalArgumentException("Cannot restart " + node + ": " + reason
                    + ". Kafka refuses such a node too; lower the feature with Admin.updateFeatures first, if it can be"
                    + " lowered");
        });
        NodeSpec spec = layout.specOf(node.id(), after);
        for (String name : changes.keySet()) {
            String wanted = after.get(name);
            // The fixture only adds the nodes to the super users.
            if (wanted != null
                    && !name.equals(BrokerConfigs.SUPER_USERS)
                    && !wanted.equals(spec.properties().get(name))) {
                throw new IllegalArgumentException(
                        "Config [" + name + "] of " + node + " cannot change: the fixture sets it; leave it out");
            }
        }
        try {
            BrokerConfig.of(spec.properties(), BrokerConfig.UnknownNames.REJECT);
        } catch (InvalidConfigException e) {
            throw new IllegalArgumentException("Cannot restart " + node + ": " + e.getMessage(), e);
        }
        control.check(spec);
        return after;
    }

    private void requireFittingAuthorizer(Node node, Map<String, String> after, Map<String, String> changes) {
        if (changes.containsKey(BrokerConfigs.AUTHORIZER_CLASS_NAME)
                && !StaticConfigs.authorizer(configs.declared()).isEmpty()) {
            throw new IllegalArgumentException(
                    "Config [" + BrokerConfigs.AUTHORIZER_CLASS_NAME + "] cannot change with a restart:"
                            + " the cluster is declared with an authorizer; declare it without one, and let a restart turn it on");
        }
        List<String> anonymous =
                configs.addsAuthorizer(after) ? layout.clientListeners(after).anonymous() : List.of();
        if (!anonymous.isEmpty()) {
            throw new IllegalArgumentException(
                    "Cannot restart " + node + " with an authorizer: the clients of the listeners " + anonymous
                            + " do not log in, so it could not tell them from nodes. Give all listeners a security with users,"
                            + " or declare the cluster with an authorizer");
        }
    }

    /** Describes a finalized feature that a node would not support with these configs. */
    private Optional<String> unsupportedFeature(Node node, Map<String, String> config) {
        SortedMap<String, FeatureRange> supported = supported(config);
        boolean losesLevels = supported(configs.of(node.id())).entrySet().stream()
                .anyMatch(now -> !supported
                        .getOrDefault(now.getKey(), FeatureRange.NONE)
                        .contains(now.getValue().max()));
        if (!losesLevels) {
            return Optional.empty();
        }
        Readiness.awaitNewestMetadata(nodes);
        return FeatureLevels.of(anyJoinedNode(node).apiVersions())
                .beyond(supported)
                .map(levels -> "release " + StaticConfigs.release(config) + " " + levels);
    }

    private Node anyJoinedNode(Node restarted) {
        return nodes.all().stream()
                .filter(node -> node.state() == NodeState.RUNNING && !node.isJoining())
                .min(Comparator.comparing(node -> !nodes.connectivity().isConnected(node)))
                .orElseThrow(() -> new IllegalStateException("Cannot downgrade " + restarted
                        + ": no node runs that knows the finalized features; restart one as it was first"));
    }

    private static SortedMap<String, FeatureRange> supported(Map<String, String> config) {
        return ControllerFeatures.supported(ReleaseConfigs.of(config).broker().parse(config));
    }

    private void restartAs(Node node, SortedMap<String, String> config, Duration downtime) {
        SortedMap<String, String> before = configs.of(node.id());
        config.forEach((name, value) -> faultLog.secrets().addAll(SecretRule.secretsIn(name, value)));
        BackendNode formerRun = node.current();
        // Set first, so that they also apply if a heal in another thread restarts the stopped node.
        configs.set(node.id(), config);
        try {
            if (node.state().isUp()) {
                node.stop();
                failover.get().afterStop(node);
                stayDown(node, downtime);
            }
            recordChanges(node, before, config);
            nodes.restart(node, node.isBroker() ? nodes::requireNoHaltOfQuorum : () -> {});
        } catch (RuntimeException e) {
            if (!node.state().isUp() || formerRun.equals(node.current())) {
                // Otherwise no heal could start the node either.
                configs.set(node.id(), before);
            }
            throw e;
        }
        if (configs.addsAuthorizer(config)) {
            addedAuthorizer = StaticConfigs.authorizer(config);
        }
        if (!supported(config).equals(supported(before))) {
            awaitRegistrationAsController(node, supported(config));
        }
    }

    /** Ends early if another thread heals the node. The view throws if the cluster is closed. */
    private void stayDown(Node node, Duration downtime) {
        if (!downtime.isZero()) {
            Wait.upTo(downtime, "the end of the downtime of " + node)
                    .every(DOWNTIME_CHECK)
                    .failingOn(nodes::viewOfMetadata)
                    .until(() -> node.state().isUp());
        }
    }

    private void recordChanges(Node node, Map<String, String> before, Map<String, String> after) {
        SortedMap<String, String> changes = new TreeMap<>(after);
        changes.entrySet().removeAll(before.entrySet());
        Secrets known = new Secrets(faultLog.secrets());
        changes.replaceAll((name, value) -> SecretRule.hidesOfNode(name, value, known) ? SecretRule.HIDDEN : value);
        before.keySet().stream().filter(name -> !after.containsKey(name)).forEach(name -> changes.put(name, "default"));
        if (!changes.isEmpty()) {
            node.recordAction("gets the configs " + changes);
        }
    }

    /** A controller registers after its start. Until then, UpdateFeatures is decided by the levels of its former run. */
    private void awaitRegistrationAsController(Node node, SortedMap<String, FeatureRange> supported) {
        if ((node.isBroker() && !layout.isCombined(node.id()))
                || !nodes.connectivity().isConnected(node)) {
            return;
        }
        Readiness.awaitNothing(
                nodes,
                () -> {
                    Node active = nodes.controller();
                    Optional<Short> registered = registeredMetadataVersion(node.id(), active);
                    short wanted = supported
                            .getOrDefault(ControllerFeatures.METADATA_VERSION, FeatureRange.NONE)
                            .max();
                    return registered.filter(level -> level != wanted).stream()
                            .map(level -> "its registration still ends at metadata.version " + level)
                            .toList();
                },
                "The " + node + " has not registered its new features",
                nodes.timeoutMs());
    }

    /** Returns the highest level in the last registration of a controller; empty if controllers do not register yet. */
    private static Optional<Short> registeredMetadataVersion(int controllerId, Node active) {
        List<Short> levels = new ArrayList<>();
        ReplicaFiles.forEachIntactBatch(active.file(InternalTopics.CLUSTER_METADATA + "-0"), batch -> {
            if (batch.isControl()) {
                return;
            }
            for (LogRecord record : batch.records()) {
                ByteBuf value = record.value();
                if (value != null
                        && MetadataRecordSerde.read(value).message() instanceof RegisterControllerRecord registration
                        && registration.controllerId() == controllerId) {
                    registration.features().stream()
                            .filter(feature -> feature.name().equals(ControllerFeatures.METADATA_VERSION))
                            .forEach(feature -> levels.add(feature.maxSupportedVersion()));
                }
            }
        });
        return levels.stream().reduce((earlier, later) -> later);
    }

    /** Waits for an active controller, for all nodes to have its metadata, and for every replica to be in its ISR. */
    void awaitWhole(String failure) {
        Readiness.awaitNothing(
                nodes,
                () -> {
                    ClusterView view = nodes.view();
                    List<Integer> brokers = nodes.brokerIds();
                    // A replica that was given up with its broker never returns.
                    return view.activeController().isEmpty()
                            ? List.of("an active controller")
                            : Readiness.missing(
                                    view, brokers, view.allTopics(), (replica, leader) -> brokers.contains(replica));
                },
                failure,
                nodes.timeoutMs());
        Readiness.awaitNewestMetadata(nodes);
    }
}
