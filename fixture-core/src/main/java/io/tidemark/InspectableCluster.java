package io.tidemark;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.errors.ClusterException;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.nodes.journal.ClusterJournal;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.observe.inspection.GroupInspection;
import io.tidemark.internal.observe.inspection.Selection;
import io.tidemark.internal.observe.inspection.Settling;
import io.tidemark.internal.observe.inspection.TransactionInspection;
import io.tidemark.internal.observe.quiet.QuietCheck;
import io.tidemark.internal.observe.timeline.ClusterTimeline;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.ClientConnections;
import io.tidemark.state.ClusterState;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaHistory;
import io.tidemark.state.TimelineEvent;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The methods of {@link Cluster} that read or await its state without changing it. Thread-safe.
 *
 * <pre>{@code
 * cluster.awaitNoUnderReplicated(Duration.ofSeconds(10));
 * System.out.println(cluster.describe());
 * }</pre>
 */
@ApiStatus.Stable
public abstract sealed class InspectableCluster permits Cluster {
    private final ClusterServices services = new ClusterServices(this);

    /** What other packages keep for as long as the cluster lives; see {@link ClusterInternals#attached}. */
    final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();

    InspectableCluster() {}

    /** Returns the services that run beside the cluster, such as a schema registry. */
    public ClusterServices services() {
        return services;
    }

    /**
     * Serves a {@linkplain ClusterPage live page} of this cluster, and prints its address on the standard error stream.
     * If there is a page already, this only returns its address. The page ends when the cluster is closed, and at a
     * {@link Cluster#reset()} unless it was declared with the cluster. A breakpoint must suspend only its own thread, or the page
     * is suspended too.
     *
     * <pre>{@code
     * URI address = cluster.openPage(); // http://127.0.0.1:41873/9f2c.../
     * }</pre>
     *
     * @throws IllegalStateException if the cluster is closed
     */
    public URI openPage() {
        synchronized (services) {
            return services.find(ClusterPage.class)
                    .orElseGet(() -> services.start(ClusterPage.spec()))
                    .address();
        }
    }

    /** Returns the first {@link ClusterService#serdeConfig} of the services that is not empty, if there is one. */
    public Map<String, String> serdeConfig(Class<?> type, String setting) {
        return services.all().stream()
                .map(service -> service.serdeConfig(type, setting))
                .filter(config -> !config.isEmpty())
                .findFirst()
                .orElse(Map.of());
    }

    /** Returns the folder of the cluster. It contains one folder for each node. */
    public Path directory() {
        return running().directory();
    }

    public boolean isClosed() {
        return running().isClosed();
    }

    public abstract String clusterId();

    /**
     * Returns the seed of the cluster's random choices. Pass it to {@link Cluster.Builder#seed(long)} to repeat them.
     */
    public abstract long seed();

    abstract Cluster self();

    abstract RunningCluster running();

    ClusterNodes members() {
        return running().nodes();
    }

    /** Returns the current state of all nodes. */
    ClusterView view() {
        return running().view();
    }

    Settling settling() {
        return running().settling();
    }

    /** Returns the log of what a test does to the cluster. */
    FaultLog faultLog() {
        return running().faultLog();
    }

    /** Returns its argument. If the nodes report their clients, the evidence now expects one of an application. */
    String handOut(String address) {
        if (running().control().capabilities().contains(Capability.REQUEST_FAULTS)) {
            faultLog().onAddressTaken();
        }
        return address;
    }

    ClusterJournal journal() {
        return running().control().journal();
    }

    /** Returns the time of the cluster's clock in milliseconds since 1970. */
    long wallTimeMs() {
        return running().control().wallTimeMs();
    }

    ClusterNode handleOf(Node node) {
        return new ClusterNode(node, running());
    }

    private List<ClusterNode> handlesOf(List<Node> nodes) {
        return nodes.stream().map(this::handleOf).toList();
    }

    /**
     * Verifies that the nodes can do something, as they run now. A long test that ends with a special operation calls this
     * first, so that it is refused at its beginning where it cannot end.
     *
     * <pre>{@code
     * cluster.require(Capability.ADVANCE_CLOCK); // the test is aborted on Apache Kafka
     * }</pre>
     *
     * @throws UnsupportedByBackendException if they cannot; the message names the capability
     */
    public void require(Capability capability) {
        running().control().require(capability);
    }

    /** Returns all nodes: the brokers, then the separate controllers. */
    public List<ClusterNode> nodes() {
        return handlesOf(members().all());
    }

    /** Returns all brokers in the order of their ids. */
    public List<ClusterNode> brokers() {
        return handlesOf(members().brokers());
    }

    /**
     * Returns the broker with the given id. The ids of brokers start at 1.
     *
     * @throws IllegalArgumentException if the broker does not exist
     */
    public ClusterNode broker(int id) {
        return handleOf(members().broker(id));
    }

    /**
     * Returns the broker or controller with the given id.
     *
     * @throws IllegalArgumentException if the node does not exist
     */
    public ClusterNode node(int id) {
        return handleOf(members().node(id));
    }

    /**
     * Returns the active controller. If an election is in progress, this waits for its result.
     *
     * <pre>{@code
     * chaos.kill(cluster.controller().id());
     * cluster.createTopic("orders", topic -> {});     // served by the controller that took over
     * }</pre>
     *
     * @throws ClusterException if no controller is elected within the start timeout, for example because a majority of
     *     the controllers is down
     */
    public ClusterNode controller() {
        return handleOf(members().controller());
    }

    /**
     * Returns the controllers that are voters of the metadata quorum, in the order of their ids: 1001 and up, or the
     * first brokers of a combined cluster.
     */
    public List<ClusterNode> controllers() {
        return handlesOf(members().controllers());
    }

    /**
     * Returns true if the brokers support an API and advertise it to clients.
     *
     * <pre>{@code
     * boolean shareGroups = cluster.serves(76);   // ShareGroupHeartbeat
     * }</pre>
     *
     * @param apiKey Kafka's number for the API
     * @throws IllegalStateException if no broker runs
     */
    public boolean serves(int apiKey) {
        return members().runningBroker().serves(apiKey);
    }

    /** Returns a handle for a transactional id. The id need not exist yet. */
    public TransactionHandle transaction(String transactionalId) {
        return new TransactionHandle(self(), transactionalId);
    }

    /**
     * Returns the names of all topics in alphabetical order, except internal ones such as {@code __consumer_offsets}.
     *
     * @throws IllegalStateException if no node answers
     */
    public List<String> topics() {
        return members().viewOfMetadata().topics();
    }

    /** Returns the ids of all groups that running brokers coordinate, in alphabetical order. */
    public List<String> groupIds() {
        settling().await(Selection.topic(InternalTopics.CONSUMER_OFFSETS));
        return GroupInspection.ids(members());
    }

    /** Returns all transactional ids that running brokers coordinate, in alphabetical order. */
    public List<String> transactionalIds() {
        settling().await(Selection.topic(InternalTopics.TRANSACTION_STATE));
        return TransactionInspection.ids(members());
    }

    /**
     * Returns the metrics of all nodes and consumer groups.
     *
     * <pre>{@code
     * chaos.kill(3);
     * assertThat(cluster.metrics())
     *         .eventually()
     *         .fires("kafka_server_replicamanager_underreplicatedpartitions > 0");
     * }</pre>
     */
    public ClusterMetrics metrics() {
        return new ClusterMetrics(self());
    }

    /** Returns a handle for a topic. The topic need not exist yet. */
    public TopicHandle topic(String name) {
        return new TopicHandle(self(), name);
    }

    /** Returns a handle for a partition. The partition need not exist yet. */
    public PartitionHandle partition(String topic, int partition) {
        return new PartitionHandle(self(), topic, partition);
    }

    /** Returns a handle for a consumer group. The group need not exist yet. */
    public GroupHandle group(String groupId) {
        return new GroupHandle(self(), groupId);
    }

    /**
     * Waits until every running node has applied the newest metadata that any node has now: topics, configs and ISRs.
     *
     * @return the offset in the metadata log that all nodes have reached
     * @throws ClusterException if a node has not done so in time; the message names it
     */
    public long awaitMetadata(Duration timeout) {
        MetadataReport newest = members().viewOfMetadata().metadata();
        long offset = newest == null ? -1 : newest.lastOffset();
        awaitMetadata(offset, timeout);
        return offset;
    }

    /**
     * Waits until every running node has applied the metadata log up to an offset or further.
     *
     * @throws ClusterException if a node has not done so in time; the message names it
     */
    public void awaitMetadata(long offset, Duration timeout) {
        Readiness.awaitMetadata(members(), offset, Deadline.capped(timeout).toMillis());
    }

    /**
     * Waits until the ISR of every partition contains all its replicas, including internal topics.
     * {@code assertThat(cluster).eventually().hasNoUnderReplicatedPartitions()} does the same, but throws an
     * {@link AssertionError}.
     *
     * @throws ClusterException if a partition is still under-replicated when the time is up; the message shows it
     */
    public void awaitNoUnderReplicated(Duration timeout) {
        Readiness.awaitNoUnderReplicated(
                members(),
                () -> view().toState(clusterId()),
                Deadline.capped(timeout).toMillis());
    }

    /**
     * Returns a sentence for everything that applications still have to do in the cluster; empty if it is quiet. See
     * {@code assertThat(cluster).isQuiet()}, which checks this and defines what counts.
     *
     * <pre>{@code
     * assertThat(cluster.unfinishedWork()).containsExactly(
     *         "group billing has not finished 1 record of orders-0; its members are [billing-1]");
     * }</pre>
     *
     * @throws UnsupportedByBackendException without {@link Capability#REQUEST_FAULTS}, which sees the requests of clients
     */
    public List<String> unfinishedWork() {
        return ClusterWork.openWork(self()).all();
    }

    QuietCheck quietCheck() {
        require(Capability.REQUEST_FAULTS);
        if (settling().await(Selection.all()).hasTopic(InternalTopics.TRANSACTION_STATE)) {
            settling().awaitTransactions();
        }
        return new QuietCheck(members(), ClusterWork.localClients(self()), () -> ClusterAccount.of(self()));
    }

    /** Returns the current state of the cluster: its nodes and all partitions. */
    public ClusterState snapshot() {
        return settling().await(Selection.all()).toState(clusterId());
    }

    /**
     * Waits until all brokers run and see each other unfenced, and every partition of every topic has its full ISR.
     *
     * @throws ClusterException if this does not happen in time; the message says what is missing
     */
    public void awaitHealthy(Duration timeout) {
        Readiness.await(
                members(),
                members().brokerIds(),
                members().viewOfMetadata().allTopics(),
                Deadline.capped(timeout).toMillis());
    }

    /**
     * Fails if a node has halted by itself, and not after a {@linkplain NodeDisk disk fault}. The waiting calls of the
     * fixture check this; a test can do so in a loop of its own.
     *
     * @throws ClusterException with the node's reason
     */
    public void requireNoHalt() {
        members().requireNoHalt();
    }

    /**
     * Returns the history of the cluster since its start or its last reset, in chronological order:
     * faults and other actions of the test, elections, ISR
     * changes, topics, registrations, configs, transactions, generations of groups and offset commits, client
     * connections, and log lines of the nodes.
     *
     * <p>Most of it is read from the cluster's files during this call. Events that retention or a metadata snapshot has
     * removed from these files are missing. Connections and log lines are recorded as they happen; the newest thousand
     * of each are kept. The result contains up to 10,000 faults, and 5,000 other events: the most frequent kinds lose
     * their oldest. A last event of the kind {@code WARNING} then says how many are missing.
     */
    public List<TimelineEvent> timeline() {
        return ClusterTimeline.of(members(), faultLog(), journal());
    }

    /**
     * Returns the log end offset, high watermark and last stable offset of every replica over time, except for internal
     * topics. Long histories have a lower resolution, to limit the memory. Empty if the backend does not support this.
     */
    public List<ReplicaHistory> replicaHistories() {
        return journal().histories();
    }

    /**
     * Returns the {@code client.id} of every client that has connected to a broker since the start, up to a thousand.
     * The ids of the fixture's own clients begin with {@code tidemark-}.
     */
    public SortedSet<String> connectedClients() {
        return journal().clients();
    }

    /**
     * Returns how many connections the clients with a {@code client.id} have open, and how many they have opened.
     *
     * <pre>{@code
     * long open = cluster.connectionsOf("producer-*").open();
     * }</pre>
     *
     * @param clientId an id, or the beginning of ids followed by {@code *}
     * @throws IllegalArgumentException if no such client has connected
     */
    public ClientConnections connectionsOf(String clientId) {
        require(Capability.REQUEST_FAULTS);
        List<Integer> living = nodes().stream()
                .filter(node -> node.state().isUp())
                .map(ClusterNode::id)
                .toList();
        return journal().connectionBook().of(clientId, living);
    }

    /**
     * Returns the metrics that the clients with a {@code client.id} have pushed to the brokers (KIP-714): by name, the
     * newest value of each, or for a counter the sum of all that was pushed. From kafka-clients 3.7 on, a client of the
     * application pushes the metrics for which there is a subscription, and pushes once more when it is closed. The
     * clients that Tidemark creates for a test push only with {@code enable.metrics.push=true}.
     *
     * <pre>{@code
     * double sent = cluster.clientMetrics("orders-app").get("org.apache.kafka.producer.record.send.total");
     * }</pre>
     *
     * @return empty if no such client has pushed metrics yet, or if the backend does not support this
     */
    public SortedMap<String, Double> clientMetrics(String clientId) {
        return journal().metrics(clientId);
    }

    /** Returns the current state of all partitions, including those of internal topics, sorted by topic name. */
    public List<PartitionState> partitions() {
        return settling().await(Selection.all()).partitions();
    }

    /** Returns {@link #partitions()} at once, without waiting for replication and transaction markers that are under way. */
    public List<PartitionState> partitionsNow() {
        return view().partitions();
    }

    /** Returns a text of several lines with the state of every node and every partition. */
    public String describe() {
        return describe(partition -> true);
    }

    String describe(Predicate<PartitionState> isShown) {
        ClusterView view = view();
        return "Cluster " + clusterId() + " (seed " + seed() + "), nodes " + view.states() + "\n"
                + view.partitions().stream()
                        .filter(isShown)
                        .map(PartitionState::toString)
                        .collect(Collectors.joining("\n"))
                + services.describe();
    }
}
