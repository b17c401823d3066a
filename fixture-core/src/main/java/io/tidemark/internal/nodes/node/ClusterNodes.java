package io.tidemark.internal.nodes.node;

import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.quorum.ControllerErrors;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.HaltCheck;
import io.tidemark.internal.nodes.node.RepeatedCall.Answer;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The current nodes of a cluster, and requests to them. Thread-safe. */
public final class ClusterNodes implements HaltCheck {
    private static final Comparator<Node> BROKERS_FIRST =
            Comparator.<Node, Boolean>comparing(node -> !node.isBroker()).thenComparing(Node::id);

    private final Supplier<List<Integer>> voterIds;
    private final Function<TakeSnapshot, ClusterView> look;
    private final Duration timeout;
    private final BiPredicate<Integer, Integer> isCut;
    private volatile List<Node> all = List.of();

    /**
     * @param timeout how long the cluster may take to start, to carry out a request or to elect a controller
     * @param isCut whether a test has cut the links between two nodes, given by their ids
     */
    public ClusterNodes(
            Supplier<List<Integer>> voterIds,
            Function<TakeSnapshot, ClusterView> look,
            Duration timeout,
            BiPredicate<Integer, Integer> isCut) {
        this.voterIds = voterIds;
        this.look = look;
        this.timeout = timeout;
        this.isCut = isCut;
    }

    /** Returns the current state of all nodes. */
    public ClusterView view() {
        return look.apply(new TakeSnapshot());
    }

    /**
     * Returns a view with all metadata, and with the replicas of only one topic. Its cost does not depend on the other topics.
     *
     * @param partition the number of the only partition that is wanted; negative for all
     */
    public ClusterView view(String topic, int partition) {
        return look.apply(new TakeSnapshot(topic, partition));
    }

    /** Returns a view with the states of the nodes and all metadata, and without replicas. */
    public ClusterView viewOfMetadata() {
        // No topic has this name.
        return view("", 0);
    }

    public Connectivity connectivity() {
        return new Connectivity(this);
    }

    /**
     * Restarts a node, and waits until it is ready unless it cannot reach a quorum. If it completes the quorum, also waits for the
     * nodes that were restarted without one.
     */
    public void restart(Node node, HaltCheck needed) {
        node.returnHost();
        node.restart(needed, () -> !connectivity().isConnected(node));
        Readiness.awaitNothing(
                needed,
                () -> all.stream()
                        .filter(other -> other.isJoining()
                                && connectivity().isConnected(other)
                                && !other.obstacles().hasUncertainEffect(other.id()))
                        .toList(),
                "Nodes that were restarted before " + node + " have not registered",
                timeoutMs());
    }

    @Override
    public void requireNoHalt() {
        for (Node node : all) {
            node.requireNoHalt();
        }
    }

    /** Throws the reason of a halted controller if the others are no majority. */
    public void requireNoHaltOfQuorum() {
        List<Node> voters = controllers();
        if (2
                        * voters.stream()
                                .filter(voter -> voter.state() == NodeState.FAILED)
                                .count()
                >= voters.size()) {
            voters.forEach(Node::requireNoHalt);
        }
    }

    /** Returns how long the cluster may take to start, to carry out a request or to elect a controller. */
    public long timeoutMs() {
        return timeout.toMillis();
    }

    /** Returns the brokers, then the separate controllers, each in the order of their ids. */
    public List<Node> all() {
        return all;
    }

    /** Returns the nodes in the order in which to stop them: a broker that shuts down cleanly needs a controller. */
    public List<Node> votersLast() {
        List<Integer> voters = voterIds.get();
        return all.stream()
                .sorted(Comparator.comparing(node -> voters.contains(node.id())))
                .toList();
    }

    public synchronized void add(List<Node> added) {
        List<Node> more = new ArrayList<>(all);
        more.addAll(added);
        more.sort(BROKERS_FIRST);
        all = List.copyOf(more);
    }

    public synchronized void remove(Node removed) {
        all = all.stream().filter(node -> node != removed).toList();
    }

    public List<Node> brokers() {
        return all.stream().filter(Node::isBroker).toList();
    }

    public List<Integer> brokerIds() {
        return brokers().stream().map(Node::id).toList();
    }

    public List<Integer> runningBrokerIds() {
        return brokers().stream()
                .filter(node -> node.state() == NodeState.RUNNING)
                .map(Node::id)
                .toList();
    }

    /** Returns the voters of the metadata quorum. */
    public List<Node> controllers() {
        return voterIds.get().stream().map(this::node).toList();
    }

    public boolean has(int id) {
        return all.stream().anyMatch(node -> node.id() == id);
    }

    public Node broker(int id) {
        for (Node node : all) {
            if (node.id() == id && node.isBroker()) {
                return node;
            }
        }
        throw new IllegalArgumentException(
                "There is no broker [" + id + "]; the cluster has the brokers " + brokerIds());
    }

    public Node node(int id) {
        return all.stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("There is no node [" + id + "]; the cluster has " + all));
    }

    public Node controller() {
        List<Integer> ids = voterIds.get();
        return node(ids.size() == 1 ? ids.getFirst() : Readiness.awaitController(this, ids, timeout.toMillis()));
    }

    /**
     * Returns the node to send requests for the controller to. With several controllers that is a broker, which
     * forwards them to the active one even after a failover. Brokers whose links to controllers are cut are avoided.
     */
    public Node controllerEndpoint() {
        List<Integer> voters = voterIds.get();
        List<Integer> runningBrokers = runningBrokerIds();
        if (voters.size() == 1 || runningBrokers.isEmpty()) {
            return controller();
        }
        return runningBrokers.stream()
                .min(Comparator.comparingLong(id -> voters.stream()
                        .filter(voter -> !voter.equals(id) && isCut.test(id, voter))
                        .count()))
                .map(this::broker)
                .orElseThrow();
    }

    public String bootstrapServers() {
        return brokers().stream().map(Node::address).collect(Collectors.joining(","));
    }

    public String bootstrapServers(String listener) {
        return brokers().stream().map(broker -> broker.address(listener)).collect(Collectors.joining(","));
    }

    /** Returns the settings of clients without a login that have all rights. */
    public Map<String, String> adminConfig() {
        String addresses = brokers().stream().map(Node::adminAddress).collect(Collectors.joining(","));
        return Map.of("bootstrap.servers", addresses, "security.protocol", "PLAINTEXT");
    }

    private Optional<Node> anyRunningBroker() {
        return brokers().stream()
                .filter(broker -> broker.state() == NodeState.RUNNING)
                .findFirst();
    }

    /** Returns a broker that runs. */
    public Node runningBroker() {
        return anyRunningBroker().orElseThrow(this::noBroker);
    }

    private IllegalStateException noBroker() {
        return new IllegalStateException(
                "No broker of the cluster at " + bootstrapServers() + " runs; restart one first");
    }

    /** Sends a request to the controller that has the same answer if it is carried out twice. */
    public <R extends ApiMessage> R callController(ApiMessage request, Class<R> type, String task) {
        return askController(request, type, task).response();
    }

    /** Sends a request to the controller, also if that or the broker on the way to it changes meanwhile. */
    public <R extends ApiMessage> Answer<R> askController(ApiMessage request, Class<R> type, String task) {
        AtomicBoolean isReplaced = new AtomicBoolean();
        return new RepeatedCall<>(this, controllers(), request, type, task)
                .send(
                        // A controller that is being added can be elected before it counts among the voters here.
                        () -> Optional.of(
                                isReplaced.get()
                                        ? anyRunningBroker().orElseGet(this::controller)
                                        : controllerEndpoint()),
                        Node::isBroker,
                        response -> {
                            isReplaced.set(ControllerErrors.saysNotController(response));
                            return isReplaced.get();
                        });
    }

    /** Sends a request to any running broker, and to another if that one ends. */
    public <R extends ApiMessage> R callBroker(ApiMessage request, Class<R> type, String task) {
        try {
            return new RepeatedCall<>(this, brokers(), request, type, task)
                    .send(this::anyRunningBroker, node -> false, response -> false)
                    .response();
        } catch (ClusterException e) {
            requireNoHalt();
            if (anyRunningBroker().isEmpty()) {
                throw noBroker();
            }
            throw e;
        }
    }

    /** Runs a task while no node writes to its files: the nodes that run are paused until it ends. */
    public void whilePaused(Runnable task) {
        List<Node> paused = new ArrayList<>();
        try {
            for (Node node : all) {
                if (node.state() == NodeState.RUNNING) {
                    node.pause();
                    paused.add(node);
                }
            }
            task.run();
        } finally {
            paused.forEach(Node::resume);
        }
    }
}
