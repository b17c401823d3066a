package io.tidemark.internal.nodes.node;

import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.ClusterState;
import io.tidemark.state.NodeState;
import io.tidemark.state.NodeStatus;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A view of the cluster, composed of snapshots that the nodes take at different moments. The newest metadata of any node is taken as the
 * decisions of the controller. A view that was taken of some partitions refuses to tell the state of others. Immutable.
 */
public final class ClusterView {
    private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
    private static final long ANSWER_TIMEOUT_MS = 5_000;

    private final TakeSnapshot wanted;
    private final SortedMap<Integer, NodeState> states;
    private final SortedMap<Integer, NodeReport> snapshots;
    /** Why nodes could not answer, by id. */
    private final SortedMap<Integer, String> failures;

    private final Map<String, String> brokerConfig;
    private final long seed;
    private final @Nullable MetadataReport metadata;
    /** The partitions of the topics that were asked for so far. */
    private final Map<String, List<PartitionState>> byTopic = new ConcurrentHashMap<>();

    private final Map<String, PartitionState> byName = new ConcurrentHashMap<>();

    private ClusterView(
            TakeSnapshot wanted,
            SortedMap<Integer, NodeState> states,
            SortedMap<Integer, NodeReport> snapshots,
            SortedMap<Integer, String> failures,
            Map<String, String> brokerConfig,
            long seed) {
        this.wanted = wanted;
        this.states = states;
        this.snapshots = snapshots;
        this.failures = failures;
        this.brokerConfig = brokerConfig;
        this.seed = seed;
        this.metadata = newestMetadata(snapshots.values());
    }

    /** Returns a view of all partitions. */
    public static ClusterView of(Collection<Node> nodes, Map<String, String> brokerConfig, long seed) {
        return of(nodes, new TakeSnapshot(), brokerConfig, seed);
    }

    /** Requests a snapshot from all nodes in parallel and waits for those that can answer. */
    public static ClusterView of(
            Collection<Node> nodes, TakeSnapshot wanted, Map<String, String> brokerConfig, long seed) {
        Map<Node, CompletableFuture<NodeReport>> asked = new LinkedHashMap<>();
        SortedMap<Integer, NodeState> states = new TreeMap<>();
        for (Node node : nodes) {
            states.put(node.id(), node.state());
            CompletableFuture<NodeReport> answer = node.beginSnapshot(wanted);
            if (answer != null) {
                asked.put(node, answer);
            }
        }
        SortedMap<Integer, NodeReport> snapshots = new TreeMap<>();
        SortedMap<Integer, String> failures = new TreeMap<>();
        asked.forEach((node, answer) -> {
            NodeReport snapshot = answerOf(node, answer, failures);
            if (snapshot != null) {
                snapshots.put(node.id(), snapshot);
            }
        });
        return new ClusterView(wanted, states, snapshots, failures, brokerConfig, seed);
    }

    private static @Nullable NodeReport answerOf(
            Node node, CompletableFuture<NodeReport> answer, Map<Integer, String> failures) {
        // A node that another thread has paused after the request will not answer.
        Wait.upTo(ANSWER_TIMEOUT_MS, "the state of a node").untilDone(answer, () -> node.state() == NodeState.PAUSED);
        try {
            return answer.isDone() ? answer.join() : null;
        } catch (CompletionException e) {
            // Usually the node was killed after the request.
            failures.put(node.id(), String.valueOf(e.getCause()));
            return null;
        }
    }

    /** Returns the state of each node, by id. */
    public SortedMap<Integer, NodeState> states() {
        return states;
    }

    /** Returns the snapshots of the nodes that answered, by id. */
    public SortedMap<Integer, NodeReport> snapshots() {
        return snapshots;
    }

    /** Returns the configs given for all brokers. */
    public Map<String, String> brokerConfig() {
        return brokerConfig;
    }

    /** Describes a node that did not answer, for the message of an error. */
    public String unanswered(int nodeId) {
        NodeState state = states.get(nodeId);
        String failure = state == NodeState.RUNNING ? failures.get(nodeId) : null;
        return "does not answer; it is " + state + (failure == null ? "" : " and has failed with " + failure);
    }

    /** Returns the newest metadata, or null if no node answered with any. A node that starts without a quorum has none. */
    @Nullable
    public MetadataReport metadata() {
        return metadata;
    }

    private static @Nullable MetadataReport newestMetadata(Collection<NodeReport> snapshots) {
        MetadataReport newest = null;
        for (NodeReport snapshot : snapshots) {
            if (newest == null || snapshot.metadata().lastOffset() > newest.lastOffset()) {
                newest = snapshot.metadata();
            }
        }
        return newest == null || (newest.lastOffset() < 0 && newest.brokers().isEmpty()) ? null : newest;
    }

    /**
     * Returns the active controller. If several nodes consider themselves active, the one with the highest epoch
     * counts.
     */
    public OptionalInt activeController() {
        NodeReport newest = null;
        for (NodeReport snapshot : snapshots.values()) {
            if (snapshot.controllerEpoch() >= 0
                    && (newest == null || snapshot.controllerEpoch() > newest.controllerEpoch())) {
                newest = snapshot;
            }
        }
        return newest == null ? OptionalInt.empty() : OptionalInt.of(newest.nodeId());
    }

    public boolean hasTopic(String topic) {
        return metadata != null && metadata.topic(topic) != null;
    }

    public PartitionState partition(String topic, int partition) {
        Topic image = requiredMetadata().topic(topic);
        if (image == null) {
            throw new IllegalArgumentException(
                    "Topic [" + topic + "] does not exist. " + new KnownNames("topics", topics()).insteadOf(topic));
        }
        PartitionState state = partitionOrNull(topic, partition);
        if (state == null) {
            throw new IllegalArgumentException("Topic " + topic + " has no partition [" + partition + "]; it has 0 to "
                    + (image.partitions().size() - 1));
        }
        return state;
    }

    /** Returns the partition, or null if it does not exist. */
    @Nullable
    public PartitionState partitionOrNull(String topic, int partition) {
        Topic image = requiredMetadata().topic(topic);
        Partition registration = image == null ? null : image.partition(partition);
        if (image == null || registration == null) {
            return null;
        }
        return states(image, Map.of(partition, registration)).getFirst();
    }

    /** Returns the partition with a name such as {@code orders-0}; null if there is none, or no node answered. */
    public @Nullable PartitionState partitionNamed(String name) {
        PartitionState partition = byName.get(name);
        if (partition == null) {
            partition = find(name);
            if (partition != null) {
                byName.put(name, partition);
            }
        }
        return partition;
    }

    private @Nullable PartitionState find(String name) {
        int dash = name.lastIndexOf('-');
        if (metadata == null || dash < 0) {
            return null;
        }
        try {
            String topic = name.substring(0, dash);
            int number = Integer.parseInt(name, dash + 1, name.length(), 10);
            // A caller with names usually wants most partitions of their topics.
            List<PartitionState> all = wanted.partition() < 0 ? partitionsOf(topic) : List.of();
            return number < all.size() && all.get(number).partition() == number
                    ? all.get(number)
                    : partitionOrNull(topic, number);
        } catch (NumberFormatException e) {
            // The tasks of a streams group have other names.
            return null;
        }
    }

    /** Returns the partitions of a topic in order; empty if it does not exist, or no node answered. */
    public List<PartitionState> partitionsOf(String topic) {
        Topic image = metadata == null ? null : metadata.topic(topic);
        return image == null ? List.of() : byTopic.computeIfAbsent(topic, name -> states(image, image.partitions()));
    }

    /** Returns the names of all topics, including internal ones. */
    public SortedSet<String> allTopics() {
        return metadata == null
                ? new TreeSet<>()
                : new TreeSet<>(metadata.topics().keySet());
    }

    /** Returns the names of all topics except internal ones, in alphabetical order. */
    public List<String> topics() {
        return requiredMetadata().topics().keySet().stream()
                .filter(name -> !InternalTopics.contains(name) && !name.equals(InternalTopics.REMOTE_LOG_METADATA))
                .sorted()
                .toList();
    }

    /** Returns true if the newest metadata is newer than the given offset and does not contain the topic. */
    public boolean isDeletedSince(long metadataOffset, String topic) {
        return metadata != null && metadata.lastOffset() > metadataOffset && metadata.topic(topic) == null;
    }

    public List<PartitionState> partitions() {
        return partitionsOf(allTopics());
    }

    /** Returns the partitions of those of the topics that exist, sorted by topic name. */
    public List<PartitionState> partitionsOf(Collection<String> topics) {
        List<PartitionState> all = new ArrayList<>();
        for (String topic : new TreeSet<>(topics)) {
            all.addAll(partitionsOf(topic));
        }
        return all;
    }

    /** Returns the state of the whole cluster. */
    public ClusterState toState(String clusterId) {
        return new ClusterState(
                clusterId, states.keySet().stream().map(this::node).toList(), activeController(), partitions(), seed);
    }

    /** Returns the state of a node. */
    public NodeStatus node(int nodeId) {
        if (wanted.topic() != null) {
            throw new IllegalStateException("The replicas of node " + nodeId + " are not in a view of " + wanted);
        }
        NodeState state = states.getOrDefault(nodeId, NodeState.STOPPED);
        NodeReport snapshot = snapshots.get(nodeId);
        if (snapshot == null) {
            return new NodeStatus(nodeId, state, OptionalLong.empty(), OptionalInt.empty(), List.of(), List.of());
        }
        return new NodeStatus(
                nodeId,
                state,
                OptionalLong.of(snapshot.metadata().lastOffset()),
                snapshot.controllerEpoch() < 0 ? OptionalInt.empty() : OptionalInt.of(snapshot.controllerEpoch()),
                partitionNames(snapshot, true),
                partitionNames(snapshot, false));
    }

    private static List<String> partitionNames(NodeReport snapshot, boolean leader) {
        return snapshot.partitions().values().stream()
                .filter(partition -> partition.isLeader() == leader)
                .map(ReplicaSnapshot::topicPartition)
                .sorted()
                .map(TopicPartition::toString)
                .toList();
    }

    /**
     * Returns true if the elected leader acts as such. For the internal topics it must also have loaded what it
     * coordinates, so that clients get an answer.
     */
    public boolean hasLeaderInOffice(String topic, int partition) {
        return hasLeaderInOffice(partition(topic, partition));
    }

    /** Returns {@link #hasLeaderInOffice(String, int)} for the state of a partition. */
    public static boolean hasLeaderInOffice(PartitionState state) {
        ReplicaState leader = state.highWatermark().isEmpty()
                ? null
                : state.replica(state.leader().orElseThrow());
        ReplicaSnapshot log = leader == null ? null : leader.log();
        return log != null && !log.loading();
    }

    private MetadataReport requiredMetadata() {
        if (metadata == null) {
            throw new IllegalStateException(
                    "No node of the cluster answers: " + states + "; restart or resume one of them");
        }
        return metadata;
    }

    private List<PartitionState> states(Topic topic, Map<Integer, Partition> registrations) {
        MetadataReport newest = requiredMetadata();
        String topicId = topic.id().toString();
        boolean isUnclean = BooleanSetting.isTrue(newest.configsOfTopic(topic.name())
                .getOrDefault(UNCLEAN_ELECTION, brokerConfig.getOrDefault(UNCLEAN_ELECTION, "false")));
        List<PartitionState> all = new ArrayList<>();
        for (Map.Entry<Integer, Partition> entry : registrations.entrySet()) {
            Partition registration = entry.getValue();
            all.add(new PartitionState(
                    topic.name(),
                    entry.getKey(),
                    topicId,
                    registration.hasLeader() ? OptionalInt.of(registration.leader()) : OptionalInt.empty(),
                    registration.leaderEpoch(),
                    registration.partitionEpoch(),
                    registration.isr(),
                    registration.elr(),
                    replicas(topic, entry.getKey(), registration),
                    isUnclean,
                    newest.lastOffset(),
                    seed));
        }
        return Collections.unmodifiableList(all);
    }

    private List<ReplicaState> replicas(Topic topic, int partition, Partition registration) {
        if (wanted.topic() != null
                && !(topic.name().equals(wanted.topic())
                        && (wanted.partition() < 0 || wanted.partition() == partition))) {
            throw new IllegalStateException(topic.name() + "-" + partition + " is not in a view of " + wanted);
        }
        List<ReplicaState> replicas = new ArrayList<>();
        for (int brokerId : registration.replicas()) {
            replicas.add(new ReplicaState(
                    brokerId,
                    states.getOrDefault(brokerId, NodeState.STOPPED),
                    log(topic, partition, snapshots.get(brokerId))));
        }
        return replicas;
    }

    private static @Nullable ReplicaSnapshot log(Topic topic, int partition, @Nullable NodeReport snapshot) {
        ReplicaSnapshot replica = snapshot == null ? null : snapshot.partition(topic.name(), partition);
        return replica == null || !replica.topicId().equals(topic.id()) ? null : replica;
    }
}
