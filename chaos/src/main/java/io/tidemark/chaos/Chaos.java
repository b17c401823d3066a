package io.tidemark.chaos;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccess;
import io.tidemark.ClusterCertificates;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterLinks;
import io.tidemark.ClusterNode;
import io.tidemark.ClusterQuotas;
import io.tidemark.ClusterTokens;
import io.tidemark.ClusterTransactions;
import io.tidemark.ClusterUsers;
import io.tidemark.FaultyService;
import io.tidemark.LinkFault;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.TestMistakes;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.lifecycle.AddressFaults;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.requests.ReplicationRule;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import io.tidemark.state.OrphanTransaction;
import io.tidemark.state.ReplicaState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Injects faults into a running cluster: its nodes, disks, links, requests, clocks and security. {@link #heal()} and
 * {@link #close()} undo them. A fault is in effect when its method returns; a method that cannot inject its fault
 * throws an exception. Thread-safe.
 *
 * <pre>{@code
 * try (Chaos chaos = Chaos.on(cluster)) {
 *     chaos.kill(cluster.partition("orders", 0).leader()).pause(3);
 *     // what does the application do now?
 * }
 * // every broker is back, and every replica is in sync
 * }</pre>
 */
@ApiStatus.Stable
public final class Chaos implements AutoCloseable {
    private final Cluster cluster;
    private final ActiveFaults activeFaults;
    private final ChaosLifetime lifetime;

    private Chaos(Cluster cluster) {
        this.cluster = cluster;
        this.activeFaults = new ActiveFaults(cluster);
        this.lifetime = new ChaosLifetime(cluster);
    }

    /** Returns a new instance for a cluster, with no faults yet. */
    public static Chaos on(Cluster cluster) {
        return new Chaos(cluster);
    }

    /**
     * Kills a node at once, as {@code kill -9} does. Its port stays reserved and refuses connections. On return its
     * partitions have other leaders, if an election is possible: see {@link ClusterNode#kill}.
     *
     * <p>The method does not wait for an election that may never come:
     *
     * <ul>
     *   <li>if no majority of the controllers runs, or faults of their links or disks may keep them from deciding;
     *   <li>with {@code tidemark.crash.notice.enable=false};
     *   <li>on Apache Kafka, if the session timeout of brokers is above 10 seconds.
     * </ul>
     *
     * <p>It also does not wait until a node has learned of the election if that node is paused, or has a fault on its
     * disk or on its links to the controllers. After 30 seconds it returns in any case, and the evidence of the test
     * has a warning.
     */
    public Chaos kill(int nodeId) {
        return fault("kill", nodeId, ClusterNode::kill);
    }

    /**
     * Kills a node like {@link #kill}, but the controller notices only when the broker's session expires. That takes
     * Kafka's 9 s, unless the test sets {@code broker.session.timeout.ms}. Until then the leader of its partitions does
     * not respond, and a restart waits. A heal does not wait for the 9 s.
     *
     * <pre>{@code
     * chaos.killSilently(cluster.partition("orders", 0).leader());
     * }</pre>
     *
     * <p>Use this method also to kill several brokers before any election takes place.
     */
    public Chaos killSilently(int nodeId) {
        return fault("killSilently", nodeId, ClusterNode::killSilently);
    }

    /**
     * Kills a node and removes from its files a part of the data that was never forced to disk, as a power loss does.
     * The cluster's seed decides which part. Kafka acknowledges records before it forces them to disk, so acknowledged
     * records that only this node had may be lost. Records that other replicas in the ISR have are safe.
     *
     * <p>The file {@code meta.properties} always survives, because Kafka writes it before the first start. If
     * {@code tidemark.kafka.release} is a version before 4.1, a broker that was the last member of the ISR becomes the
     * leader again after a power loss. Acknowledged records can then be lost (KIP-966).
     */
    public Chaos losePower(int nodeId) {
        long seed = activeFaults.nextSeed();
        return fault("lose power", nodeId, node -> node.losePower(seed));
    }

    /**
     * Cuts the power of a broker so that it loses a chosen part of one log: the batch that contains an offset, and all
     * later ones. Everything else stays on its disk.
     *
     * <p>A power loss keeps what was flushed, for example with {@code flush.messages=1}. To lose the marker of a
     * transaction, find its offset with {@link PartitionHandle#markersOn(int)}.
     *
     * @throws IllegalArgumentException if the broker has no replica of the partition, or has forced that batch to disk
     */
    public Chaos losePower(int brokerId, PartitionHandle partition, long fromOffset) {
        return fault("lose power", brokerId, node -> node.losePower(partition, fromOffset));
    }

    /**
     * Kills all nodes of a zone at one moment: the brokers of a rack, and the controllers that
     * {@link ClusterNode#rack()} puts there. On return they are replaced as after {@link #kill}.
     *
     * @throws IllegalArgumentException if no node has this rack
     * @throws IllegalStateException if all nodes of the zone are down
     */
    public Chaos loseZone(String rack) {
        activeFaults.loseZone(rack);
        return this;
    }

    /**
     * Shuts each broker down and restarts it, one after the other, as {@link Cluster#rollingRestart(java.util.Map,
     * Duration)} does. Separate controllers keep running. On return every replica is in its ISR. Leaders do not move
     * back.
     *
     * @param downtime the time for which each broker stays down
     * @throws IllegalStateException if a broker does not run
     */
    public Chaos rollingRestart(Duration downtime) {
        activeFaults.rollingRestart(downtime);
        return this;
    }

    /** Returns the faults for the disk of a node: failing, full, slow and corrupted. */
    public ChaosDisk disk(int nodeId) {
        return new ChaosDisk(activeFaults, nodeId, cluster);
    }

    /** Shuts a node down cleanly, as SIGTERM does: its leaderships move to other brokers first. */
    public Chaos stop(int nodeId) {
        return fault("stop", nodeId, ClusterNode::stop);
    }

    /**
     * Restarts a killed or stopped node, with the same address and data. On return a broker is registered, unfenced and
     * caught up with the metadata; its replicas may rejoin the ISR later. A node that cannot reach a quorum of
     * controllers only runs, and joins when it can.
     */
    public Chaos restart(int nodeId) {
        return fault("restart", nodeId, ClusterNode::restart);
    }

    /** Pauses a node and leaves its sockets open, as SIGSTOP or a very long garbage collection does. */
    public Chaos pause(int nodeId) {
        return fault("pause", nodeId, ClusterNode::pause);
    }

    /** Resumes a paused node. */
    public Chaos resume(int nodeId) {
        return fault("resume", nodeId, ClusterNode::resume);
    }

    /**
     * Fences a running broker, as the controller does when heartbeats are missing. On return the broker leads no
     * partition, has left the ISRs, and knows that. Its connections stay open, and it answers clients with errors such
     * as NOT_LEADER_OR_FOLLOWER. A partition without another replica in its ISR has no leader. {@link #healRequests()}
     * or a heal ends the fault.
     *
     * @throws IllegalStateException if the broker does not run, or is fenced already
     */
    public Chaos fenceBroker(int brokerId) {
        activeFaults.fenceBroker(brokerId);
        return this;
    }

    /** Cuts the link between two nodes, in both directions. */
    public Chaos cut(int nodeId, int otherId) {
        return linkFault(
                "cut",
                nodeId + " <-> " + otherId,
                List.of(nodeId, otherId),
                links -> links.cut(Set.of(nodeId), Set.of(otherId)));
    }

    /** Cuts the link between two nodes in one direction: nothing that the first sends reaches the second. */
    public Chaos cutOneWay(int fromId, int toId) {
        return linkFault(
                "cutOneWay",
                fromId + " -> " + toId,
                List.of(fromId, toId),
                links -> links.cutOneWay(Set.of(fromId), Set.of(toId)));
    }

    /** Cuts a node off from all other nodes, controllers included. Clients still reach it. */
    public Chaos isolate(int nodeId) {
        return linkFault("isolate", String.valueOf(nodeId), links -> links.isolate(nodeId));
    }

    /**
     * Partitions the network into two or more groups of nodes that cannot reach each other.
     *
     * <pre>{@code
     * chaos.split(Set.of(1), Set.of(2), Set.of(3, 1001));
     * }</pre>
     */
    @SafeVarargs
    public final Chaos split(Set<Integer> some, Set<Integer> others, Set<Integer>... more) {
        List<Set<Integer>> groups = new ArrayList<>(List.of(some, others));
        groups.addAll(List.of(more));
        return split(groups);
    }

    /** Partitions the network like {@link #split(Set, Set, Set[])}, with a list of two or more groups. */
    public Chaos split(List<Set<Integer>> groups) {
        String target = groups.stream().map(Set::toString).collect(Collectors.joining(" <-> "));
        return linkFault("split", target, groups.stream().flatMap(Set::stream).toList(), links -> links.split(groups));
    }

    /**
     * Cuts a broker off from the controllers only. Its partitions get new leaders, but the broker does not learn of
     * that: clients with stale metadata still reach the old leader.
     */
    public Chaos isolateFromControllers(int brokerId) {
        return linkFault(
                "isolateFromControllers", String.valueOf(brokerId), links -> links.isolateFromControllers(brokerId));
    }

    /**
     * Makes a node refuse new connections, and closes the connections that it has accepted. The node keeps running and
     * can still connect to other nodes.
     */
    public Chaos refuseConnections(int nodeId) {
        activeFaults.refuseConnections(nodeId);
        return this;
    }

    /** Makes a node accept connections again, after {@link #refuseConnections}. */
    public Chaos acceptConnections(int nodeId) {
        activeFaults.acceptConnections(nodeId);
        return this;
    }

    /**
     * Silences the connections that clients have open now, as a load balancer does that has lost its state. New
     * connections work. {@link RequestRule#forgetConnections()} has the details, and can select clients and brokers.
     */
    public RequestFault forgetConnections() {
        return requests().forgetConnections();
    }

    /**
     * Silences each connection of a client once it has been idle for a time, as a load balancer with an idle timeout
     * does. New connections work. A client that closes its idle connections in time never triggers the fault, so a test
     * with only such clients needs {@link RequestFault#maybe()}. See {@link RequestRule#forgetIdleConnections}.
     *
     * <p>An idle Java producer closes only one idle connection per {@code request.timeout.ms}. To test that it closes
     * all of them in time, choose an idle time that is longer than it needs for that.
     */
    public RequestFault forgetIdleConnections(Duration idle) {
        return requests().forgetIdleConnections(idle);
    }

    /**
     * Lets each new connection to a broker go unanswered, as a firewall does that drops packets: a connect neither
     * succeeds nor is refused. Open connections work. The fault stays in effect after a {@link #kill}, which closes the
     * open connections. To keep these open, use {@link #vanish}.
     *
     * <p>It applies to the broker's listeners for clients. Unless these have a login or TLS, other brokers use them
     * too, and cannot open new links. The fault is triggered by a connect that is seen waiting; one that gives up
     * within about 100 ms may be missed.
     *
     * <p>By default, the Java client waits about 10 seconds for each connect
     * ({@code socket.connection.setup.timeout.ms}).
     *
     * @throws IllegalStateException if the broker is paused, or has this fault already
     * @throws io.tidemark.errors.UnsupportedByBackendException on Windows, and for nodes in containers
     */
    public Chaos dropConnects(int brokerId) {
        addresses().dropConnects(brokerId, activeFaults::declared);
        return this;
    }

    /**
     * Lets the host of a broker vanish, as a virtual machine does that is switched off. The broker is dead, but no
     * client is told: open connections stay open and get no response, and {@linkplain #dropConnects connects go
     * unanswered}. Clients notice it only by their timeouts. On return the broker is killed, and its partitions have
     * other leaders as after {@link #kill}.
     *
     * <p>{@link #heal()} and {@link #restart} bring the host back, which ends the old connections. Until then the
     * broker cannot move.
     *
     * @throws IllegalStateException if the broker does not run, or its connects are dropped already
     * @throws io.tidemark.errors.UnsupportedByBackendException on Windows, and for nodes in containers
     */
    public Chaos vanish(int brokerId) {
        addresses().vanish(brokerId, fault -> activeFaults.vanished(brokerId, fault));
        return this;
    }

    /**
     * Restarts two brokers, each at the address of the other, as pods do that get each other's IP addresses. Both are
     * down before the first one starts. A client that connects to an address that it has learned reaches the wrong
     * broker. The fault is healed and triggered in the same way as {@link #moveBroker}.
     *
     * <p>The Java client 4.4 detects that it has reached the wrong broker (KIP-1242).
     *
     * @throws IllegalStateException if one of them is paused, drops connects, or advertises the port of a proxy
     */
    public Chaos swapAddresses(int brokerId, int otherId) {
        addresses().swap(brokerId, otherId, activeFaults.moveOf(List.of(brokerId, otherId)));
        return this;
    }

    /**
     * Restarts a broker at another address, as a pod returns with another IP address. A running broker is
     * {@linkplain #stop shut down} first. It keeps its id and its data, and gets other ports; the old ones refuse
     * connections. On return it is ready as after {@link #restart}, and {@link Cluster#bootstrapServers()} has the new
     * address.
     *
     * <p>{@link #heal()} restarts the broker at its first address, so that a shared cluster keeps its addresses. If
     * another fault prevents that restart, the heal of that fault does it. A move counts as triggered if any client has
     * connected to the cluster.
     *
     * @throws IllegalStateException if the broker is paused, or advertises the port of a proxy
     */
    public Chaos moveBroker(int brokerId) {
        addresses().move(List.of(brokerId), activeFaults.moveOf(List.of(brokerId)));
        return this;
    }

    /**
     * Moves all brokers at once, see {@link #moveBroker}: all are down before the first one starts. No address that a
     * client has learned works any more, except the {@link #bootstrapAddress()}.
     *
     * <p>The heal moves all brokers back at once, so a client that must survive it needs that address too. The Java
     * clients 3.8 and 3.9 return to their bootstrap address only with {@code metadata.recovery.strategy=rebootstrap}
     * (KIP-899).
     */
    public Chaos moveAllBrokers() {
        List<Integer> ids = brokerIds();
        addresses().move(ids, activeFaults.moveOf(ids));
        return this;
    }

    /**
     * Moves all brokers one after the other, see {@link #moveBroker}. Each one moves when every replica is in sync
     * again.
     *
     * @param pause the further time between two moves, in which clients can learn the new address; a move takes only
     *     milliseconds
     * @throws IllegalStateException if a node does not run
     */
    public Chaos moveAllBrokersInTurn(Duration pause) {
        List<Integer> ids = brokerIds();
        addresses().moveInTurn(ids, pause, activeFaults.moveOf(ids));
        return this;
    }

    /**
     * Returns one {@code host:port} for {@code bootstrap.servers} that stands for all brokers, like a Kubernetes
     * service. It passes each new connection to the next running broker, wherever that has moved. Clients then connect
     * to the addresses that the brokers advertise.
     *
     * <p>The address stays the same until the cluster is closed. The test fails if nothing connects to it between this
     * call and the heal, unless {@link #maybe()} follows.
     */
    public String bootstrapAddress() {
        return addresses().bootstrapAddress(activeFaults::declared);
    }

    /**
     * Lets the {@link #bootstrapAddress()} lead only to one broker, as a stale DNS record or a load balancer without
     * health checks does, and returns that address. While the broker is down, each connection is accepted and closed at
     * once. The fault is triggered by a new connection to the address.
     *
     * <pre>{@code
     * String address = chaos.kill(1).pinBootstrapAddress(1);
     * }</pre>
     */
    public String pinBootstrapAddress(int brokerId) {
        return addresses().pinBootstrapAddress(brokerId, activeFaults::declared);
    }

    private AddressFaults addresses() {
        return ClusterInternals.addressFaults(cluster);
    }

    private List<Integer> brokerIds() {
        return cluster.brokers().stream().map(ClusterNode::id).toList();
    }

    /**
     * Cuts the connections between one client and the given brokers, in both directions. Other clients are not
     * affected.
     */
    public RequestFault cutClient(String clientId, int... brokerIds) {
        return requests().fromClient(clientId).toBroker(brokerIds).cutOff();
    }

    /**
     * Selects the requests that two nodes send each other, in both directions. The rule then declares the fault, for
     * example a delay with jitter, a bandwidth limit, lost requests or reset connections.
     *
     * <pre>{@code
     * chaos.between(1, 1001).delay(Duration.ofMillis(50), Duration.ofMillis(20));
     * }</pre>
     */
    public RequestRule between(int nodeId, int otherId) {
        return requests().between(nodeId, otherId);
    }

    /** Delays every request that a node receives, from clients and from other nodes. */
    public RequestFault slow(int nodeId, Duration by) {
        return requests().fromAnyone().toBroker(nodeId).delay(by);
    }

    /**
     * Selects what a broker fetches as a follower, to stall it for a topic or partition, optionally at an exact offset.
     */
    public ReplicationRule replicationOf(int brokerId) {
        return requests().replicationOf(brokerId);
    }

    /**
     * Holds the high watermark of a partition. The leader still appends, but the followers receive no records, so
     * nothing new is committed or visible to consumers. The high watermark advances again when the followers have left
     * the ISR, after {@code replica.lag.time.max.ms}, if {@code min.insync.replicas} is 1; otherwise when the fault
     * is healed.
     */
    public RequestFault holdHighWatermark(String topic, int partition) {
        int[] replicas = cluster.partition(topic, partition).snapshot().replicas().stream()
                .mapToInt(ReplicaState::brokerId)
                .toArray();
        return requests().replicationOf(replicas).partition(topic, partition).stall();
    }

    /**
     * Stops all replication to a broker: its followers receive no records. Its session with the controller stays alive.
     * It leaves the ISR when it has lacked a record for {@code replica.lag.time.max.ms}; to save that time,
     * {@linkplain io.tidemark.ClusterClock#advance advance the clock}.
     *
     * <p>The broker then stays out of the ISR until the heal. For that, the stall hides those fetches from the leader
     * that would bring it back. One fetch is let through if the follower has reached a new offset or has deleted
     * records, so it can return to the ISR once in these cases.
     *
     * <p>In production, a follower that keeps fetching without progress may leave and rejoin the ISR again and again.
     * The high watermark does not advance while the ISR is smaller than {@code min.insync.replicas}, and Kafka takes a
     * follower back as soon as it fetches at the high watermark. A producer with {@code acks=all} then sees timeouts
     * instead of NOT_ENOUGH_REPLICAS. Its records are appended all the same, and consumers get them once the follower
     * has caught up. To test that, use a request fault with a condition in place of this method:
     * {@code chaos.requests().fromNodes(3).topic("orders").when(() -> true).withholdRecords()}.
     */
    public Chaos stallReplication(int brokerId) {
        return linkFault("stallReplication", String.valueOf(brokerId), links -> links.stallReplication(brokerId));
    }

    /**
     * Stops the transaction coordinator on a broker from writing transaction markers. Transactions that it ends stay in
     * PrepareCommit or PrepareAbort, and consumers with {@code read_committed} wait. {@link #healLinks()} heals this
     * too.
     */
    public Chaos holdMarkers(int coordinatorId) {
        return holdMarkers(String.valueOf(coordinatorId), coordinatorId, List.of());
    }

    /**
     * Holds back transaction markers like {@link #holdMarkers(int)}, only for partitions that the given brokers lead.
     */
    public Chaos holdMarkers(int coordinatorId, Set<Integer> leaderIds) {
        return holdMarkers(coordinatorId + " -> " + leaderIds, coordinatorId, List.copyOf(leaderIds));
    }

    private Chaos holdMarkers(String target, int coordinatorId, List<Integer> leaderIds) {
        activeFaults.linkFault(
                "holdMarkers",
                target,
                links -> cluster.transactions().holdMarkers(coordinatorId, leaderIds),
                fault -> Optional.of(activeFaults.targets().ofMarkers(fault, coordinatorId)));
        return this;
    }

    /**
     * Starts a rule for request faults: which requests, when, and what happens to them. A fault applies from the call
     * that declares it, here {@code loseAnswer()}, until it is healed.
     *
     * <pre>{@code
     * chaos.requests().on(ApiKey.PRODUCE).fromClient("orders-app").once().loseAnswer();
     * }</pre>
     *
     * <p>A rule that the test's method begins, and never gives a fault or an observer, fails the test at its end. So
     * does an {@code ExactlyOnce} or a {@code KillTest} that is never run, and an ACL of {@link #access()} that never
     * gets its resource. A setup method may leave one of these unused, and so may a test with a parameter of a
     * primitive type, an enum or {@code String}. Nothing is checked on a cluster that the test has started itself.
     *
     * <p>The test also fails at its end if the listener of an observer throws, or if an observer selects a topic that
     * never exists and has seen no request.
     */
    public RequestRule requests() {
        return cluster.requests().whenDeclared(activeFaults::declared);
    }

    /**
     * Starts a rule that aims an incident, such as the crash of a leader, at a write or a commit of a client.
     *
     * <pre>{@code
     * chaos.incidents().topic("payments").unreplicatedWrite();
     * }</pre>
     */
    public IncidentRule incidents() {
        return new IncidentRule(
                this,
                TestMistakes.of(cluster)
                        .expectFinalCall("an incident, such as unreplicatedWrite()", IncidentRule.class));
    }

    /**
     * Starts a rule for an outage that outlasts the timeouts of clients: the brokers refuse writes and commits with a
     * retriable error.
     *
     * <pre>{@code
     * chaos.outage().lasting(Duration.ofMinutes(3), () -> shop.pay("order-1"));
     * }</pre>
     */
    public OutageRule outage() {
        return new OutageRule(
                this, TestMistakes.of(cluster).expectFinalCall("lasting(...) or untilHealed()", OutageRule.class));
    }

    /**
     * Marks the fault that was declared last as optional: it does not fail the test if it could not happen or is never
     * triggered.
     *
     * <p>Incidents, and faults of requests, of addresses and of services must be triggered. Other faults need no
     * trigger: a cut between nodes, stalled replication, held markers, a slow node or link, a vanished host, or a
     * faulty disk. But they must have had something to act on before their heal. These fail the test:
     *
     * <ul>
     *   <li>a stall of a broker that follows none of the selected partitions, or at an offset that the log never
     *       reaches;
     *   <li>a cut or a slow link between brokers that have no partition in common;
     *   <li>held markers of a broker that coordinates no transactional id;
     *   <li>a fault of a partition's files on a node that has no replica of it;
     *   <li>a fault that names a partition which does not exist yet, and is never triggered;
     *   <li>{@link ChaosDisk#slowColdReads} if nothing was evicted on its node;
     *   <li>a shuffle that moves no leader, and an expiry of locks when there are none.
     * </ul>
     *
     * <p>Faults of one kind that are in force together count as one, so a test may stall all replicas, including the
     * leader.
     *
     * @throws IllegalStateException if no fault was declared
     */
    public Chaos maybe() {
        activeFaults.declared().maybeLast();
        return this;
    }

    /**
     * Returns the faults that take effect only when something triggers them, such as a matching request, a frame on a
     * cut link or a disk write. Healed ones are included.
     */
    public List<DeclaredFault> declared() {
        return activeFaults.declared().all();
    }

    /** Returns the faults that change partition leaders while no broker is down. */
    public ChaosLeadership leadership() {
        return new ChaosLeadership(activeFaults, cluster.leadership());
    }

    /** Returns the faults for a consumer group: rebalances, added and expired members, a new coordinator. */
    public ChaosGroup group(String groupId) {
        return new ChaosGroup(this, cluster, groupId);
    }

    /** Returns the faults for a transactional id: fencing, timeout, a new coordinator. */
    public ChaosTransaction transaction(String transactionalId) {
        return new ChaosTransaction(this, cluster, transactionalId);
    }

    /**
     * Returns the users of the cluster. What is changed through the returned object is undone by {@link #heal()}.
     * Clients that are connected notice it at their next login; {@link #refuseConnections} disconnects them.
     *
     * <pre>{@code
     * chaos.users().changePassword("billing", "another-secret");
     * }</pre>
     */
    public ClusterUsers users() {
        return cluster.users().whenChanged(activeFaults::changed);
    }

    /**
     * Returns the rights of users. What is changed through the returned object is undone by {@link #heal()}.
     *
     * <pre>{@code
     * chaos.access().revoke("billing", AclOperation.READ).onTopic("orders");
     * }</pre>
     */
    public ClusterAccess access() {
        return cluster.access().whenChanged(activeFaults::changed);
    }

    /**
     * Returns the quotas of users, which throttle their clients. What is changed through the returned object is undone
     * by {@link #heal()}.
     *
     * <pre>{@code
     * chaos.quotas().limit("billing", QuotaKey.PRODUCER_BYTE_RATE, 1_000);
     * }</pre>
     */
    public ClusterQuotas quotas() {
        return cluster.quotas().whenChanged(activeFaults::changed);
    }

    /**
     * Returns the certificates of the brokers. What is changed through the returned object is undone by
     * {@link #heal()}.
     *
     * <pre>{@code
     * chaos.certificates().expire();
     * }</pre>
     */
    public ClusterCertificates certificates() {
        return cluster.certificates().whenChanged(activeFaults::changed);
    }

    /**
     * Returns the OAuth server of the cluster. What is changed through the returned object is undone by
     * {@link #heal()}.
     *
     * <pre>{@code
     * chaos.tokens().refuse();
     * }</pre>
     */
    public ClusterTokens tokens() {
        return cluster.tokens().whenChanged(activeFaults::changed);
    }

    /**
     * Returns the faults of a service beside the cluster. {@link #heal()} ends them.
     *
     * <pre>{@code
     * AuditFaults faults = chaos.service(Audit.class);
     * }</pre>
     *
     * @throws IllegalStateException if the cluster has no such service
     */
    public <F> F service(Class<? extends FaultyService<F>> type) {
        return service(cluster.services().get(type));
    }

    /** Returns the faults of a service like {@link #service(Class)}, for a test that has the service itself. */
    public <F> F service(FaultyService<F> service) {
        return cluster.services().faults(service, fault -> activeFaults.injected(service, fault));
    }

    /**
     * Sets the wall clock of one node ahead, or behind for a negative duration. Timeouts are not affected. See
     * {@link io.tidemark.ClusterClock#skew}.
     */
    public Chaos skew(int nodeId, Duration by) {
        activeFaults.skew(nodeId, by);
        return this;
    }

    /**
     * Opens a transaction, writes records into it, and leaves it open: see {@link ClusterTransactions#open}.
     * {@link #heal()} does not end it; {@link #close()} aborts it if it is still open.
     *
     * @param values the values of the records, at least one
     */
    public OpenTransaction openTransaction(String transactionalId, PartitionHandle partition, String... values) {
        OpenTransaction opened =
                Uninterrupted.get(() -> cluster.transactions().open(transactionalId, partition, values));
        activeFaults.hit();
        activeFaults.toHeal().addTransaction(opened);
        activeFaults.remember("openTransaction", transactionalId + " in " + partition);
        return opened;
    }

    /**
     * Writes records of a hanging transaction, one that no transaction coordinator knows: see
     * {@link ClusterTransactions#orphan}. {@link #heal()} does not end it; {@link #close()} aborts it.
     *
     * @param values the values of the records, at least one
     */
    public OrphanTransaction orphanTransaction(PartitionHandle partition, String... values) {
        OrphanTransaction orphan =
                Uninterrupted.get(() -> cluster.transactions().orphan(partition, values));
        activeFaults.hit();
        activeFaults.toHeal().addTransaction(orphan);
        activeFaults.remember("orphanTransaction", orphan.producerId() + " in " + partition);
        return orphan;
    }

    /** Heals all link faults of this object. Does not wait until the cluster has recovered. */
    public Chaos healLinks() {
        activeFaults.healLinks();
        return this;
    }

    /** Heals all request faults of this object. Does not wait until the cluster has recovered. */
    public Chaos healRequests() {
        activeFaults.healRequests();
        return this;
    }

    /** Returns the link faults that this object has not healed yet. */
    public List<LinkFault> linkFaults() {
        return activeFaults.linkFaults();
    }

    /**
     * Heals every fault of this object: heals requests, links and disks, corrects clocks, and resumes or restarts
     * nodes. Then waits until every replica of every partition is in sync, and gives partitions back to their preferred
     * leaders if leaders were changed. Returns at once if there is no fault. Nodes that were removed from the cluster
     * are ignored. It does not wait for what the faults of others prevent, such as a broker that another {@code Chaos}
     * has killed.
     *
     * <p>It waits up to 10 seconds for the next heartbeats of the brokers, so that none is fenced later for heartbeats
     * that it missed during a fault.
     *
     * <p>If another {@code Chaos} still has a fault on a disk or on requests between nodes, the cluster may be unable
     * to recover. This method then waits up to 5 seconds, or 60 seconds if that fault only delays, and returns with a
     * warning in the timeline of the cluster. {@code cluster.awaitHealthy} fails in that case. Changes of leaders and
     * of security need a quorum of controllers, so they are undone by the first heal that finds one.
     *
     * @throws io.tidemark.errors.ClusterException if the cluster has not recovered after 60 seconds, or an incident has
     *     failed
     */
    public Chaos heal() {
        activeFaults.toHeal().heal();
        activeFaults.requireNoFailedIncident();
        return this;
    }

    ChaosLifetime lifetime() {
        return lifetime;
    }

    ActiveFaults activeFaults() {
        return activeFaults;
    }

    /** Returns all faults and heals so far, in order. */
    public List<Fault> timeline() {
        return activeFaults.timeline();
    }

    /**
     * {@linkplain #heal() Heals} all faults and aborts the transactions that this object has left open, unless the
     * cluster is already closed. Its {@code BackgroundFaults} are closed first.
     *
     * <p>If another {@code Chaos} still has faults on the nodes, the open transactions are aborted by the next
     * {@code cluster.heal()} instead.
     *
     * @throws AssertionError if a declared fault could not happen or was never triggered, and is not marked with
     *     {@link #maybe()}
     */
    @Override
    public void close() {
        try {
            lifetime.end();
        } finally {
            if (!cluster.isClosed()) {
                activeFaults.declared().awaitTriggered();
                activeFaults.toHeal().close();
            }
        }
        activeFaults.requireNoFailedIncident();
        activeFaults.declared().requireTriggered();
    }

    private Chaos fault(String kind, int nodeId, Consumer<ClusterNode> doIt) {
        activeFaults.fault(kind, nodeId, doIt);
        return this;
    }

    private Chaos linkFault(String kind, String target, Function<ClusterLinks, LinkFault> doIt) {
        activeFaults.linkFault(kind, target, doIt, activeFaults.targets()::takeOver);
        return this;
    }

    /** Injects a fault into the links between the given nodes. */
    private Chaos linkFault(String kind, String target, List<Integer> nodeIds, Function<ClusterLinks, LinkFault> doIt) {
        activeFaults.linkFault(
                kind,
                target,
                doIt,
                fault -> Optional.of(
                        activeFaults.targets().ofLinks(Set.copyOf(nodeIds), fault::triggerCount, fault::isHealed)));
        return this;
    }

    @Override
    public String toString() {
        return "Chaos" + timeline();
    }
}
