package io.tidemark;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.lifecycle.RunningCluster;
import io.tidemark.internal.nodes.connection.ExactRequest;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.requests.KafkaRequests;
import io.tidemark.requests.RequestAnswer;
import io.tidemark.state.NodeState;
import io.tidemark.state.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A broker or controller of a cluster. Its address and its files stay the same when it is killed and restarted; only
 * {@code chaos.moveBroker} changes the address. Methods
 * that cause a fault return when the fault is in effect. They throw at once if the node's state does not allow it or
 * the backend does not support it. Thread-safe.
 *
 * <p>Prefer the methods of {@code Chaos} with the same names for faults, because it heals them when the test ends.
 *
 * <pre>{@code
 * chaos.kill(2);
 * assertThat(cluster.broker(2).state()).isEqualTo(NodeState.KILLED);
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterNode {
    private final Node node;
    /** Supplies the current state of all nodes. */
    private final ClusterNodes nodes;

    private final RunningCluster cluster;

    ClusterNode(Node node, RunningCluster cluster) {
        this.node = node;
        this.nodes = cluster.nodes();
        this.cluster = cluster;
    }

    public int id() {
        return node.id();
    }

    /** Returns true if the node has the broker role, so that clients may connect to it. */
    public boolean isBroker() {
        return node.isBroker();
    }

    /**
     * Returns the rack of the node, which is the zone that {@code chaos.loseZone} takes. That of a broker is its {@code broker.rack}.
     * Separate controllers get the cluster's racks in turn: 1001 is in the first, 1002 in the second. A separate controller that is
     * the only one is in no rack.
     *
     * @throws io.tidemark.errors.UnsupportedByBackendException if the fixture has not started the cluster
     */
    public Optional<String> rack() {
        return cluster.zones().rackOf(node);
    }

    /**
     * Returns the node's {@code host:port}: for a broker the address for clients, otherwise the address for other
     * nodes.
     */
    public String address() {
        return node.address();
    }

    /**
     * Returns the {@code host:port} that the node advertises for one of its listeners. That of {@link #address()} has the
     * name of the security protocol, for example {@code PLAINTEXT}; others are declared with
     * {@link Cluster.Builder#listeners} and {@link Cluster.Builder#advertisedListener}.
     *
     * @param listener the listener's name, in upper or lower case
     * @throws IllegalArgumentException if the node has no such listener; the message lists the ones it has
     */
    public String address(String listener) {
        return node.address(listener);
    }

    /**
     * Returns the {@code host:port} at which the node listens. It differs from {@link #address(String)} if the listener
     * advertises another address. A proxy in front of the node needs it as its upstream.
     *
     * @throws IllegalArgumentException if the node has no such listener; the message lists the ones it has
     */
    public String boundAddress(String listener) {
        return node.boundAddress(listener);
    }

    public NodeState state() {
        return node.state();
    }

    /**
     * Returns the current status of the node. If the node does not run, only its state is known.
     *
     * <pre>{@code
     * assertThat(cluster.broker(2).snapshot().leads()).contains("orders-1");
     * }</pre>
     */
    public NodeStatus snapshot() {
        return nodes.view().node(id());
    }

    /**
     * Waits until the node runs. For a broker, also waits until every running node sees it registered and unfenced.
     *
     * @throws ClusterException if the node is not ready in time; the message says what is missing
     */
    public void awaitReady(Duration timeout) {
        Readiness.awaitNothing(
                nodes,
                () -> Readiness.missingOf(nodes.viewOfMetadata(), id(), isBroker()),
                "The " + this + " is not ready",
                Deadline.capped(timeout).toMillis());
    }

    /**
     * Waits until the node has applied the metadata log up to an offset or further.
     *
     * @throws ClusterException if it has not done so in time; the message shows the node
     */
    public void awaitMetadata(long offset, Duration timeout) {
        Readiness.awaitNothing(
                nodes,
                () -> {
                    NodeStatus now = snapshot();
                    return now.metadataOffset().orElse(-1) >= offset ? List.of() : List.of("it is " + now);
                },
                "The " + this + " does not have the metadata up to offset " + offset,
                Deadline.capped(timeout).toMillis());
    }

    /**
     * Returns true if the node supports an API and advertises it to clients.
     *
     * @param apiKey Kafka's number for the API
     * @throws ClusterException if the node does not answer
     */
    public boolean serves(int apiKey) {
        return node.serves(apiKey);
    }

    /**
     * Sends one request to this node, unchanged, in the newest version. It is neither redirected to another node nor
     * retried.
     *
     * <pre>{@code
     * RequestAnswer answer = cluster.broker(2).send(KafkaRequests.commitOffset("billing", "orders", 0, 5));
     * assertThat(answer.error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
     * }</pre>
     *
     * @param request from {@link KafkaRequests}, or any request in {@code io.tidemark.broker.protocol.message}; topics
     *     may be given by name even if this version identifies them by id
     * @throws IllegalArgumentException if the message is not a request
     * @throws ClusterException if the node does not answer, for example because it is down or closes the connection
     */
    public RequestAnswer send(ApiMessage request) {
        return send(ExactRequest.of(request, null));
    }

    /**
     * Sends one request like {@link #send(ApiMessage)}, but in the given version, as an older client would.
     *
     * @throws IllegalArgumentException if the request has no such version; the message lists the ones it has
     */
    public RequestAnswer send(ApiMessage request, int version) {
        return send(ExactRequest.of(request, version));
    }

    private RequestAnswer send(ExactRequest request) {
        MetadataReport metadata = nodes.viewOfMetadata().metadata();
        try {
            return request.withTopicIds(name -> {
                        Topic topic = metadata == null ? null : metadata.topic(name);
                        return topic == null ? null : topic.id();
                    })
                    .send(id(), node.adminAddress(), (int) node.timeout().toMillis());
        } catch (IOException e) {
            throw new ClusterException(e.getMessage() + ". The " + this + " is " + state(), e);
        }
    }

    /** Returns the log directory of the node, which contains a folder for each of its replicas; of several, the first. */
    public Path logDirectory() {
        return logDirectories().getFirst();
    }

    /** Returns the log directories of the node: one for each entry of the config {@code log.dirs}, in that order. */
    public List<Path> logDirectories() {
        return node.readableDirectories();
    }

    /**
     * Kills the node at once, in the middle of its work, as {@code kill -9} does. On return its port refuses
     * connections, and the other nodes act on the election: its partitions have another leader, or none if no replica is
     * eligible. It does not wait for nodes that another fault may keep from learning of that, nor at all without a quorum
     * of controllers or with {@code tidemark.crash.notice.enable=false}.
     */
    public void kill() {
        node.kill();
        cluster.failover().afterCrash(node);
    }

    /**
     * Kills the node like {@link #kill()}, but without informing the controllers. As in production, they only notice
     * when the broker's session expires. That takes Kafka's 9 s, unless the test sets {@code broker.session.timeout.ms}.
     * Until then, the partitions that it led have no leader that clients can reach, and a restart waits.
     *
     * <pre>{@code
     * chaos.killSilently(1);
     * }</pre>
     */
    public void killSilently() {
        node.killSilently(cluster.sessionKeeperFor(node));
    }

    /**
     * Simulates a power loss: the node stops at once, and part of the data that it has not forced to disk is lost from
     * its files. On return its port refuses connections. A restart recovers from the remaining data. The controllers
     * are informed, as by {@link #kill()}.
     *
     * @param seed determines which data is lost
     */
    public void losePower(long seed) {
        node.losePower(seed);
        cluster.failover().afterCrash(node);
    }

    /**
     * Kills the broker like {@link #kill()}, and cuts its log of one partition as a power loss may do: it loses the batch that
     * contains an offset, and all later ones. Everything else stays on its disk.
     *
     * @throws IllegalArgumentException if the broker has no replica of the partition, or may have forced that batch to disk
     */
    public void losePower(PartitionHandle partition, long fromOffset) {
        List<Integer> replicas = partition.snapshot().replicaIds();
        if (!replicas.contains(id())) {
            throw new IllegalArgumentException(
                    "Node [" + id() + "] has no replica of " + partition + "; name one of the brokers " + replicas);
        }
        node.losePower(partition.topicPartition(), fromOffset, nodes.view(partition.topic(), partition.partition()));
        cluster.failover().afterCrash(node);
    }

    /**
     * Returns the node's disk, on which a test can cause faults. Faults remain in effect when the node is killed and
     * restarted.
     */
    public NodeDisk disk() {
        return new NodeDisk(node.disk());
    }

    /** Shuts the node down cleanly: its partitions get other leaders first. On return its port refuses connections. */
    public void stop() {
        node.stop();
        cluster.failover().afterStop(node);
    }

    /**
     * Starts a killed, stopped or failed node again. On return it is ready: a broker is registered, unfenced and caught
     * up with the metadata. A node that cannot reach a quorum of controllers only runs, and joins when it can.
     */
    public void restart() {
        nodes.restart(node, isBroker() ? nodes::requireNoHaltOfQuorum : () -> {});
    }

    /**
     * Restarts the node with other static configs, as after an edit of its {@code server.properties}. A running node is
     * {@linkplain #stop() shut down} first. On return it is ready as after {@link #restart()}; its replicas may rejoin the
     * ISR later. It keeps the configs over later restarts and heals, until {@link Cluster#reset()}. As in Kafka, a config
     * that was set with {@code Admin} overrides a static one.
     *
     * <pre>{@code
     * cluster.broker(2).restartWith(Map.of("auto.create.topics.enable", "false"));
     * }</pre>
     *
     * <p>While the nodes have different configs, an added node and a recording of the cluster get the configs of the
     * node with the oldest release and the fewest changes. After an upgrade, {@code reset()} fails if
     * {@code metadata.version} cannot be lowered again, and the next test gets a new cluster in place of the shared
     * one.
     *
     * @param configs broker configs by Kafka's names; all others keep their values. {@code tidemark.kafka.release} upgrades
     *     or downgrades the node
     * @throws IllegalArgumentException if a config is unknown or invalid, if it cannot change, as ids, listeners and
     *     directories cannot, or if the release does not support a finalized feature; the node was not stopped
     * @throws ClusterException if the node does not start; it is down, and has its former configs again
     */
    public void restartWith(Map<String, String> configs) {
        cluster.restarts().restart(node, configs);
    }

    /** Returns the static configs that restarts have given other values than the declared ones, by name. */
    public Map<String, String> changedConfigs() {
        return Map.copyOf(cluster.changedConfigs(node));
    }

    /** Pauses the node and leaves its sockets open, as SIGSTOP does. */
    public void pause() {
        node.pause();
    }

    /** Resumes a paused node. */
    public void resume() {
        node.resume();
    }

    /**
     * Makes the node refuse new connections and close the ones that clients and other nodes have opened. The node keeps
     * running and can connect to others. This remains in effect when the node is killed and restarted.
     */
    public void refuseConnections() {
        node.refuseConnections();
    }

    /** Makes the node accept connections again, at the same address. */
    public void acceptConnections() {
        node.acceptConnections();
    }

    /** Returns true if the other one is a handle of the same node. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterNode that && node == that.node;
    }

    @Override
    public int hashCode() {
        return node.hashCode();
    }

    /** Returns for example {@code broker 2}. */
    @Override
    public String toString() {
        return node.toString();
    }
}
